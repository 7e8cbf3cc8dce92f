package dev.millrace.broker.network.memory;

import dev.millrace.broker.log.segment.LogSlice;
import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Transfers a slice of the log to a socket. Releases the slice when it was written or can't be written. */
public final class LogSliceRegion extends AbstractReferenceCounted implements FileRegion {

    private final LogSlice slice;
    private long transferred;

    public LogSliceRegion(LogSlice slice) {
        this.slice = slice;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    @Deprecated
    public long transfered() {
        return transferred;
    }

    @Override
    public long transferred() {
        return transferred;
    }

    @Override
    public long count() {
        return slice.sizeInBytes();
    }

    @Override
    public long transferTo(WritableByteChannel target, long position) throws IOException {
        long written = slice.transferTo(target, position);
        if (written > 0) {
            transferred += written;
        }
        return written;
    }

    /** Copies the next bytes, for a connection that must encrypt them. Returns whether all are copied. */
    public boolean copyTo(ByteBuffer target) throws IOException {
        transferred += Math.max(0, slice.read(target, (int) transferred));
        if (transferred < count() && target.hasRemaining()) {
            throw new EOFException("A segment file ends within the records of a response");
        }
        return transferred == count();
    }

    @Override
    protected void deallocate() {
        slice.close();
    }

    @Override
    public FileRegion retain() {
        super.retain();
        return this;
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }
}
