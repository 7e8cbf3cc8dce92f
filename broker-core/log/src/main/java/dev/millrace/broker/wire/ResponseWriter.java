package dev.millrace.broker.wire;

import dev.millrace.broker.log.segment.LogSlice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;

/**
 * Builds a response frame. Fields and small log slices go to a single buffer, which is allocated once in its final
 * size. Larger slices and other record sets become separate pieces between slices of that buffer.
 */
final class ResponseWriter implements Writable {

    private final ByteBuf fields;
    private final SliceCopyBudget copied;
    private final List<ResponseFrame.Piece> pieces = new ArrayList<>(1);
    private int cutAt;
    private int sizeInBytes;
    private int bytesInMemory;

    /** @param bytesMax the size of all fields and copied slices */
    ResponseWriter(int bytesMax, SliceCopyBudget copied, ByteBufAllocator allocator) {
        this.fields = allocator.directBuffer(bytesMax, bytesMax);
        this.copied = copied;
    }

    @Override
    public void writeByte(byte value) {
        fields.writeByte(value);
    }

    @Override
    public void writeShort(short value) {
        fields.writeShort(value);
    }

    @Override
    public void writeInt(int value) {
        fields.writeInt(value);
    }

    @Override
    public void writeLong(long value) {
        fields.writeLong(value);
    }

    @Override
    public void writeDouble(double value) {
        fields.writeDouble(value);
    }

    @Override
    public void writeByteArray(byte[] value) {
        fields.writeBytes(value);
    }

    @Override
    public void writeUnsignedVarint(int value) {
        int rest = value;
        while ((rest & ~0x7F) != 0) {
            fields.writeByte((rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        fields.writeByte(rest);
    }

    @Override
    public void writeVarint(int value) {
        writeUnsignedVarint((value << 1) ^ (value >> 31));
    }

    @Override
    public void writeVarlong(long value) {
        long rest = (value << 1) ^ (value >> 63);
        while ((rest & ~0x7FL) != 0) {
            fields.writeByte((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        fields.writeByte((int) rest);
    }

    @Override
    public void writeByteBuffer(ByteBuffer value) {
        add(Unpooled.wrappedBuffer(value));
    }

    @Override
    public void writeRecords(BaseRecords records) {
        if (records instanceof LogSlice slice) {
            add(slice);
        } else if (records instanceof MemoryRecords inMemory) {
            add(Unpooled.wrappedBuffer(inMemory.buffer()));
        } else if (records instanceof UnalignedMemoryRecords ofSnapshot) {
            add(Unpooled.wrappedBuffer(ofSnapshot.buffer()));
        } else {
            throw new IllegalArgumentException("records of an unsupported type: " + records.getClass());
        }
    }

    private void add(LogSlice slice) {
        if (slice.sizeInBytes() == 0 || (copied.take(slice) && copy(slice))) {
            slice.close();
            return;
        }
        cutFields();
        pieces.add(new ResponseFrame.Slice(slice));
        sizeInBytes += slice.sizeInBytes();
    }

    /**
     * Returns false if the file cannot be read. The network layer then gets the same error when it sends the slice, and
     * handles it.
     */
    private boolean copy(LogSlice slice) {
        int at = fields.writerIndex();
        int size = slice.sizeInBytes();
        try {
            if (slice.read(fields.internalNioBuffer(at, size)) < size) {
                return false;
            }
        } catch (IOException e) {
            return false;
        }
        fields.writerIndex(at + size);
        return true;
    }

    private void add(ByteBuf bytes) {
        cutFields();
        addBytes(bytes);
    }

    private void cutFields() {
        if (fields.writerIndex() > cutAt) {
            addBytes(fields.retainedSlice(cutAt, fields.writerIndex() - cutAt));
            cutAt = fields.writerIndex();
        }
    }

    private void addBytes(ByteBuf bytes) {
        pieces.add(new ResponseFrame.Bytes(bytes));
        sizeInBytes += bytes.readableBytes();
        bytesInMemory += bytes.readableBytes();
    }

    /** Returns the finished frame. The writer cannot be used afterwards. */
    ResponseFrame frame() {
        cutFields();
        fields.release();
        return new ResponseFrame(List.copyOf(pieces), sizeInBytes, bytesInMemory);
    }

    /** Releases all pieces. The writer cannot be used afterwards. */
    void release() {
        pieces.forEach(ResponseFrame.Piece::release);
        fields.release();
    }
}
