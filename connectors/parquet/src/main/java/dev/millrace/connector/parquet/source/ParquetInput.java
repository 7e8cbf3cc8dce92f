package dev.millrace.connector.parquet.source;

import dev.millrace.connector.parquet.type.Codecs;
import dev.millrace.connector.storage.source.file.FileBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.io.DelegatingSeekableInputStream;
import org.apache.parquet.io.InputFile;
import org.apache.parquet.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;

/** Presents an open file to Parquet's reader, and leaves it open. Takes the checksum of the bytes that are read. */
final class ParquetInput extends InputStream implements InputFile {

    private static final int ALLOCATION_BYTES = 1 << 20;

    private final FileBytes bytes;
    private final long length;
    private final CRC32C crc = new CRC32C();
    private long position;
    /** Parquet's own failures are of the same class. */
    private @Nullable IOException readFailure;

    ParquetInput(FileBytes bytes, long length) {
        this.bytes = bytes;
        this.length = length;
    }

    /** @param beforeAllocation takes the size of each page before it is uncompressed, and may refuse it */
    ParquetFileReader open(IntConsumer beforeAllocation) throws IOException {
        return ParquetFileReader.open(
                this,
                ParquetReadOptions.builder(new PlainParquetConfiguration())
                        .withCodecFactory(new Codecs(beforeAllocation))
                        .withMaxAllocationInBytes(ALLOCATION_BYTES)
                        .usePageChecksumVerification()
                        .build());
    }

    /** Returns the checksum of the bytes since the last call. */
    long takeCrc() {
        long value = crc.getValue();
        crc.reset();
        return value;
    }

    /** Throws the store's failure, if there was one. */
    void rethrowReadFailure() throws IOException {
        if (readFailure != null) {
            throw readFailure;
        }
    }

    @Override
    public long getLength() {
        return length;
    }

    @Override
    public SeekableInputStream newStream() {
        return new DelegatingSeekableInputStream(this) {
            @Override
            public long getPos() {
                return position;
            }

            @Override
            public void seek(long newPosition) {
                position = newPosition;
            }
        };
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int lengthMax) throws IOException {
        try {
            int count = bytes.from(position).read(ByteBuffer.wrap(into, offset, lengthMax));
            crc.update(into, offset, Math.max(0, count));
            position += Math.max(0, count);
            return count;
        } catch (IOException e) {
            readFailure = e;
            throw e;
        }
    }

    /** Parquet's messages have it. */
    @Override
    public String toString() {
        return "the file";
    }
}
