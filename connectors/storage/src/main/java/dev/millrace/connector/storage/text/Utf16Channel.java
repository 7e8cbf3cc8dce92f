package dev.millrace.connector.storage.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Converts a channel from UTF-16 to UTF-8, so that rows are found in bytes as for other charsets. Positions in UTF-16 can
 * be computed from the UTF-8: half of a surrogate pair becomes three bytes that no decoder accepts. One thread.
 */
public final class Utf16Channel implements ReadableByteChannel {

    private static final int UNITS_MAX = 32 * 1024;
    private static final int UTF8_BYTES_PER_UNIT_MAX = 3;

    private final ReadableByteChannel source;
    private final ByteBuffer utf16;
    private final ByteBuffer utf8 =
            ByteBuffer.allocate(UTF8_BYTES_PER_UNIT_MAX * UNITS_MAX).limit(0);

    /**
     * Creates the channel.
     *
     * @param charset UTF-16LE, or any other for big-endian
     */
    public Utf16Channel(ReadableByteChannel source, Charset charset) {
        ByteOrder order = charset.equals(StandardCharsets.UTF_16LE) ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN;
        this.source = source;
        this.utf16 = ByteBuffer.allocate(2 * UNITS_MAX).order(order).limit(0);
    }

    /** Returns the number of bytes in UTF-16 for the bytes from {@code from} to {@code to}. */
    public static int utf16Bytes(byte[] utf8, int from, int to) {
        int units = 0;
        for (int i = from; i < to; i++) {
            if ((utf8[i] & 0xC0) != 0x80) {
                units += (utf8[i] & 0xF8) == 0xF0 ? 2 : 1;
            }
        }
        return 2 * units;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        while (!utf8.hasRemaining()) {
            utf16.compact();
            int read = source.read(utf16);
            utf16.flip();
            if (read <= 0) {
                return -1;
            }
            utf8.clear();
            convert();
            utf8.flip();
        }
        int count = Math.min(utf8.remaining(), into.remaining());
        into.put(utf8.array(), utf8.position(), count);
        utf8.position(utf8.position() + count);
        return count;
    }

    /** Converts the complete units, and keeps an incomplete unit or surrogate pair for the next call. */
    private void convert() {
        while (utf16.remaining() >= 2) {
            char unit = utf16.getChar();
            if (!Character.isHighSurrogate(unit)) {
                put(unit);
            } else if (utf16.remaining() < 2) {
                utf16.position(utf16.position() - 2);
                return;
            } else if (Character.isLowSurrogate(utf16.getChar(utf16.position()))) {
                put(Character.toCodePoint(unit, utf16.getChar()));
            } else {
                put(unit);
            }
        }
    }

    private void put(int character) {
        if (character < 0x80) {
            utf8.put((byte) character);
        } else if (character < 0x800) {
            utf8.put((byte) (0xC0 | character >> 6)).put(continuation(character));
        } else if (character < 0x10000) {
            utf8.put((byte) (0xE0 | character >> 12))
                    .put(continuation(character >> 6))
                    .put(continuation(character));
        } else {
            utf8.put((byte) (0xF0 | character >> 18))
                    .put(continuation(character >> 12))
                    .put(continuation(character >> 6))
                    .put(continuation(character));
        }
    }

    private static byte continuation(int character) {
        return (byte) (0x80 | (character & 0x3F));
    }

    @Override
    public boolean isOpen() {
        return source.isOpen();
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
