package dev.millrace.connector.csv.source.file;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** A gzip file. Offsets count uncompressed bytes, so a place in the file is found by reading up to there. */
final class GzipBytes implements FileBytes {

    static final int MAGIC_LENGTH = 2;

    private static final int BUFFER_BYTES = 64 * 1024;

    private final FileChannel channel;
    private @Nullable InputStream current;

    GzipBytes(FileChannel channel) {
        this.channel = channel;
    }

    static boolean isGzip(byte[] head) {
        return head.length == MAGIC_LENGTH && (head[0] & 0xff) == 0x1F && (head[1] & 0xff) == 0x8B;
    }

    @Override
    public byte[] read(long offset, int lengthMax) throws IOException {
        return stream(offset).readNBytes(lengthMax);
    }

    @Override
    public ReadableByteChannel from(long offset) throws IOException {
        InputStream stream = stream(offset);
        // Unlike that of Channels, this channel returns the bytes before a damage, and fails at the next call.
        return new ReadableByteChannel() {
            @Override
            public int read(ByteBuffer into) throws IOException {
                int read = stream.read(into.array(), into.arrayOffset() + into.position(), into.remaining());
                into.position(into.position() + Math.max(0, read));
                return read;
            }

            @Override
            public boolean isOpen() {
                return channel.isOpen();
            }

            @Override
            public void close() throws IOException {
                GzipBytes.this.close();
            }
        };
    }

    @Override
    public boolean reaches(long offset) throws IOException {
        try {
            stream(offset);
            return true;
        } catch (EOFException e) {
            return false;
        }
    }

    @Override
    public long unread() throws IOException {
        return channel.size() - channel.position();
    }

    @Override
    public boolean mayGrow() {
        return false;
    }

    private InputStream stream(long offset) throws IOException {
        closeCurrent();
        channel.position(0);
        InputStream compressed = new FilterInputStream(Channels.newInputStream(channel)) {
            @Override
            public void close() {
                // The channel serves the next stream, too.
            }
        };
        InputStream stream = new GZIPInputStream(compressed, BUFFER_BYTES);
        current = stream;
        stream.skipNBytes(offset);
        return stream;
    }

    private void closeCurrent() throws IOException {
        if (current != null) {
            current.close();
            current = null;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            closeCurrent();
        } finally {
            channel.close();
        }
    }
}
