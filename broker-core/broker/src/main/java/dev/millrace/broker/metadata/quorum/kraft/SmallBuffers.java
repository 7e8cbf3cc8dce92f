package dev.millrace.broker.metadata.quorum.kraft;

import java.nio.ByteBuffer;
import org.apache.kafka.common.memory.MemoryPool;

/** Hands out small buffers, which the batch builders enlarge when necessary. Kafka's own pool keeps 8 MiB for each batch. */
final class SmallBuffers implements MemoryPool {
    private static final int INITIAL_BYTES = 4 << 10;

    @Override
    public ByteBuffer tryAllocate(int bytesMax) {
        return ByteBuffer.allocate(Math.min(bytesMax, INITIAL_BYTES));
    }

    @Override
    public void release(ByteBuffer buffer) {
        // The garbage collector frees it.
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long availableMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfMemory() {
        return false;
    }
}
