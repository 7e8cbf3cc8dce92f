package dev.millrace.connector.iceberg.catalog;

import dev.millrace.connector.storage.store.Location;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.io.SeekableInputStream;

/** A file of metadata. Those are small, so it is written in one piece when its stream is closed. */
record StoreFile(String location, Location file) implements InputFile, OutputFile {

    @Override
    public long getLength() {
        try {
            return file.look().bytes();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public boolean exists() {
        try {
            return file.isFile();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public SeekableInputStream newStream() {
        try {
            return new Input(file.open());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Iceberg retries the reading of a table for a minute and a half, except after this exception. The sink has its own retries, which users see. */
    private NotFoundException failure(IOException cause) {
        return new NotFoundException(cause, "%s can't be read", location);
    }

    /** Each name has a UUID, so no request checks whether it is taken. */
    @Override
    public PositionOutputStream create() {
        return new Output(file);
    }

    @Override
    public PositionOutputStream createOrOverwrite() {
        return create();
    }

    @Override
    public InputFile toInputFile() {
        return this;
    }

    private static final class Input extends SeekableInputStream {
        private final SeekableByteChannel channel;

        Input(SeekableByteChannel channel) {
            this.channel = channel;
        }

        @Override
        public long getPos() throws IOException {
            return channel.position();
        }

        @Override
        public void seek(long position) throws IOException {
            channel.position(position);
        }

        @Override
        public int read() throws IOException {
            byte[] one = readNBytes(1);
            return one.length == 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            return length == 0 ? 0 : channel.read(ByteBuffer.wrap(into, offset, length));
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    private static final class Output extends PositionOutputStream {
        private final Location file;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private boolean isWritten;

        Output(Location file) {
            this.file = file;
        }

        @Override
        public long getPos() {
            return bytes.size();
        }

        @Override
        public void write(int b) {
            bytes.write(b);
        }

        @Override
        public void write(byte[] from, int offset, int length) {
            bytes.write(from, offset, length);
        }

        @Override
        public void close() throws IOException {
            if (!isWritten) {
                file.write(new ByteArrayInputStream(bytes.toByteArray()));
                isWritten = true;
            }
        }
    }
}
