package dev.millrace.connector.datagen.source;

import java.time.Duration;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.NonEmptyString;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The names, defaults and descriptions of the settings. */
public final class DatagenSettings {

    public static final String TOPIC = "kafka.topic";
    static final String DESCRIPTION = "description";
    public static final String FILE = "description.file";
    static final String SEED = "random.seed";
    static final String ITERATIONS = "iterations";
    static final String INTERVAL = "max.interval";
    static final String KEY_FIELD = "schema.keyfield";
    public static final String SHARDS = "shards";
    static final String BATCH_SIZE = "batch.size";

    private DatagenSettings() {}

    public static ConfigDef definition() {
        var notNull = new ConfigDef.NonNullValidator();
        return new ConfigDef()
                .define(
                        TOPIC,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        new NonEmptyString(),
                        Importance.HIGH,
                        "The topic for the records.")
                .define(
                        DESCRIPTION,
                        ConfigDef.Type.STRING,
                        "",
                        notNull,
                        Importance.HIGH,
                        "The description of the records, in YAML. Set either this or description.file.")
                .define(
                        FILE,
                        ConfigDef.Type.STRING,
                        "",
                        notNull,
                        Importance.HIGH,
                        "A UTF-8 file on the worker with the description. It is read when the connector starts.")
                .define(
                        SEED,
                        ConfigDef.Type.LONG,
                        0L,
                        notNull,
                        Importance.MEDIUM,
                        "The same seed and description give the same records.")
                .define(
                        ITERATIONS,
                        ConfigDef.Type.INT,
                        -1,
                        notNull,
                        Importance.MEDIUM,
                        "Records per task. If it is 1 or more, it replaces the description's count with iterations times"
                                + " tasks.max.")
                .define(
                        INTERVAL,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.between(-1, Duration.ofDays(1).toMillis()),
                        Importance.MEDIUM,
                        "The longest random pause between two records of a task, in milliseconds. If it is 0 or more, it"
                                + " replaces the description's rate.")
                .define(
                        KEY_FIELD,
                        ConfigDef.Type.STRING,
                        "",
                        notNull,
                        Importance.MEDIUM,
                        "The field that becomes the key. It replaces the description's key.")
                .define(
                        SHARDS,
                        ConfigDef.Type.INT,
                        12,
                        Range.between(1, 1024),
                        Importance.LOW,
                        "The number of source partitions, which limits the number of tasks. Reset the offsets to change it.")
                .define(
                        BATCH_SIZE,
                        ConfigDef.Type.INT,
                        5_000,
                        Range.atLeast(1),
                        Importance.LOW,
                        "The most records in one poll. Batches of large records are smaller.");
    }
}
