package dev.millrace.connector.storage.source.file;

import dev.millrace.connector.storage.Compression;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SeekableByteChannel;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A compressed file. Offsets count uncompressed bytes, so a place in the file is found by reading up to there. */
final class CompressedBytes implements FileBytes {

    private final SeekableByteChannel channel;
    private final Compression compression;
    private @Nullable InputStream current;

    CompressedBytes(SeekableByteChannel channel, Compression compression) {
        this.compression = compression;
        this.channel = channel;
    }

    @Override
    public OptionalLong size() {
        return OptionalLong.empty();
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
                CompressedBytes.this.close();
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
        InputStream stream = new UncompressedStream(channel.position(0), compression);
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
