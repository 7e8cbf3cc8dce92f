package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.FileRanges;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.file.FileHead;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.source.offset.SharedFile;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.StoreException;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.rows.contract.problem.Code;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.zip.ZipException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** An open file at its next row. Opens it again at that row after an outage of its store. One thread at a time. */
public final class OpenFile implements Closeable {

    private final FileLook look;
    private final SourceFormat format;
    private final @Nullable SharedFile shared;
    private SourceFile file;
    /** Null when the file ends before its first row. */
    private @Nullable RowCursor cursor;

    private long rows;
    private long rowsHash;
    private boolean isInterrupted;
    /** The position before the current call, for a remote file. */
    private @Nullable FilePosition checkpoint;

    private OpenFile(FileLook look, SourceFormat format, SourceFile file, @Nullable FilePosition position)
            throws IOException {
        this.look = look;
        this.format = format;
        this.file = file;
        this.shared = shared(file, format);
        this.cursor = format.read(file, position);
        this.rows = position == null ? 0 : position.rows();
        this.rowsHash = position == null ? FilePosition.NO_ROWS : position.rowsHash();
    }

    /**
     * Opens a file.
     *
     * @param resumeAt null to start at the beginning
     * @throws ConnectException when {@code resumeAt} belongs to another file, or the file does not match the settings
     */
    public static OpenFile open(FileLook look, SourceFormat format, @Nullable FilePosition resumeAt)
            throws IOException {
        try {
            return open(look, format, SourceFile.open(look.path(), format.config()), resumeAt);
        } catch (EOFException | ZipException e) {
            throw damaged(look.path(), e);
        }
    }

    private static OpenFile open(FileLook look, SourceFormat format, SourceFile file, @Nullable FilePosition resumeAt)
            throws IOException {
        try {
            if (resumeAt != null && !file.continues(resumeAt)) {
                requireRestart(look.path(), format.config(), resumeAt);
                return new OpenFile(look, format, file, null);
            }
            return new OpenFile(look, format, file, resumeAt);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static @Nullable SharedFile shared(SourceFile file, SourceFormat format) throws IOException {
        FileRanges ranges = format.config().ranges();
        if (ranges.areAll()) {
            return null;
        }
        long size = file.bytes().size().orElse(0);
        return SharedFile.of(ranges.taskCount(), file.bytes(), format.filesMayGrow() && ranges.divide(size) ? size : 0);
    }

    /** @throws ConnectException unless the settings let a changed file be read from its beginning */
    static void requireRestart(Location path, SourceConfig config, FilePosition position) {
        if (!config.restartsChangedFile()) {
            throw Code.STALE_OFFSETS.error(
                    "{} is not the file that was read up to byte {}: those rows have changed or it is shorter; give the new"
                            + " file another name, {start-again}, or set {file.changed=restart}",
                    path,
                    position.offset());
        }
    }

    static ConnectException damaged(Location path, IOException e) {
        return new ConnectException(
                path + " is compressed, and damaged or incomplete: " + e.getMessage() + "; copy it again", e);
    }

    /** Returns whether a file begins with all rows that were read of another one. Reads that far. */
    static boolean repeats(Location path, SourceFormat format, FilePosition other) throws IOException {
        if (other.rowsHash() == FilePosition.UNKNOWN) {
            return false;
        }
        try (SourceFile file = SourceFile.open(path, format.config())) {
            if (!file.continues(other)) {
                return false;
            }
            try (RowCursor cursor = format.reread(file, other.formatState())) {
                long rows = 0;
                long hash = FilePosition.NO_ROWS;
                for (; rows < other.rows() && cursor != null && cursor.next(); rows++) {
                    hash = FilePosition.withRow(hash, checksum(cursor, format));
                }
                return rows == other.rows() && hash == other.rowsHash();
            }
        }
    }

    /**
     * Returns the cursor at the next row.
     *
     * @return null when there is no complete row now; with a final end, when there are no more
     */
    @Nullable
    RowCursor next() throws IOException {
        if (isInterrupted) {
            reopen();
        } else if (rows > 0 && cursor != null && look.path().isRemote()) {
            checkpoint = position(false);
        }
        try {
            if (cursor == null || !cursor.next()) {
                return null;
            }
        } catch (EOFException | ZipException e) {
            throw damaged(look.path(), e);
        } catch (UnavailableException | UncheckedIOException e) {
            isInterrupted = true;
            throw e;
        }
        rows++;
        rowsHash = FilePosition.withRow(rowsHash, checksum(cursor, format));
        return cursor;
    }

    /** An edit in another task's range moves the rows of this one, so their places count too. */
    private static long checksum(RowCursor row, SourceFormat format) {
        return format.config().ranges().areAll() ? row.crc() : row.crc() + row.start();
    }

    private void reopen() throws IOException {
        close();
        file = SourceFile.open(look.path(), format.config());
        if (!look.path().look().equals(look)) {
            throw new StoreException("it was replaced while it was being read; restart the task", null);
        }
        cursor = format.read(file, checkpoint);
        isInterrupted = false;
    }

    /** Returns null for a file of one task. */
    @Nullable
    SharedFile shared() {
        return shared;
    }

    FileLook look() {
        return look;
    }

    /** Returns whether the file has come far enough to have a position. */
    boolean hasPosition() {
        return cursor != null;
    }

    boolean endIsFinal() {
        return file.endIsFinal() || !format.filesMayGrow();
    }

    /** Returns the number of rows up to the last returned one. */
    long rows() {
        return rows;
    }

    long unreadBytes() throws IOException {
        return file.bytes().unread();
    }

    long rowsHash() {
        return rowsHash;
    }

    FileHead head() {
        return file.head();
    }

    /** Returns the position after the last returned row. */
    FilePosition position(boolean atEnd) {
        RowCursor read = Objects.requireNonNull(cursor);
        long headLength = file.head().lengthUpTo(read.offset());
        return new FilePosition(
                read.offset(),
                read.linesBefore(),
                rows,
                rowsHash,
                headLength,
                file.head().crc(headLength),
                atEnd,
                read.formatState());
    }

    @Override
    public void close() throws IOException {
        try (SourceFile bytes = file) {
            if (cursor != null) {
                cursor.close();
            }
        }
    }
}
