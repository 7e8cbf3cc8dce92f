package dev.millrace.connector.storage.source.config;

import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.source.file.FileOrder;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** The definitions of the settings that all file sources have. Names and values are those of spooldir. */
public final class FileSettings {

    public static final String TOPIC = "topic";
    public static final String INPUT_PATH = "input.path";
    public static final String INPUT_FILE_PATTERN = "input.file.pattern";
    public static final String TIMESTAMP_FIELD = "timestamp.field";
    public static final String MALFORMED_ROWS = "malformed.rows";
    static final String MALFORMED_ROWS_TOPIC = "malformed.rows.topic";
    static final String HALT_ON_ERROR = "halt.on.error";
    public static final String FOLLOW = "follow";
    public static final String FILE_CHANGED = "file.changed";
    public static final String RANGES = "file.ranges";
    static final String BATCH_SIZE = "batch.size";
    public static final String EMPTY_POLL_WAIT_MS = "empty.poll.wait.ms";

    public static final String CLEANUP_POLICY = "cleanup.policy";
    public static final String FINISHED_PATH = "finished.path";
    public static final String ERROR_PATH = "error.path";
    static final String MINIMUM_AGE_MS = "file.minimum.age.ms";
    public static final String PROCESSING_EXTENSION = "processing.file.extension";
    static final String SORT_ATTRIBUTES = "files.sort.attributes";
    public static final String WALK_RECURSIVELY = "input.path.walk.recursively";
    static final String WALK_EXCLUDE = "input.path.walk.exclude";
    public static final String FOLDER_FIELDS = "partition.fields.enabled";
    public static final String TABLE_DEFINITION = "table.definition.header";
    public static final String METADATA_LOCATION = "metadata.location";
    static final String TIMESTAMP_MODE = "timestamp.mode";

    private static final int BATCH_SIZE_MAX = 100_000;

    private FileSettings() {}

    /** @param filePattern matches the names of the format's files */
    public static ConfigDef definition(String filePattern) {
        return Stores.define(new ConfigDef())
                .define(
                        TOPIC,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        new ConfigDef.NonEmptyString(),
                        ConfigDef.Importance.HIGH,
                        "The topic to write to.")
                .define(
                        INPUT_PATH,
                        ConfigDef.Type.LIST,
                        ConfigDef.NO_DEFAULT_VALUE,
                        notEmpty(),
                        ConfigDef.Importance.HIGH,
                        "Files, folders and globs (**/*.csv, *.{csv,tsv}), also as s3://BUCKET/PATH, separated by commas; \\, is a comma in a name. In a"
                                + " folder, the files that match input.file.pattern. Files whose name begins with a dot must be asked"
                                + " for by a dot.")
                .define(
                        INPUT_FILE_PATTERN,
                        ConfigDef.Type.STRING,
                        filePattern,
                        ConfigDef.Importance.MEDIUM,
                        "Regular expression for the whole name of a file in a folder.")
                .define(
                        TIMESTAMP_FIELD,
                        ConfigDef.Type.STRING,
                        null,
                        ConfigDef.Importance.MEDIUM,
                        "The field with the record's time, of type timestamp, or int64 as milliseconds since the epoch.")
                .define(
                        MALFORMED_ROWS,
                        ConfigDef.Type.STRING,
                        null,
                        orNull(ConfigDef.ValidString.in("fail", "skip", "dead-letter"), "[fail, skip, dead-letter]"),
                        ConfigDef.Importance.HIGH,
                        "The handling of rows that can't be read, or have a value of another type: "
                                + "fail (the default), skip, or dead-letter.")
                .define(
                        MALFORMED_ROWS_TOPIC,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.MEDIUM,
                        "The topic for malformed rows with dead-letter.")
                .define(
                        HALT_ON_ERROR,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        ConfigDef.Importance.LOW,
                        "The older name of malformed.rows, used if that is not set: true is fail, false is skip.")
                .define(
                        FOLLOW,
                        ConfigDef.Type.BOOLEAN,
                        null,
                        ConfigDef.Importance.MEDIUM,
                        "Whether to wait for more rows and more files; otherwise the end of the files is the end of the work. When "
                                + "files are moved or deleted, more files only, and the default is true; otherwise it is false.")
                .define(
                        FILE_CHANGED,
                        ConfigDef.Type.STRING,
                        "fail",
                        ConfigDef.ValidString.in("fail", "restart"),
                        ConfigDef.Importance.LOW,
                        "The handling of a file that was replaced while it was being read: fail, or restart at its beginning.")
                .define(
                        RANGES,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        ConfigDef.Importance.LOW,
                        "Whether all tasks share each file. Task N reads its ranges, and writes partition N of the topic. For finite files without a key, and a fixed tasks.max.")
                .define(
                        BATCH_SIZE,
                        ConfigDef.Type.INT,
                        1000,
                        ConfigDef.Range.between(1, BATCH_SIZE_MAX),
                        ConfigDef.Importance.LOW,
                        "The largest number of records per poll. Batches of large rows are smaller.")
                .define(
                        EMPTY_POLL_WAIT_MS,
                        ConfigDef.Type.LONG,
                        500L,
                        ConfigDef.Range.atLeast(1),
                        ConfigDef.Importance.LOW,
                        "The pause before a search for more rows, in milliseconds.")
                .define(
                        CLEANUP_POLICY,
                        ConfigDef.Type.STRING,
                        null,
                        oneOf(CleanupPolicy.values()),
                        ConfigDef.Importance.MEDIUM,
                        "The handling of a file whose rows are all committed: NONE, DELETE, MOVE to finished.path, or"
                                + " MOVEBYDATE to a folder there for the day of its last change. The default is MOVE with finished.path,"
                                + " else NONE.")
                .define(
                        FINISHED_PATH,
                        ConfigDef.Type.STRING,
                        null,
                        ConfigDef.Importance.MEDIUM,
                        "The folder for files whose rows are all committed.")
                .define(
                        ERROR_PATH,
                        ConfigDef.Type.STRING,
                        null,
                        ConfigDef.Importance.MEDIUM,
                        "The folder for files that can't be read, and for files with malformed rows that were skipped.")
                .define(
                        MINIMUM_AGE_MS,
                        ConfigDef.Type.LONG,
                        0L,
                        ConfigDef.Range.atLeast(0),
                        ConfigDef.Importance.LOW,
                        "How long a file must be unchanged before it is read, in milliseconds. Without follow, younger files"
                                + " are left for the next run.")
                .define(
                        PROCESSING_EXTENSION,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.LOW,
                        "The extension of an empty file that stands beside a file while it is read. Empty for none.")
                .define(
                        SORT_ATTRIBUTES,
                        ConfigDef.Type.LIST,
                        List.of(),
                        ConfigDef.LambdaValidator.with(
                                (name, value) -> FileOrder.of(name, (List<?>) value), () -> FileOrder.NAMES),
                        ConfigDef.Importance.LOW,
                        "The order in which files are read: " + FileOrder.NAMES + ". By their paths when empty.")
                .define(
                        WALK_RECURSIVELY,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        ConfigDef.Importance.LOW,
                        "Whether the folders of input.path include the folders below them.")
                .define(
                        WALK_EXCLUDE,
                        ConfigDef.Type.LIST,
                        List.of(),
                        ConfigDef.Importance.LOW,
                        "The names of folders that such a walk leaves out. A table whose log is named here is read as plain files.")
                .define(
                        FOLDER_FIELDS,
                        ConfigDef.Type.BOOLEAN,
                        null,
                        ConfigDef.Importance.LOW,
                        "Whether a folder such as day=2026-03-01 adds a field of text, unless the file has it. The default is true for Parquet; the other formats warn.")
                .define(
                        TABLE_DEFINITION,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        ConfigDef.Importance.LOW,
                        "Whether a finite input without rows has one record without a value, with its columns in a header. Millrace's sinks make an empty table or file of it.")
                .define(
                        METADATA_LOCATION,
                        ConfigDef.Type.STRING,
                        "NONE",
                        ConfigDef.CaseInsensitiveValidString.in("NONE", "HEADERS"),
                        ConfigDef.Importance.LOW,
                        "NONE, or HEADERS for the headers file.name, file.name.without.extension, file.path,"
                                + " file.parent.dir.name, file.length, file.last.modified, file.line and file.offset (the number of the"
                                + " row).")
                .define(
                        TIMESTAMP_MODE,
                        ConfigDef.Type.STRING,
                        null,
                        oneOf(TimestampMode.values()),
                        ConfigDef.Importance.LOW,
                        "The record's time: FIELD for the one in timestamp.field, FILE_TIME for the last change of the file, or "
                                + "PROCESS_TIME for the moment of writing. The default is FIELD with timestamp.field, else PROCESS_TIME.");
    }

    /** Accepts the names of constants in any letter case, and null. */
    private static ConfigDef.Validator oneOf(Enum<?>... constants) {
        String[] names = Stream.of(constants).map(Enum::name).toArray(String[]::new);
        return orNull(ConfigDef.CaseInsensitiveValidString.in(names), String.join(", ", names));
    }

    private static ConfigDef.Validator orNull(ConfigDef.Validator valid, String description) {
        return ConfigDef.LambdaValidator.with(
                (name, value) -> {
                    if (value != null) {
                        valid.ensureValid(name, value);
                    }
                },
                () -> description);
    }

    private static ConfigDef.Validator notEmpty() {
        return ConfigDef.LambdaValidator.with(
                (name, value) -> {
                    if (value instanceof List<?> list && list.isEmpty()) {
                        throw new ConfigException(name, value, "name at least one file, folder or glob");
                    }
                },
                () -> "not empty");
    }
}
