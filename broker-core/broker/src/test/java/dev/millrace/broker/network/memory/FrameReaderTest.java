package dev.millrace.broker.network.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameReaderTest {

    private static final int FRAME_BYTES_MAX = 10_000;

    private final FrameReader frames = new FrameReader(FRAME_BYTES_MAX, UnpooledByteBufAllocator.DEFAULT);

    @Property(seed = "1", tries = 400)
    @Tag("long")
    void finds_all_frames_for_any_split_of_the_stream(
            @ForAll @Size(max = 8) List<@IntRange(max = 300) Integer> sizes,
            @ForAll @Size(max = 30) List<@IntRange(min = 1, max = 200) Integer> chunks,
            @ForAll boolean inPlace,
            @ForAll @IntRange(max = 2_000) int memoryFree) {
        FrameReader reader = new FrameReader(FRAME_BYTES_MAX, UnpooledByteBufAllocator.DEFAULT);
        ByteBuf stream = Unpooled.buffer();
        List<byte[]> expected = new ArrayList<>();
        for (int size : sizes) {
            byte[] body = new byte[size];
            for (int i = 0; i < size; i++) {
                body[i] = (byte) (size + i);
            }
            stream.writeInt(size).writeBytes(body);
            expected.add(body);
        }

        List<byte[]> found = new ArrayList<>();
        reader.setMemoryFree(memoryFree);
        for (int chunk : chunks) {
            receive(stream, Math.min(chunk, stream.readableBytes()), inPlace, reader);
            drain(reader, found);
        }
        while (stream.isReadable()) {
            receive(stream, stream.readableBytes(), inPlace, reader);
            drain(reader, found);
        }

        assertThat(found).containsExactlyElementsOf(expected);
        stream.release();
    }

    /** Simulates a read from a socket: fills the rest of a partial frame if there is one. */
    private static void receive(ByteBuf stream, int bytes, boolean inPlace, FrameReader reader) {
        ByteBuf buffer = inPlace ? reader.nextReadBuffer(bytes % 2 == 0) : null;
        if (buffer == null) {
            reader.add(Unpooled.copiedBuffer(stream.readSlice(bytes)));
        } else {
            reader.add(buffer.writeBytes(stream, Math.min(bytes, buffer.writableBytes())));
        }
    }

    private static void drain(FrameReader reader, List<byte[]> found) {
        for (ByteBuf frame = reader.next(); frame != null; frame = reader.next()) {
            found.add(ByteBufUtil.getBytes(frame));
            frame.release();
        }
    }

    @Test
    void does_not_copy_a_frame_that_arrives_in_one_piece() {
        ByteBuf received = Unpooled.buffer().writeInt(3).writeBytes(new byte[] {1, 2, 3});
        frames.add(received);
        ByteBuf frame = frames.next();
        received.setByte(4, 9);
        assertThat(frame.getByte(0)).isEqualTo((byte) 9);
        frame.release();
        assertThat(received.refCnt()).isZero();
    }

    @Test
    void reads_the_rest_of_a_partial_frame_into_its_buffer() {
        frames.add(Unpooled.buffer().writeInt(4).writeByte(1));
        assertThat(frames.next()).isNull();
        ByteBuf buffer = frames.nextReadBuffer(true).writeByte(2);
        frames.add(buffer);
        assertThat(frames.next()).isNull();
        buffer = frames.nextReadBuffer(true);
        assertThat(buffer.writableBytes()).as("no byte of the next frame").isEqualTo(2);
        ByteBuf sameMemory = buffer.writeByte(3).writeByte(4).duplicate();
        frames.add(buffer);
        ByteBuf frame = frames.next();
        sameMemory.setByte(0, 9);
        assertThat(ByteBufUtil.getBytes(frame)).containsExactly(1, 2, 9, 4);
        frame.release();
        assertThat(frame.refCnt()).isZero();
    }

    @Test
    void accepts_a_read_buffer_that_stayed_empty() {
        frames.add(Unpooled.buffer().writeInt(4).writeByte(1));
        assertThat(frames.next()).isNull();
        ByteBuf buffer = frames.nextReadBuffer(true);
        buffer.release();
        frames.add(Unpooled.buffer().writeByte(2).writeByte(3).writeByte(4));
        ByteBuf frame = frames.next();
        assertThat(ByteBufUtil.getBytes(frame)).containsExactly(1, 2, 3, 4);
        frame.release();
        assertThat(frame.refCnt()).isZero();
    }

    @Test
    void allocates_the_size_of_the_previous_frame() {
        frames.add(Unpooled.buffer().writeInt(9_000).writeBytes(new byte[9_000]));
        frames.next().release();
        frames.add(Unpooled.buffer().writeInt(9_000).writeByte(1));
        assertThat(frames.next()).isNull();
        assertThat(frames.bytesHeld()).isEqualTo(9_000);
        frames.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {FRAME_BYTES_MAX + 1, Integer.MAX_VALUE, -1, 0x47455420})
    void rejects_an_invalid_size_before_the_frame_arrives(int size) {
        frames.add(Unpooled.buffer().writeInt(size));
        assertThatThrownBy(frames::next)
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining(String.valueOf(size))
                .hasMessageContaining("socket.request.max.bytes");
    }

    @Test
    void releases_partial_frames_on_close() {
        ByteBuf first = Unpooled.buffer().writeInt(100).writeBytes(new byte[50]);
        ByteBuf second = Unpooled.buffer().writeBytes(new byte[60]);
        frames.add(first);
        assertThat(frames.next()).isNull();
        frames.add(second);
        frames.close();
        assertThat(first.refCnt()).isZero();
        assertThat(second.refCnt()).isZero();
    }

    @Test
    void allocates_in_proportion_to_the_received_bytes() {
        FrameReader reader = new FrameReader(Integer.MAX_VALUE, UnpooledByteBufAllocator.DEFAULT);
        reader.add(Unpooled.buffer().writeInt(Integer.MAX_VALUE));
        assertThat(reader.next()).isNull();
        assertThat(reader.bytesHeld()).isLessThan(10_000);
        reader.add(Unpooled.buffer().writeBytes(new byte[100_000]));
        assertThat(reader.next()).isNull();
        assertThat(reader.bytesHeld()).isBetween(100_000L, 400_000L);
        assertThat(reader.hasPartialFrame()).isTrue();
        reader.close();
        assertThat(reader.bytesHeld()).isZero();
    }

    @Test
    void allocates_only_the_received_bytes_when_no_memory_is_free() {
        FrameReader reader = new FrameReader(Integer.MAX_VALUE, UnpooledByteBufAllocator.DEFAULT);
        reader.setMemoryFree(-1);
        reader.add(Unpooled.buffer().writeInt(1_000_000).writeBytes(new byte[100_000]));
        assertThat(reader.next()).isNull();
        assertThat(reader.bytesHeld()).isEqualTo(100_000);
        reader.close();
    }

    @Test
    void has_no_partial_frame_after_the_last_one_was_taken() {
        frames.add(Unpooled.buffer().writeInt(1).writeByte(7));
        assertThat(frames.hasPartialFrame()).isTrue();
        frames.next().release();
        assertThat(frames.hasPartialFrame()).isFalse();
        assertThat(frames.bytesHeld()).isZero();
    }
}
