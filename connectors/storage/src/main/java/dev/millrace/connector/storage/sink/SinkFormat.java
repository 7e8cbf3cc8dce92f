package dev.millrace.connector.storage.sink;

/**
 * Writes the files of one format for one task. A record first becomes a row of bytes, which may wait on the disk; a file is
 * made of such rows. Only the first step can refuse a record.
 */
public interface SinkFormat {

    SinkConfig config();

    /** @param isTable whether each later layout must also hold the earlier rows */
    RowEncoder newEncoder(boolean isTable);

    /** Returns whether each sequence of files has its own columns, instead of those of its topic. */
    default boolean hasColumnsPerFile() {
        return false;
    }

    /** Returns the memory that an open {@link FileLayout.RowWriter} may take. */
    default long writerBytes() {
        return 0;
    }

    /** Returns whether its encoders take batches. */
    default boolean takesBatches() {
        return false;
    }
}
