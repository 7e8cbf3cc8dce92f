package dev.millrace.broker.partition.directory;

import dev.millrace.broker.log.LogImport;
import dev.millrace.broker.log.disk.Disk;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Takes over a log directory that Apache Kafka has used last. Kafka keeps offsets in files for the whole directory, Millrace beside each log.
 * Without those files Kafka checks all logs when it returns, instead of trusting outdated offsets. Blocks on the disk.
 */
public final class KafkaTakeover {
    /** Holds Kafka's broker epoch after its clean shutdown. */
    public static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";

    private KafkaTakeover() {}

    public static void maybeRun(Disk disk) throws IOException {
        if (!disk.exists(OffsetCheckpoint.RECOVERY_POINTS.file)) {
            return;
        }
        Map<String, Long> starts = byDirectory(OffsetCheckpoint.LOG_START_OFFSETS.read(disk));
        Map<String, Long> flushed = byDirectory(OffsetCheckpoint.RECOVERY_POINTS.read(disk));
        for (Disk.Entry entry : disk.list("")) {
            if (entry.directory() && DirectoryNames.isPartition(entry.name())) {
                LogImport.prepare(
                        disk,
                        entry.name(),
                        starts.getOrDefault(entry.name(), 0L),
                        flushed.getOrDefault(entry.name(), 0L));
            }
        }
        disk.delete(CLEAN_SHUTDOWN);
        disk.delete(OffsetCheckpoint.CLEANED_OFFSETS.file);
        // Last, so that a crash makes the next start repeat all steps.
        disk.delete(OffsetCheckpoint.RECOVERY_POINTS.file);
        disk.syncDirectory("");
    }

    private static Map<String, Long> byDirectory(Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream()
                .collect(Collectors.toMap(
                        entry -> DirectoryNames.of(
                                entry.getKey().topic(), entry.getKey().partition()),
                        Map.Entry::getValue));
    }
}
