package dev.millrace.connector.files.source.json.frame;

import dev.millrace.connector.storage.text.CharsetBytes;
import dev.millrace.connector.storage.text.Utf16Channel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.Charset;
import java.util.Arrays;

/** The unread bytes of a text as UTF-8, with their position in the file. Holds as many as its user looks ahead. */
final class TextWindow {

    static final int END = -1;

    private static final int BUFFER_BYTES = 64 << 10;

    private final ReadableByteChannel channel;
    private final boolean isUtf16;
    private byte[] bytes = new byte[BUFFER_BYTES];
    private int start;
    private int limit;
    private long offset;
    private long lines;
    private int indent;
    private boolean isInIndent = true;
    private boolean isAfterReturn;
    private boolean hasEnded;
    private long version;

    TextWindow(ReadableByteChannel channel, Charset charset, long offset, long lines) {
        this.isUtf16 = CharsetBytes.isUtf16(charset);
        this.channel = isUtf16 ? new Utf16Channel(channel, charset) : channel;
        this.offset = offset;
        this.lines = lines;
    }

    static boolean isLineEnd(int c) {
        return c == '\n' || c == '\r';
    }

    static boolean isBlank(int c) {
        return c == ' ' || c == '\t';
    }

    static boolean isSpace(int c) {
        return isBlank(c) || isLineEnd(c);
    }

    /** Returns an unread byte, or {@link #END}. May move the bytes in {@link #array}. The end stays, even if the file grows. */
    int peek(int index) throws IOException {
        while (start + index >= limit) {
            if (hasEnded) {
                return END;
            }
            fill();
        }
        return bytes[start + index] & 0xff;
    }

    private void fill() throws IOException {
        version++;
        if (limit == bytes.length) {
            byte[] target = start < bytes.length / 2 ? new byte[2 * bytes.length] : bytes;
            System.arraycopy(bytes, start, target, 0, limit - start);
            bytes = target;
            limit -= start;
            start = 0;
        }
        int count = channel.read(ByteBuffer.wrap(bytes, limit, Math.min(bytes.length - limit, BUFFER_BYTES)));
        hasEnded = count < 0;
        limit += Math.max(0, count);
    }

    /** Consumes bytes that were looked at. They stay in the array until the next look. */
    void skip(int count) {
        for (int i = start; i < start + count; i++) {
            byte c = bytes[i];
            if (isLineEnd(c)) {
                lines += c == '\n' && isAfterReturn ? 0 : 1;
                indent = 0;
                isInIndent = true;
            } else {
                isInIndent &= isBlank(c);
                indent += isInIndent ? 1 : 0;
            }
            isAfterReturn = c == '\r';
        }
        advance(count);
    }

    /** Consumes a separator of records, and leaves blanks in its place for a parser that reads on in these bytes. */
    void erase(int count) {
        skipInLine(count);
        Arrays.fill(bytes, start - count, start, (byte) ' ');
    }

    /** Consumes text without a line end. */
    void skipInLine(int count) {
        isInIndent = false;
        isAfterReturn = false;
        advance(count);
    }

    private void advance(int count) {
        offset += isUtf16 ? Utf16Channel.utf16Bytes(bytes, start, start + count) : count;
        start += count;
    }

    byte[] array() {
        return bytes;
    }

    /** Returns a number that changes when the array gets more bytes, or they move. */
    long version() {
        return version;
    }

    int start() {
        return start;
    }

    int available() {
        return limit - start;
    }

    long offset() {
        return offset;
    }

    /** Returns the number of line ends so far. */
    long lines() {
        return lines;
    }

    /** Returns the number of blanks at the beginning of the current line. */
    int indent() {
        return indent;
    }
}
