package dev.millrace.connector.storage.sink;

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

    /** The same for rows on the local disk, which also bounds the time for finishing their files. */
    private static final long SPOOLED_BYTES_MAX = 1 << 30;

    /** The memory for files that are written as their rows arrive. */
    private static final long STREAMING_BYTES_MAX = 64 << 20;

    /** The charge for such a file's descriptor, buffer and gzip compressor. */
    private static final long STREAM_BYTES = 512 << 10;

    private long streamsLeft;
    private long takenBytes;

    /** @param writerBytes the further memory of an open file in its format and store */
    MemoryLimit(long writerBytes) {
        streamsLeft = Math.max(1, STREAMING_BYTES_MAX / (STREAM_BYTES + writerBytes));
    }

    boolean mayStream() {
        return streamsLeft > 0;
    }

    void onStreamOpened() {
        streamsLeft--;
    }

    void onStreamsClosed(int count) {
        streamsLeft += count;
    }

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
        while (partitions.stream().mapToLong(PartitionOutput::spooledBytes).sum() > SPOOLED_BYTES_MAX) {
            Collections.max(partitions, Comparator.comparingLong(PartitionOutput::spooledBytes))
                    .finishOpen();
        }
        takenBytes = 0;
    }
}
