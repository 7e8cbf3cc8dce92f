package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.csv.source.file.FileOrder;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;

/** The definitions of the settings for a folder that files pass through. Names and values are those of spooldir. */
public final class FileSettings {

    static final String CLEANUP_POLICY = "cleanup.policy";
    static final String FINISHED_PATH = "finished.path";
    static final String ERROR_PATH = "error.path";
    static final String MINIMUM_AGE_MS = "file.minimum.age.ms";
    public static final String PROCESSING_EXTENSION = "processing.file.extension";
    static final String SORT_ATTRIBUTES = "files.sort.attributes";
    static final String WALK_RECURSIVELY = "input.path.walk.recursively";
    static final String METADATA_LOCATION = "metadata.location";
    static final String TIMESTAMP_MODE = "timestamp.mode";

    private FileSettings() {}

    static ConfigDef define(ConfigDef definition) {
        return definition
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
        String[] names = new String[constants.length];
        for (int i = 0; i < names.length; i++) {
            names[i] = constants[i].name();
        }
        ConfigDef.Validator valid = ConfigDef.CaseInsensitiveValidString.in(names);
        return ConfigDef.LambdaValidator.with(
                (name, value) -> {
                    if (value != null) {
                        valid.ensureValid(name, value);
                    }
                },
                () -> String.join(", ", names));
    }
}
