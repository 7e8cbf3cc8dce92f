package dev.millrace.connector.storage.source.file;

import com.github.luben.zstd.ZstdIOException;
import dev.millrace.connector.storage.Compression;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Uncompresses a channel, and leaves it open. A damaged file causes a {@link ZipException} or an {@code EOFException}. */
final class UncompressedStream extends InputStream {

    private final InputStream uncompressed;

    /** The JDK takes a failed read between two members of a gzip file for the file's end. */
    private @Nullable IOException readFailure;

    UncompressedStream(SeekableByteChannel channel, Compression compression) throws IOException {
        uncompressed =
                compression.decompress(new BufferedInputStream(new FilterInputStream(Channels.newInputStream(channel)) {
                    @Override
                    public int read(byte[] into, int offset, int length) throws IOException {
                        try {
                            return super.read(into, offset, length);
                        } catch (IOException e) {
                            readFailure = e;
                            throw e;
                        }
                    }

                    @Override
                    public void close() {
                        // The channel serves the next stream, too.
                    }
                }));
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int count;
        try {
            count = uncompressed.read(into, offset, length);
        } catch (ZstdIOException e) {
            throw new ZipException(e.getMessage());
        }
        if (readFailure != null) {
            throw readFailure;
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        uncompressed.close();
    }
}
