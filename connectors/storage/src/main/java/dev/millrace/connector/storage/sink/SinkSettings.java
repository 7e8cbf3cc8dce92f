package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The definitions of the settings that all file sinks have, with the names of Aiven's and Confluent's file sinks. */
public final class SinkSettings {

    public static final String OUTPUT_PATH = "output.path";
    public static final String FILE_NAME = "file.name.template";
    public static final String REPLACE = "file.replace";
    public static final String TABLE_TOPICS = "table.topics";
    public static final String FLUSH_SIZE = "flush.size";
    public static final String MAX_RECORDS = "file.max.records";
    public static final String MAX_BYTES = "file.max.bytes";
    public static final String ROTATE_MS = "rotate.interval.ms";
    public static final String IDLE_MS = "rotate.idle.ms";
    public static final String TIMEZONE = "timezone";
    public static final String PARTS = "format.output.fields";
    public static final String FIELDS = "fields";
    public static final String NESTED = "nested.values";
    public static final String NULL_VALUES = "behavior.on.null.values";
    public static final String COMPRESSION = "file.compression.type";
    public static final String FOLDER_FIELDS = "partition.field.name";
    public static final String FOLDER_FIELDS_IN_FILES = "partition.fields.in.files";
    public static final String EMPTY_AS_NULL = "partition.empty.as.null";
    public static final String PATH_FORMAT = "path.format";
    public static final String DURATION_MS = "partition.duration.ms";
    public static final String TIME_EXTRACTOR = "timestamp.extractor";
    public static final String TIME_FIELD = "timestamp.field";

    private SinkSettings() {}

    /** @param extension of the format's files, with its dot */
    public static ConfigDef definition(String extension) {
        return Stores.define(new ConfigDef())
                .define(
                        OUTPUT_PATH,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        new ConfigDef.NonEmptyString(),
                        Importance.HIGH,
                        "The folder for the files, or s3://BUCKET/PATH. A folder is created if it is missing.")
                .define(
                        FILE_NAME,
                        ConfigDef.Type.STRING,
                        "{{topic}}-{{partition}}-{{start_offset:padding=true}}" + extension,
                        new ConfigDef.NonEmptyString(),
                        Importance.HIGH,
                        "The names of files, with folders if you like. Variables: {{topic}}, {{partition}}, {{start_offset}} (of the"
                                + " file's first record), {{timestamp:unit=yyyy-MM-dd}} (the record's time), {{field:name=NAME}}, and {{suffix}} (partition and offset, unless the name is free without them).")
                .define(
                        REPLACE,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.LOW,
                        "Whether the files that are written with this setting are deleted when their topic was created again: the last 10,000 of each partition.")
                .define(
                        TABLE_TOPICS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        Importance.MEDIUM,
                        "The topics that are tables: a partition has one file with the last row of each key. A name may end in a star.")
                .define(
                        MAX_RECORDS,
                        ConfigDef.Type.LONG,
                        0L,
                        ConfigDef.Range.atLeast(0),
                        Importance.HIGH,
                        "The number of records after which a file is finished; 0 for no limit.")
                .define(
                        FLUSH_SIZE,
                        ConfigDef.Type.LONG,
                        0L,
                        ConfigDef.Range.atLeast(0),
                        Importance.MEDIUM,
                        "The number of records in all open files of a partition after which they are finished; 0 for no limit.")
                .define(
                        MAX_BYTES,
                        ConfigDef.Type.LONG,
                        0L,
                        ConfigDef.Range.atLeast(0),
                        Importance.MEDIUM,
                        "The size in bytes at which a file is finished; 0 for no limit.")
                .define(
                        ROTATE_MS,
                        ConfigDef.Type.LONG,
                        60_000L,
                        ConfigDef.Range.atLeast(1),
                        Importance.HIGH,
                        "The time after which a file is finished, in milliseconds since its first record arrived.")
                .define(
                        IDLE_MS,
                        ConfigDef.Type.LONG,
                        0L,
                        ConfigDef.Range.atLeast(0),
                        Importance.LOW,
                        "The time without a record after which a file is finished, in milliseconds; 0 for no limit.")
                .define(
                        TIMEZONE,
                        ConfigDef.Type.STRING,
                        "UTC",
                        Importance.MEDIUM,
                        "The time zone of timestamps in rows and file names, such as Europe/Berlin.")
                .define(
                        PARTS,
                        ConfigDef.Type.LIST,
                        List.of("value"),
                        Importance.MEDIUM,
                        "The parts of a record to write, in the order of their columns: " + RecordColumns.PARTS + ".")
                .define(
                        FIELDS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        Importance.MEDIUM,
                        "The fields of the value to write, in order; address.city is a nested one. All when empty.")
                .define(
                        NESTED,
                        ConfigDef.Type.STRING,
                        "json",
                        ConfigDef.CaseInsensitiveValidString.in("json", "flatten"),
                        Importance.MEDIUM,
                        "Nested fields stay in one column, which in CSV is JSON text, or have columns of their own with flatten.")
                .define(
                        NULL_VALUES,
                        ConfigDef.Type.STRING,
                        "fail",
                        ConfigDef.CaseInsensitiveValidString.in("fail", "ignore", "write"),
                        Importance.MEDIUM,
                        "The handling of a record without a value: fail (or go to the dead letter queue), ignore, or write"
                                + " its key and other parts.")
                .define(
                        FOLDER_FIELDS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        Importance.MEDIUM,
                        "The fields whose values make folders, as in country=DE.")
                .define(
                        EMPTY_AS_NULL,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.LOW,
                        "Whether empty text goes to the folder of null, as in Spark, which refuses a folder such as country=.")
                .define(
                        PATH_FORMAT,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.MEDIUM,
                        "The pattern of folders by time, such as 'day'=YYYY-MM-dd/'hour'=HH. They come after those of fields.")
                .define(
                        TIME_FIELD,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "The field with the time for path.format: a date, a timestamp, ISO 8601 text, or milliseconds since the epoch.")
                .define(
                        TIME_EXTRACTOR,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.LOW,
                        "The time for path.format: Record, RecordField or Wallclock. The default is RecordField with timestamp.field, else Record.")
                .define(
                        DURATION_MS,
                        ConfigDef.Type.LONG,
                        -1L,
                        Importance.LOW,
                        "The time for path.format is rounded down to a multiple of this, in milliseconds; -1 for no rounding.");
    }

    /** Adds the setting of formats that are compressed as a whole. */
    public static ConfigDef withCompression(ConfigDef definition) {
        return definition.define(
                COMPRESSION,
                ConfigDef.Type.STRING,
                "none",
                ConfigDef.CaseInsensitiveValidString.in("none", "gzip", "zstd"),
                Importance.MEDIUM,
                "none, gzip or zstd. Compressed files have .gz or .zst added to their names.");
    }
}
