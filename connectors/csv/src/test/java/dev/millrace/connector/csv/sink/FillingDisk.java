package dev.millrace.connector.csv.sink;

import dev.millrace.connector.storage.store.local.FileOpener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** A disk with little room: a write stores what fits, and fails when nothing does. */
final class FillingDisk implements FileOpener {

    long roomBytes = Long.MAX_VALUE;
    boolean losesWrites;

    @Override
    public FileChannel open(Path path) throws IOException {
        return new LimitedFile(FileOpener.DISK.open(path));
    }

    private final class LimitedFile extends FileChannel {

        private final FileChannel file;

        LimitedFile(FileChannel file) {
            this.file = file;
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            if (roomBytes == 0) {
                throw new IOException("No space left on device");
            }
            int length = (int) Math.min(from.remaining(), roomBytes);
            ByteBuffer fitting = from.duplicate().limit(from.position() + length);
            int written = file.write(fitting);
            from.position(from.position() + written);
            roomBytes -= written;
            return written;
        }

        @Override
        public void force(boolean metadata) throws IOException {
            if (losesWrites) {
                losesWrites = false; // The system reports it once.
                throw new IOException("Input/output error");
            }
            file.force(metadata);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }

        @Override
        public long position() throws IOException {
            return file.position();
        }

        @Override
        public FileChannel position(long position) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public FileChannel truncate(long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int read(ByteBuffer into) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int read(ByteBuffer into, long position) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long read(ByteBuffer[] into, int offset, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int write(ByteBuffer from, long position) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long write(ByteBuffer[] from, int offset, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long transferFrom(ReadableByteChannel source, long position, long count) {
            throw new UnsupportedOperationException();
        }

        @Override
        public MappedByteBuffer map(MapMode mode, long position, long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock lock(long position, long size, boolean shared) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) {
            throw new UnsupportedOperationException();
        }
    }
}
