package dev.millrace.connector.csv.source.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.util.Arrays;

/** A file that is not compressed. */
record PlainBytes(FileChannel channel) implements FileBytes {

    @Override
    public byte[] read(long offset, int lengthMax) throws IOException {
        ByteBuffer into = ByteBuffer.allocate(lengthMax);
        while (into.hasRemaining() && channel.read(into, offset + into.position()) > 0) {
            // Until the end of the file or of the buffer.
        }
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
    public boolean mayGrow() {
        return true;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
