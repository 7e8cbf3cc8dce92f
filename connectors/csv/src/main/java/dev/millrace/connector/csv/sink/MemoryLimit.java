package dev.millrace.connector.csv.sink;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;

/** Bounds the memory of a task's files, however many partitions, folders and columns they have. */
final class MemoryLimit {

    /** Buffers are written and released each time the files have taken this much more memory. */
    private static final long STEP_BYTES = 8 << 20;

    /** Files are finished early while they and the known columns hold more than this. */
    private static final long HELD_BYTES_MAX = 32 << 20;

    private long takenBytes;

    void onTaken(long bytes) {
        takenBytes += bytes;
    }

    /** Releases memory if that is due. Can be repeated after a failure. */
    void enforce(Collection<PartitionOutput> partitions) throws IOException {
        if (takenBytes < STEP_BYTES) {
            return;
        }
        long heldBytes = 0;
        for (PartitionOutput files : partitions) {
            files.releaseBuffers();
            heldBytes += files.heldBytes();
        }
        while (heldBytes > HELD_BYTES_MAX) {
            PartitionOutput largest = Collections.max(partitions, Comparator.comparingLong(PartitionOutput::heldBytes));
            heldBytes -= largest.heldBytes();
            largest.releaseAll();
        }
        takenBytes = 0;
    }
}
