package dev.millrace.connect.mirror;

import java.nio.LongBuffer;
import java.util.HashMap;
import java.util.Map;

public final class Blocks implements Scratch {

    private final Map<Long, byte[]> blocks = new HashMap<>();
    private long end;

    @Override
    public long append(byte[] block) {
        long position = end;
        blocks.put(position, block);
        end = Scratch.after(position, block);
        return position;
    }

    @Override
    public byte[] read(long position) {
        return blocks.get(position);
    }

    @Override
    public LongBuffer map(int count) {
        return LongBuffer.allocate(count);
    }

    @Override
    public void close() {
        blocks.clear();
    }
}
