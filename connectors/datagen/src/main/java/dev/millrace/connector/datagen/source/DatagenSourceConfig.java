package dev.millrace.connector.datagen.source;

import dev.millrace.connector.datagen.source.description.Description;
import dev.millrace.connector.datagen.source.description.DescriptionException;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.apache.commons.rng.core.source64.SplitMix64;
import org.apache.kafka.common.config.AbstractConfig;

/** The checked settings of the connector or of a task. */
public final class DatagenSourceConfig extends AbstractConfig {

    private static final String TASK_INDEX = "datagen.task.index";
    private static final String TASKS_MAX = "datagen.tasks.max";

    /** The text travels in the tasks' configs, which are records of a topic. */
    private static final int FILE_BYTES_MAX = 512 << 10;

    private static final int BATCH_BYTES_MAX = 8 << 20;
    private static final List<String> AVRO_SETTINGS = List.of("quickstart", "schema.string", "schema.filename");

    private final String yaml;
    private final Description description;

    /** @throws ConfigException in one line, when a setting is wrong */
    public DatagenSourceConfig(Map<String, String> settings) {
        super(DatagenSettings.definition(), settings, false);
        String file = getString(DatagenSettings.FILE);
        // The parsed setting is trimmed, which would shift the first line against the others.
        String inline = settings.getOrDefault(DatagenSettings.DESCRIPTION, "");
        if (file.isEmpty() == inline.isBlank()) {
            throw SettingException.of(
                    DatagenSettings.DESCRIPTION,
                    "set either description or {description.file}{}",
                    AVRO_SETTINGS.stream().anyMatch(settings::containsKey)
                            ? "; quickstarts and Avro schemas are not supported"
                            : "");
        }
        yaml = file.isEmpty() ? inline : read(file);
        String keyField = getString(DatagenSettings.KEY_FIELD);
        try {
            description = new Description(yaml, getLong(DatagenSettings.SEED), keyField);
        } catch (DescriptionException e) {
            throw file.isEmpty()
                    ? new SettingException(DatagenSettings.DESCRIPTION, String.valueOf(e.getMessage()))
                    : new SettingException(DatagenSettings.FILE, file + ", " + e.getMessage());
        }
        if (!keyField.isEmpty() && !description.fieldNames().contains(keyField)) {
            throw new SettingException(
                    DatagenSettings.KEY_FIELD,
                    "'" + keyField + "' is not a field: use " + String.join(", ", description.fieldNames()));
        }
    }

    private static String read(String file) {
        try {
            Path path = Path.of(file).toAbsolutePath();
            if (!Files.isRegularFile(path)) {
                throw new SettingException(DatagenSettings.FILE, path + " is not a file: correct the path");
            }
            if (Files.size(path) > FILE_BYTES_MAX) {
                throw new SettingException(
                        DatagenSettings.FILE, path + " is larger than " + (FILE_BYTES_MAX >> 10) + " KiB: shorten it");
            }
            return Files.readString(path);
        } catch (IOException | InvalidPathException e) {
            throw new SettingException(
                    DatagenSettings.FILE,
                    file + " can't be read (" + e.getClass().getSimpleName() + "): name a readable UTF-8 file");
        }
    }

    /** Returns the settings of the tasks. They contain the file's text, so that all tasks use the same description. */
    public List<Map<String, String>> taskSettings(int tasksMax) {
        List<Map<String, String>> tasks = new ArrayList<>();
        for (int index = 0; index < Math.min(tasksMax, shardCount()); index++) {
            Map<String, String> settings = new HashMap<>(originalsStrings());
            settings.remove(DatagenSettings.FILE);
            settings.put(DatagenSettings.DESCRIPTION, yaml);
            settings.put(TASK_INDEX, Integer.toString(index));
            settings.put(TASKS_MAX, Integer.toString(tasksMax));
            tasks.add(settings);
        }
        return tasks;
    }

    private int taskSetting(String name) {
        return Integer.parseInt(Objects.requireNonNull(originalsStrings().get(name), name));
    }

    /** Returns the shards of this task. */
    public List<Shard> shards() {
        int tasks = taskSetting(TASKS_MAX);
        int task = taskSetting(TASK_INDEX);
        return IntStream.range(0, shardCount())
                .filter(index -> index % tasks == task)
                .mapToObj(index -> new Shard(index, shardCount()))
                .toList();
    }

    /** Returns the records of all tasks; {@link Long#MAX_VALUE} without an end. */
    long count() {
        long iterations = getInt(DatagenSettings.ITERATIONS);
        return iterations > 0
                ? iterations * taskSetting(TASKS_MAX)
                : Objects.requireNonNullElse(description.count(), Long.MAX_VALUE);
    }

    /** Returns the pauses between this task's records. */
    DoubleSupplier intervalsMs() {
        long intervalMsMax = getLong(DatagenSettings.INTERVAL);
        if (intervalMsMax >= 0) {
            var random = new SplitMix64(getLong(DatagenSettings.SEED) + taskSetting(TASK_INDEX));
            return () -> random.nextDouble() * intervalMsMax;
        }
        Double rate = description.rate();
        double intervalMs = rate == null ? 0 : 1000 / rate * shardCount() / shards().size();
        return () -> intervalMs;
    }

    int batchSize() {
        return (int) Math.max(
                1, Math.min(getInt(DatagenSettings.BATCH_SIZE), BATCH_BYTES_MAX / description.recordBytesMax()));
    }

    int shardCount() {
        return getInt(DatagenSettings.SHARDS);
    }

    String topic() {
        return getString(DatagenSettings.TOPIC);
    }

    /** Returns a record with the topic and the schemas of all records, and without key and value. */
    public Table describe() {
        Description.Row row = description.row(0, 0);
        return new Table(topic(), row.keySchema(), row.value().schema());
    }

    public Description description() {
        return description;
    }
}
