package dev.millrace.connector.storage.source.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;
import java.util.OptionalLong;

/** A file that is not compressed. */
record PlainBytes(SeekableByteChannel channel, boolean mayGrow) implements FileBytes {

    @Override
    public byte[] read(long offset, int lengthMax) throws IOException {
        ByteBuffer into = ByteBuffer.allocate(lengthMax);
        long position = channel.position();
        channel.position(offset);
        while (into.hasRemaining() && channel.read(into) > 0) {
            // Until the end of the file or of the buffer.
        }
        channel.position(position);
        return Arrays.copyOf(into.array(), into.position());
    }

    @Override
    public ReadableByteChannel from(long offset) throws IOException {
        return channel.position(offset);
    }

    @Override
    public boolean reaches(long offset) throws IOException {
        return channel.size() >= offset;
    }

    @Override
    public long unread() throws IOException {
        return channel.size() - channel.position();
    }

    @Override
    public OptionalLong size() throws IOException {
        return OptionalLong.of(channel.size());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
