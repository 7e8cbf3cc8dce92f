package dev.millrace.connect.mirror;

import java.nio.LongBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;

public final class Blocks implements KeptScratch {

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
        if (!blocks.containsKey(position)) {
            throw new ConnectException("the file is incomplete");
        }
        return blocks.get(position);
    }

    @Override
    public LongBuffer map(int count) {
        return LongBuffer.allocate(count);
    }

    @Override
    public void reopen(long length) {
        blocks.keySet().removeIf(position -> position >= length);
        end = length;
    }

    @Override
    public void delete() {
        reopen(0);
    }

    @Override
    public void close() {
        blocks.clear();
    }
}
