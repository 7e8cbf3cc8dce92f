package dev.millrace.broker.replication;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the high watermarks in each log directory, in Apache Kafka's file and format. With them, a leader that restarts without its followers serves
 * the committed records. Blocks on the disks. Any thread.
 */
final class HighWatermarkCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger(HighWatermarkCheckpoints.class);
    private static final String FILE = "replication-offset-checkpoint";
    private static final Pattern LINE = Pattern.compile("^(\\S+) (\\d{1,9}) (\\d{1,18})$", Pattern.MULTILINE);

    private final List<Disk> disks;
    private final Partitions partitions;
    private final Map<Disk, String> written = new HashMap<>();

    HighWatermarkCheckpoints(List<Disk> disks, Partitions partitions) {
        this.disks = disks;
        this.partitions = partitions;
    }

    Map<TopicPartition, Long> read() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (Disk disk : online()) {
            try {
                ByteBuffer content = AtomicFile.read(disk, FILE);
                LINE.matcher(content == null ? "" : Utils.utf8(content))
                        .results()
                        .forEach(line -> offsets.merge(
                                new TopicPartition(line.group(1), Integer.parseInt(line.group(2))),
                                Long.parseLong(line.group(3)),
                                Math::min));
            } catch (IOException e) {
                LOG.warn(
                        "can't read the high watermarks, followers will restore them file={} error={}",
                        disk.describe(FILE),
                        e.toString());
            }
        }
        return offsets;
    }

    synchronized void write(Collection<Partition> all) {
        for (Disk disk : online()) {
            String logDir = disk.describe("");
            List<String> lines = all.stream()
                    .filter(partition -> logDir.equals(partitions.logDirOf(partition.id())))
                    .map(partition -> partition.id().topic() + " "
                            + partition.id().partition() + " " + partition.highWatermark() + "\n")
                    .toList();
            String text = "0\n" + lines.size() + "\n" + String.join("", lines);
            try {
                if (!text.equals(written.get(disk))) {
                    AtomicFile.write(disk, FILE, StandardCharsets.UTF_8.encode(text));
                    written.put(disk, text);
                }
            } catch (IOException e) {
                LOG.warn(
                        "can't store the high watermarks, retrying file={} error={}",
                        disk.describe(FILE),
                        e.toString());
            }
        }
    }

    private List<Disk> online() {
        return disks.stream()
                .filter(disk -> !partitions.offlineLogDirs().contains(disk.describe("")))
                .toList();
    }
}
