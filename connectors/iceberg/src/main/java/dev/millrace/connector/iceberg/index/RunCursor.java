package dev.millrace.connector.iceberg.index;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.apache.kafka.common.utils.Utils;
import org.roaringbitmap.RoaringBitmap;

/** Reads one run of a {@link KeyFile} forward, with one block in memory. Cursors are ordered by their hash's prefix, and then by their change. */
final class RunCursor implements Comparable<RunCursor> {

    /** The deleted positions of the data file. */
    final RoaringBitmap deleted;

    // Of the present entry.
    long prefix;
    long low;
    long change;
    int position;

    private final KeyFile file;
    private final FileChannel channel;
    private final long start;
    private final long end;
    private final ByteBuffer block = ByteBuffer.allocate(KeyFile.BLOCK_BYTES);
    private long blockNumber = -1;
    private long entry;

    RunCursor(KeyFile file, FileChannel channel, long start, RoaringBitmap deleted) throws IOException {
        this.file = file;
        this.channel = channel;
        this.start = start;
        this.end = Math.min(file.entries(), start + KeyFile.RUN_ENTRIES);
        this.deleted = deleted;
        moveTo(start);
    }

    /** Returns false at the end. */
    boolean next() throws IOException {
        return moveTo(entry + 1);
    }

    /** Moves to the first entry with at least this prefix, which is above the present one. The steps double, so a near entry costs little. */
    boolean seek(long wanted) throws IOException {
        long below = entry;
        long step = 1;
        while (moveTo(below + step) && prefix < wanted) {
            below += step;
            step *= 2;
        }
        for (step /= 2; step > 0; step /= 2) {
            if (moveTo(below + step) && prefix < wanted) {
                below += step;
            }
        }
        return moveTo(below + 1);
    }

    private boolean moveTo(long index) throws IOException {
        if (index >= end) {
            return false;
        }
        if (blockNumber != index / KeyFile.BLOCK_ENTRIES) {
            blockNumber = index / KeyFile.BLOCK_ENTRIES;
            Utils.readFully(channel, block.clear(), blockNumber * KeyFile.BLOCK_BYTES);
            if (block.hasRemaining() || block.getInt(KeyFile.BLOCK_BYTES - Integer.BYTES) != KeyFile.checksum(block)) {
                throw file.lose();
            }
        }
        long place = block.position((int) (index % KeyFile.BLOCK_ENTRIES) * KeyEntry.BYTES)
                .getLong();
        entry = index;
        prefix = place >>> KeyFile.RUN_BITS;
        position = (int) (start + (place & (KeyFile.RUN_ENTRIES - 1)));
        low = block.getLong();
        change = block.getLong();
        return true;
    }

    @Override
    public int compareTo(RunCursor other) {
        return prefix == other.prefix ? Long.compare(change, other.change) : Long.compare(prefix, other.prefix);
    }
}
