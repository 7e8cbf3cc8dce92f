package dev.millrace.connector.csv.sink;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains failures of the file system in one line. A full disk is worth waiting for; the rest needs a person. */
final class DiskProblem {

    private static final Logger LOG = LoggerFactory.getLogger(DiskProblem.class);

    /** Below this, even a small file fails. */
    private static final long ROOM_MIN_BYTES = 64 * 1024;

    interface Claim {
        void run() throws IOException;
    }

    private DiskProblem() {}

    /** Takes a partition over, unless the disk is full: a task that opens its partitions can't wait. */
    static void unlessFull(Claim claim, Path output, TopicPartition partition) throws IOException {
        try {
            claim.run();
        } catch (IOException e) {
            if (!isFull(e, output)) {
                throw e;
            }
            LOG.warn("Disk full, partition taken over later: partition={}", partition);
        }
    }

    /** Returns a {@link RetriableException} for a full disk. */
    static ConnectException explain(IOException failure, Path output) {
        if (isFull(failure, output)) {
            return new RetriableException(
                    "no room on the disk of " + output + ": writing goes on when there is some", failure);
        }
        if (failure instanceof AccessDeniedException denied) {
            return new ConnectException(
                    "user " + System.getProperty("user.name") + " may not write to " + denied.getFile()
                            + ": grant it the right, or change output.path",
                    failure);
        }
        return new ConnectException("can't write to " + output + ": " + failure, failure);
    }

    static boolean isFull(IOException failure, Path output) {
        if (failure instanceof FlushException) {
            return false;
        }
        // The texts of Linux, macOS and Windows. In other languages, the free space tells.
        String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        return message.contains("no space left")
                || message.contains("quota exceeded")
                || message.contains("not enough space")
                || freeBytes(output) < ROOM_MIN_BYTES;
    }

    private static long freeBytes(Path output) {
        try {
            return Files.getFileStore(output).getUsableSpace();
        } catch (IOException e) {
            return Long.MAX_VALUE; // The folder is missing, which is the problem to explain.
        }
    }
}
