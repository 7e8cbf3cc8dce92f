package dev.millrace.broker.partition.directory;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/** Apache Kafka's files with one offset for each partition of a log directory. Blocks on the disk. */
public enum OffsetCheckpoint {
    HIGH_WATERMARKS("replication-offset-checkpoint"),
    LOG_START_OFFSETS("log-start-offset-checkpoint"),
    RECOVERY_POINTS("recovery-point-offset-checkpoint"),
    CLEANED_OFFSETS("cleaner-offset-checkpoint");

    private static final Pattern LINE = Pattern.compile("^(\\S+) (\\d{1,9}) (\\d{1,18})$", Pattern.MULTILINE);

    public final String file;

    OffsetCheckpoint(String file) {
        this.file = file;
    }

    /** Returns no offsets if the file is missing. */
    public Map<TopicPartition, Long> read(Disk disk) throws IOException {
        ByteBuffer content = AtomicFile.read(disk, file);
        return LINE.matcher(content == null ? "" : Utils.utf8(content))
                .results()
                .collect(Collectors.toMap(
                        line -> new TopicPartition(line.group(1), Integer.parseInt(line.group(2))),
                        line -> Long.parseLong(line.group(3)),
                        Math::min));
    }

    public void write(Disk disk, Map<TopicPartition, Long> offsets) throws IOException {
        StringBuilder text = new StringBuilder("0\n" + offsets.size() + "\n");
        offsets.forEach((partition, offset) ->
                text.append(partition.topic() + " " + partition.partition() + " " + offset + "\n"));
        AtomicFile.write(disk, file, StandardCharsets.UTF_8.encode(text.toString()));
    }
}
