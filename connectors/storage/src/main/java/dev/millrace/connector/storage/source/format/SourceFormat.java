package dev.millrace.connector.storage.source.format;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of one format for one task, and owns the types that stay the same from file to file. A file that can't be read
 * causes a {@code KafkaException}. One thread at a time.
 */
public interface SourceFormat {

    SourceConfig config();

    /** Returns the prefix of a dead letter's headers. */
    String name();

    /** Returns whether rows can be appended to a file. */
    default boolean filesMayGrow() {
        return true;
    }

    /** Returns whether a folder such as {@code day=2026-03-01} adds a field to the rows of its files. */
    default boolean hasFolderFields() {
        return config().hasFolderFields().orElse(false);
    }

    /** Returns the fields that a file's folders add to its rows. */
    default Map<String, @Nullable String> folderFields(Location file) {
        return hasFolderFields() ? FolderFields.of(file) : Map.of();
    }

    /** Takes each distinct {@linkplain RowCursor#formatState state} of the stored offsets before any file is read, the latest first. */
    default void restore(Map<String, Object> formatState) {}

    /** Takes the files that the tasks of the connector are about to read. */
    default void expect(List<Location> files) {}

    /** Returns the widest shape of the rows in some files, as far as a bounded look shows it; null if they have no columns. */
    @Nullable
    RecordShape describe(List<Location> files) throws IOException;

    /** Returns the fields of the last {@link #describe} in which no value has shown a type. */
    List<String> untypedFields();

    /** Notes that the result of {@link #describe} stands for an input without rows. */
    default void onEmptyInput() {}

    /**
     * Returns the rows of a file; null when it ends before its first row.
     *
     * @param position null for the beginning
     */
    @Nullable
    RowCursor read(SourceFile file, @Nullable FilePosition position) throws IOException;

    /** Returns the rows from the beginning, as they were read with this state. Only their checksums are used. */
    @Nullable
    RowCursor reread(SourceFile file, Map<String, Object> formatState) throws IOException;

    /** Returns a checksum of the file's beginning, which assigns it to a task; empty while that may change. */
    default OptionalLong beginning(SourceFile file) throws IOException {
        try (RowCursor rows = reread(file, Map.of())) {
            if (rows != null && rows.next()) {
                return OptionalLong.of(rows.crc());
            }
            return file.endIsFinal() ? OptionalLong.of(0) : OptionalLong.empty();
        }
    }

    /** Compares the beginning of a file with the settings. */
    void check(SourceFile file) throws IOException;

    /** Refuses settings that fit none of the checked files. */
    default void onAllChecked() {}

    /** Returns whether the settings name fields that a followed input must have, too. */
    default boolean requiresFields() {
        return false;
    }

    /** Returns whether a file that is cut off within its last row can be well-formed. */
    default boolean mayEndWithinRow() {
        return false;
    }

    /** Returns the fields that the next reading of a mirror must have, if the format leaves out those without a value; else empty text. */
    default String knownFields() {
        return "";
    }

    /** Takes the result of an earlier {@link #knownFields}. */
    default void keepFields(String known) {}
}
