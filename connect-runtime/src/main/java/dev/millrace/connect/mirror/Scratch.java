package dev.millrace.connect.mirror;

import java.nio.LongBuffer;

/** A temporary file of blocks. A failure is an unchecked exception that names the remedy. One thread. */
public interface Scratch extends AutoCloseable {

    /** Returns the block's position. The next block follows at {@link #after}. */
    long append(byte[] block);

    byte[] read(long position);

    /** Returns new zeros in the file, which the system keeps in memory while it has room. */
    LongBuffer map(int count);

    static long after(long position, byte[] block) {
        return position + Integer.BYTES + block.length;
    }

    /** Frees all blocks. The file can be used again. */
    @Override
    void close();
}
