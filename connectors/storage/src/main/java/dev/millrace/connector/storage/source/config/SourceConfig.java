package dev.millrace.connector.storage.source.config;

import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.source.file.FileOrder;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.connect.Mirror;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

/** The settings that all file sources have, typed and checked against each other. Its user closes its {@link #stores}. */
public final class SourceConfig {

    private final AbstractConfig settings;
    private final Stores stores;
    private final Pattern filePattern;
    private final MalformedRows malformedRows;
    private final Cleanup cleanup;
    private final Comparator<FileLook> fileOrder;
    // Needed for each row: a look-up in the settings takes as long as a column.
    private final String topic;
    private final boolean follow;
    private final TimestampMode timestampMode;
    private final FileRanges ranges;

    /** @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy */
    public SourceConfig(AbstractConfig settings) {
        this.settings = settings;
        this.stores = new Stores(settings);
        this.filePattern = filePattern(settings.getString(FileSettings.INPUT_FILE_PATTERN));
        this.malformedRows = malformedRows(settings);
        this.topic = settings.getString(FileSettings.TOPIC);
        this.cleanup = Cleanup.of(settings, stores);
        Boolean follows = settings.getBoolean(FileSettings.FOLLOW);
        this.follow = follows == null ? cleanup.isOn() : follows;
        this.timestampMode = timestampMode(settings);
        this.fileOrder = FileOrder.of(FileSettings.SORT_ATTRIBUTES, settings.getList(FileSettings.SORT_ATTRIBUTES));
        this.ranges = sharesFiles() ? rangesOfTask(settings.originals()) : FileRanges.ALL;
        if (sharesFiles()
                && (follow
                        || restartsChangedFile()
                        || cleanup.isOn()
                        || hasMetadataHeaders()
                        || !processingExtension().isEmpty())) {
            throw new SettingException(
                    FileSettings.RANGES,
                    "a file that is followed, restarted, moved, flagged or described in headers needs one task; set it to false");
        }
        if (malformedRows == MalformedRows.DEAD_LETTER && malformedRowsTopic().isBlank()) {
            throw SettingException.of(FileSettings.MALFORMED_ROWS_TOPIC, "needed with {malformed.rows=dead-letter}");
        }
    }

    private static FileRanges rangesOfTask(Map<String, Object> task) {
        return new FileRanges(
                Integer.parseInt(String.valueOf(task.getOrDefault(FileRanges.TASK_INDEX, "0"))),
                Integer.parseInt(String.valueOf(task.getOrDefault(FileRanges.TASK_COUNT, "1"))));
    }

    /** Returns whether each task reads ranges of all files. */
    public boolean sharesFiles() {
        return settings.getBoolean(FileSettings.RANGES);
    }

    public FileRanges ranges() {
        return ranges;
    }

    public Stores stores() {
        return stores;
    }

    /** Returns the field with the record's time; null if the time comes from elsewhere. */
    public @Nullable String timestampField() {
        return timestampMode == TimestampMode.FIELD ? settings.getString(FileSettings.TIMESTAMP_FIELD) : null;
    }

    /** Returns the unparsed setting: only {@code PathList} can distinguish a comma in a name from a separator. */
    public String inputPath() {
        return String.valueOf(settings.originals().get(FileSettings.INPUT_PATH));
    }

    Pattern inputFilePattern() {
        return filePattern;
    }

    public String topic() {
        return topic;
    }

    public boolean isMirror() {
        return Mirror.isEnabled(settings.originals());
    }

    public MalformedRows onMalformedRow() {
        return malformedRows;
    }

    public String malformedRowsTopic() {
        return settings.getString(FileSettings.MALFORMED_ROWS_TOPIC);
    }

    /** Returns whether to wait for more files. */
    public boolean follow() {
        return follow;
    }

    /** Returns whether files may grow. Files that are moved or deleted once they are read do not. */
    public boolean awaitsRows() {
        return follow && !cleanup.isOn();
    }

    public Cleanup cleanup() {
        return cleanup;
    }

    /** Returns whether the task fails at a file that can't be read, instead of going on with the next one. */
    public boolean haltsOnError() {
        return settings.getBoolean(FileSettings.HALT_ON_ERROR);
    }

    public Comparator<FileLook> fileOrder() {
        return fileOrder;
    }

    long fileMinimumAgeMs() {
        return settings.getLong(FileSettings.MINIMUM_AGE_MS);
    }

    /** Returns the extension of flags, or an empty text. */
    public String processingExtension() {
        return settings.getString(FileSettings.PROCESSING_EXTENSION);
    }

    boolean walksRecursively() {
        return settings.getBoolean(FileSettings.WALK_RECURSIVELY);
    }

    List<String> excludedFolders() {
        return settings.getList(FileSettings.WALK_EXCLUDE);
    }

    /** Returns whether folders add fields to the rows; empty leaves it to the format. */
    public Optional<Boolean> hasFolderFields() {
        return Optional.ofNullable(settings.getBoolean(FileSettings.FOLDER_FIELDS));
    }

    /** Returns whether an input without rows has a record with its columns. */
    public boolean describesEmptyInput() {
        return settings.getBoolean(FileSettings.TABLE_DEFINITION);
    }

    public boolean hasMetadataHeaders() {
        return settings.getString(FileSettings.METADATA_LOCATION).equalsIgnoreCase("HEADERS");
    }

    public TimestampMode timestampMode() {
        return timestampMode;
    }

    public boolean restartsChangedFile() {
        return settings.getString(FileSettings.FILE_CHANGED).equals("restart");
    }

    public int batchSize() {
        return settings.getInt(FileSettings.BATCH_SIZE);
    }

    public long emptyPollWaitMs() {
        return settings.getLong(FileSettings.EMPTY_POLL_WAIT_MS);
    }

    private static MalformedRows malformedRows(AbstractConfig settings) {
        if (settings.getString(FileSettings.MALFORMED_ROWS) == null) {
            return settings.getBoolean(FileSettings.HALT_ON_ERROR) ? MalformedRows.FAIL : MalformedRows.SKIP;
        }
        return SettingValues.choice(settings, FileSettings.MALFORMED_ROWS, MalformedRows.class);
    }

    private static TimestampMode timestampMode(AbstractConfig settings) {
        String field = settings.getString(FileSettings.TIMESTAMP_FIELD);
        if (settings.getString(FileSettings.TIMESTAMP_MODE) == null) {
            return field == null ? TimestampMode.PROCESS_TIME : TimestampMode.FIELD;
        }
        TimestampMode mode = SettingValues.choice(settings, FileSettings.TIMESTAMP_MODE, TimestampMode.class);
        if (mode == TimestampMode.FIELD && field == null) {
            throw SettingException.of(FileSettings.TIMESTAMP_FIELD, "needed with {timestamp.mode=FIELD}");
        }
        return mode;
    }

    private static Pattern filePattern(String expression) {
        try {
            return Pattern.compile(expression, Pattern.DOTALL); // A name may have a line break.
        } catch (PatternSyntaxException e) {
            throw new SettingException(
                    FileSettings.INPUT_FILE_PATTERN, "not a regular expression: " + e.getDescription());
        }
    }
}
