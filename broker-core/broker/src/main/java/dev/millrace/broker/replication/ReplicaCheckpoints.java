package dev.millrace.broker.replication;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.partition.directory.OffsetCheckpoint;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps two files in each log directory. With the high watermarks, a leader that restarts without its followers serves the committed records. The
 * log start offsets are for Apache Kafka, if it takes the directory back. Blocks on the disks. Any thread.
 */
final class ReplicaCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCheckpoints.class);

    private final Partitions partitions;
    private final Map<String, Map<TopicPartition, Long>> writtenByPath = new HashMap<>();

    ReplicaCheckpoints(Partitions partitions) {
        this.partitions = partitions;
    }

    Map<TopicPartition, Long> readHighWatermarks() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (Disk disk : online()) {
            try {
                OffsetCheckpoint.HIGH_WATERMARKS
                        .read(disk)
                        .forEach((partition, offset) -> offsets.merge(partition, offset, Math::min));
            } catch (IOException e) {
                LOG.warn(
                        "can't read the high watermarks, followers will restore them logDir={} error={}",
                        disk.describe(""),
                        e.toString());
            }
        }
        return offsets;
    }

    synchronized void write(Collection<Partition> all) {
        for (Disk disk : online()) {
            String logDir = disk.describe("");
            List<Partition> onDisk = all.stream()
                    .filter(partition -> logDir.equals(partitions.logDirOf(partition.id())))
                    .toList();
            write(disk, OffsetCheckpoint.HIGH_WATERMARKS, onDisk, Partition::highWatermark);
            write(disk, OffsetCheckpoint.LOG_START_OFFSETS, onDisk, Partition::replicaStartOffset);
        }
    }

    private void write(
            Disk disk, OffsetCheckpoint checkpoint, List<Partition> onDisk, Function<Partition, Long> offset) {
        Map<TopicPartition, Long> offsets = onDisk.stream()
                .collect(Collectors.toMap(partition -> partition.id().topicPartition(), offset, Math::min));
        String path = disk.describe(checkpoint.file);
        try {
            if (!offsets.equals(writtenByPath.get(path))) {
                checkpoint.write(disk, offsets);
                writtenByPath.put(path, offsets);
            }
        } catch (IOException e) {
            LOG.warn("can't write a checkpoint, retrying file={} error={}", path, e.toString());
        }
    }

    private List<Disk> online() {
        return partitions.disks().stream()
                .filter(disk -> !partitions.offlineLogDirs().contains(disk.describe("")))
                .toList();
    }
}
