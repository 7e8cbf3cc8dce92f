package dev.millrace.connector.storage;

import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The compression of a whole file. */
public enum Compression {
    NONE(""),
    GZIP(".gz"),
    ZSTD(".zst");

    public static final int MAGIC_LENGTH = 4;

    private static final int ZSTD_MAGIC = 0xFD2FB528;
    /** Parallel compressors begin with a frame that readers skip. Its lowest four bits are free. */
    private static final int ZSTD_SKIPPABLE_MAGIC = 0x184D2A50;

    private static final int ZSTD_WRITER_BYTES = 4 << 20;
    private static final int READ_BUFFER_BYTES = 64 * 1024;
    private static final int WRITE_BUFFER_BYTES = 8 * 1024;

    private final String extension;

    Compression(String extension) {
        this.extension = extension;
    }

    /** Recognises a file by its first bytes. */
    public static Compression of(byte[] head) {
        int magic = ByteBuffer.wrap(Arrays.copyOf(head, MAGIC_LENGTH))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt();
        if ((magic & 0xffff) == GZIPInputStream.GZIP_MAGIC) {
            return GZIP;
        }
        return magic == ZSTD_MAGIC || (magic & ~0xf) == ZSTD_SKIPPABLE_MAGIC ? ZSTD : NONE;
    }

    /** Recognises a file by its name. */
    public static Compression ofName(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(GZIP.extension) ? GZIP : lower.endsWith(ZSTD.extension) ? ZSTD : NONE;
    }

    /** Returns a file's name with the extension of this compression. */
    public String fileName(String name) {
        return name.endsWith(extension) ? name : name + extension;
    }

    /** Returns the memory of a compressor, as far as it is beyond that of any open file. */
    public long writerBytes() {
        return this == ZSTD ? ZSTD_WRITER_BYTES : 0;
    }

    public InputStream decompress(InputStream in) throws IOException {
        return switch (this) {
            case NONE -> in;
            case GZIP -> new GZIPInputStream(in, READ_BUFFER_BYTES);
            case ZSTD -> new ZstdInputStream(in);
        };
    }

    public OutputStream compress(OutputStream out) throws IOException {
        return switch (this) {
            case NONE -> out;
            case GZIP -> new BufferedOutputStream(new GZIPOutputStream(out, WRITE_BUFFER_BYTES), WRITE_BUFFER_BYTES);
            case ZSTD -> new BufferedOutputStream(new ZstdOutputStream(out).setChecksum(true), WRITE_BUFFER_BYTES);
        };
    }
}
