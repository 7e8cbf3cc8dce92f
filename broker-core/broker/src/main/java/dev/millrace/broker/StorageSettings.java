package dev.millrace.broker;

import dev.millrace.broker.config.BrokerProperties;
import dev.millrace.broker.log.config.CleaningLimits;
import dev.millrace.broker.metadata.config.CordonedLogDirs;
import dev.millrace.broker.partition.CleanerSettings;
import dev.millrace.broker.partition.PartitionSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;

/** Reads and checks the settings of data directories, partitions and the log cleaner. */
final class StorageSettings {

    private static final long CLEANER_MAP_BYTES_MIN = 1 << 20;
    private static final int CLEANER_MAP_PART_OF_HEAP = 8;

    /** One buffer for reading, one for writing. */
    private static final int CLEANER_BUFFERS = 2;

    private StorageSettings() {}

    static List<Path> logDirs(BrokerProperties settings) {
        List<Path> directories = logDirNames(settings).stream()
                .map(directory -> Path.of(directory).toAbsolutePath().normalize())
                .toList();
        if (directories.isEmpty()) {
            throw new ConfigException("log.dirs=: expected a directory");
        }
        if (Set.copyOf(directories).size() < directories.size()) {
            throw new ConfigException("log.dirs=" + String.join(",", settings.listOf("log.dirs"))
                    + ": a directory is listed twice; list each one once");
        }
        return directories;
    }

    /** Accepts a directory as written in log.dirs, or by the absolute path that admin tools show. */
    static CordonedLogDirs cordonedLogDirs(BrokerProperties settings, List<Path> logDirs) {
        Map<String, String> paths = new HashMap<>();
        List<String> names = logDirNames(settings);
        for (int i = 0; i < names.size(); i++) {
            String path = logDirs.get(i).toString();
            paths.put(names.get(i), path);
            paths.put(path, path);
        }
        return new CordonedLogDirs(paths, String.join(",", settings.listOf(CordonedLogDirs.SETTING)));
    }

    static Path metadataLogDir(BrokerProperties settings, List<Path> logDirs) {
        Object directory = settings.optional("metadata.log.dir");
        return directory == null
                ? logDirs.get(0)
                : Path.of(directory.toString()).toAbsolutePath().normalize();
    }

    static PartitionSettings partitions(BrokerProperties settings, int nodeId, CordonedLogDirs cordoned) {
        return new PartitionSettings(
                nodeId,
                settings.longOf("log.retention.check.interval.ms"),
                settings.intOf("producer.id.expiration.ms"),
                settings.intOf("producer.id.expiration.check.interval.ms"),
                cleaner(settings),
                settings.optional("num.replica.alter.log.dirs.threads") instanceof Integer moves ? moves : 0,
                settings.effective(),
                cordoned);
    }

    static CleanerSettings cleaner(BrokerProperties settings) {
        int cleanings = settings.intOf("log.cleaner.threads");
        int sharing = Math.max(1, cleanings);
        long mapBytes = settings.longOf("log.cleaner.dedupe.buffer.size");
        if (mapBytes / sharing < CLEANER_MAP_BYTES_MIN) {
            throw new ConfigException("log.cleaner.dedupe.buffer.size=" + mapBytes + ": expected "
                    + CLEANER_MAP_BYTES_MIN + " or more for each of log.cleaner.threads=" + cleanings);
        }
        if (!settings.isSet("log.cleaner.dedupe.buffer.size")) {
            // Kafka's default assumes Kafka's heap size.
            mapBytes = Math.min(mapBytes, Runtime.getRuntime().maxMemory() / CLEANER_MAP_PART_OF_HEAP);
        }
        return new CleanerSettings(
                settings.booleanOf("log.cleaner.enable"),
                cleanings,
                settings.longOf("log.cleaner.backoff.ms"),
                (Double) Objects.requireNonNull(settings.optional("log.cleaner.io.max.bytes.per.second")),
                new CleaningLimits(
                        mapBytes / sharing,
                        (Double) Objects.requireNonNull(settings.optional("log.cleaner.io.buffer.load.factor")),
                        settings.intOf("log.cleaner.io.buffer.size") / sharing / CLEANER_BUFFERS));
    }

    private static List<String> logDirNames(BrokerProperties settings) {
        boolean single = settings.isSet("log.dir") && !settings.isSet("log.dirs");
        return settings.listOf(single ? "log.dir" : "log.dirs");
    }
}
