package dev.millrace.connector.storage.sink;

import dev.millrace.rows.SharedMemory;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;

/**
 * Bounds the memory of a task's files, however many partitions, folders and columns they have. Each limit is lower while the other tasks of the process
 * need their share.
 */
final class MemoryLimit {

    private static final SharedMemory ROWS_OF_ALL_TASKS = SharedMemory.ofHeap(8);
    private static final SharedMemory STREAMS_OF_ALL_TASKS = SharedMemory.ofHeap(8);

    /** A task may always hold this much, and asks for its share each time it has taken as much more. */
    private static final long UNSHARED_BYTES = 512 << 10;

    /** Buffers are written and released each time the files have taken this much more memory. */
    private static final long STEP_BYTES = 8 << 20;

    /** Files are finished early while they and the known columns hold more than this. */
    private static final long HELD_BYTES_MAX = 32 << 20;

    /** The same for rows on the local disk, which also bounds the time for finishing their files. */
    private static final long SPOOLED_BYTES_MAX = 1 << 30;

    /** The memory for files that are written as their rows arrive. */
    private static final long STREAMING_BYTES_MAX = 64 << 20;

    /** The charge for such a file's descriptor, buffer and gzip compressor. */
    private static final long STREAM_BYTES = 512 << 10;

    private final long streamBytes;
    private int streams;
    private long heldBytes;

    /** The growth since the buffers were last released, and its amount at the last look at the share. */
    private long takenBytes;

    private long reportedBytes;

    /** @param writerBytes the further memory of an open file in its format and store */
    MemoryLimit(long writerBytes) {
        streamBytes = STREAM_BYTES + writerBytes;
    }

    /** A task may always stream one file. Finishing a spooled file takes the same memory. */
    boolean mayStream() {
        long allowedBytes = Math.min(STREAMING_BYTES_MAX, STREAMS_OF_ALL_TASKS.allowance(this, streams * streamBytes));
        return streams == 0 || (streams + 1) * streamBytes <= allowedBytes;
    }

    void onStreamOpened() {
        streams++;
    }

    void onStreamsClosed(int count) {
        streams -= count;
        STREAMS_OF_ALL_TASKS.allowance(this, streams * streamBytes);
    }

    void onTaken(long bytes) {
        takenBytes += bytes;
    }

    /** Releases memory if that is due. Can be repeated after a failure. */
    void enforce(Collection<PartitionOutput> partitions) throws IOException {
        if (takenBytes - reportedBytes < UNSHARED_BYTES) {
            return;
        }
        if (takenBytes < STEP_BYTES && !ROWS_OF_ALL_TASKS.mustShrink(this, heldBytes + takenBytes)) {
            reportedBytes = takenBytes;
            return;
        }
        heldBytes = 0;
        for (PartitionOutput files : partitions) {
            files.releaseBuffers();
            heldBytes += files.heldBytes();
        }
        while (heldBytes > HELD_BYTES_MAX
                || (ROWS_OF_ALL_TASKS.mustShrink(this, heldBytes) && heldBytes > UNSHARED_BYTES)) {
            PartitionOutput largest = Collections.max(partitions, Comparator.comparingLong(PartitionOutput::heldBytes));
            heldBytes -= largest.heldBytes();
            largest.releaseAll();
        }
        while (partitions.stream().mapToLong(PartitionOutput::spooledBytes).sum() > SPOOLED_BYTES_MAX) {
            Collections.max(partitions, Comparator.comparingLong(PartitionOutput::spooledBytes))
                    .finishOpen();
        }
        takenBytes = 0;
        reportedBytes = 0;
    }

    /** Leaves the task's share to the others. Its files must be closed. */
    void close() {
        ROWS_OF_ALL_TASKS.release(this);
    }
}
