package dev.millrace.broker.log.disk;

import java.io.IOException;
import java.util.List;

/**
 * Access to the files of a log dir. Production uses real files; the simulation uses a disk that fails. Paths are
 * relative to the log dir and use {@code /}. Any thread.
 *
 * <p>Written data is durable only after {@link DiskFile#force}. Creating, renaming or deleting a file is durable only
 * after {@link #syncDirectory} of its directory. A file that is deleted or replaced while it is open stays readable
 * through its handle, as in POSIX; if hundreds are in that state, reads of the oldest may fail. A path must not be opened
 * while it is being deleted.
 */
public interface Disk {

    /** An entry of a directory. */
    record Entry(String name, long sizeInBytes, boolean directory) {}

    /**
     * Opens a file for reading and writing.
     *
     * @throws java.nio.file.NoSuchFileException if the file does not exist and {@code create} is false
     */
    DiskFile open(String path, boolean create) throws IOException;

    boolean exists(String path) throws IOException;

    /** Returns the entries in any order. Returns an empty list if there is no such directory. */
    List<Entry> list(String directory) throws IOException;

    /** Creates a directory and its parents. Does nothing if it exists. */
    void createDirectory(String directory) throws IOException;

    /**
     * Renames a file or directory. Atomically replaces a file at {@code to}; a directory at {@code to} must not exist.
     */
    void rename(String from, String to) throws IOException;

    /** Deletes a file or an empty directory. Does nothing if it does not exist. */
    void delete(String path) throws IOException;

    /** Makes created, renamed and deleted entries of the directory durable. */
    void syncDirectory(String directory) throws IOException;

    /**
     * The size of a file system.
     *
     * @param totalBytes -1 if not known
     * @param usableBytes -1 if not known
     */
    record Space(long totalBytes, long usableBytes) {
        public static final Space UNKNOWN = new Space(-1, -1);
    }

    /** Returns the size of the file system that holds the log dir. */
    Space space() throws IOException;

    /** Returns the full path, for messages. */
    String describe(String path);
}
