package dev.millrace.broker.log.recovery;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.directory.ChecksummedNumbers;
import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.disk.Disk;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The log start offset and recovery point of a log, stored in the file {@code log-checkpoint} as three lines of text.
 *
 * @param logStartOffset records below it are not served
 * @param recoveryPoint all records below it are on disk, with their indexes
 */
public record Checkpoint(long logStartOffset, long recoveryPoint) {
    private static final String HEADER = "log-checkpoint 1";

    /** Reads the checkpoint. Returns null if the file is missing or corrupt; recovery then checks the whole log. */
    public static @Nullable Checkpoint read(Disk disk, String directory) throws IOException {
        String path = directory + '/' + LogFileNames.CHECKPOINT;
        long[] numbers = ChecksummedNumbers.read(disk, path, HEADER, 2);
        return numbers == null ? null : new Checkpoint(numbers[0], numbers[1]);
    }

    public void write(Disk disk, String directory) throws IOException {
        AtomicFile.write(
                disk,
                directory + '/' + LogFileNames.CHECKPOINT,
                ChecksummedNumbers.encode(HEADER, logStartOffset, recoveryPoint));
    }

    /** Writes the first checkpoint. It need not be durable, because the log is empty. */
    void create(Disk disk, String directory) throws IOException {
        AtomicFile.writeUnforced(
                disk,
                directory + '/' + LogFileNames.CHECKPOINT,
                ChecksummedNumbers.encode(HEADER, logStartOffset, recoveryPoint));
    }
}
