package dev.millrace.connector.parquet.type;

import com.github.luben.zstd.Zstd;
import dev.millrace.connector.storage.Compression;
import io.airlift.compress.lz4.Lz4Decompressor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.IntConsumer;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.xerial.snappy.Snappy;

/** Compresses and uncompresses pages. Parquet's own factory does that through Hadoop. */
public final class Codecs implements CompressionCodecFactory {

    public static final Set<CompressionCodecName> READABLE = Set.of(
            CompressionCodecName.UNCOMPRESSED,
            CompressionCodecName.SNAPPY,
            CompressionCodecName.GZIP,
            CompressionCodecName.ZSTD,
            CompressionCodecName.LZ4_RAW);

    private final IntConsumer beforeAllocation;

    /** @param beforeAllocation takes the size of each page before it is uncompressed, and may refuse it */
    public Codecs(IntConsumer beforeAllocation) {
        this.beforeAllocation = beforeAllocation;
    }

    @Override
    public BytesInputCompressor getCompressor(CompressionCodecName name) {
        return new Codec(name, beforeAllocation);
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
        return new Codec(name, beforeAllocation);
    }

    @Override
    public void release() {}

    private record Codec(CompressionCodecName name, IntConsumer beforeAllocation)
            implements BytesInputCompressor, BytesInputDecompressor {

        @Override
        public CompressionCodecName getCodecName() {
            return name;
        }

        @Override
        public BytesInput compress(BytesInput page) throws IOException {
            return switch (name) {
                case UNCOMPRESSED -> page;
                case SNAPPY -> BytesInput.from(Snappy.compress(bytes(page)));
                case ZSTD -> BytesInput.from(Zstd.compress(bytes(page)));
                case GZIP -> gzip(page);
                default -> throw new IOException("no compressor for " + name);
            };
        }

        private static BytesInput gzip(BytesInput page) throws IOException {
            var compressed = new ByteArrayOutputStream();
            try (OutputStream out = Compression.GZIP.compress(compressed)) {
                page.writeAllTo(out);
            }
            return BytesInput.from(compressed);
        }

        @Override
        public BytesInput decompress(BytesInput compressed, int size) throws IOException {
            if (name == CompressionCodecName.UNCOMPRESSED) {
                return compressed;
            }
            beforeAllocation.accept(size);
            byte[] page = new byte[size];
            if (size > 0 && uncompress(bytes(compressed), page) != size) {
                throw new IOException("a page has another size than its header says");
            }
            return BytesInput.from(page);
        }

        @Override
        public void decompress(ByteBuffer input, int compressedSize, ByteBuffer output, int size) throws IOException {
            output.put(bytes(decompress(BytesInput.from(input.slice().limit(compressedSize)), size)));
        }

        private long uncompress(byte[] from, byte[] page) throws IOException {
            return switch (name) {
                // The native code does not check the array's end.
                case SNAPPY ->
                    Snappy.uncompressedLength(from) == page.length
                            ? Snappy.uncompress(from, 0, from.length, page, 0)
                            : -1;
                case ZSTD -> Zstd.decompress(page, from);
                case LZ4_RAW -> new Lz4Decompressor().decompress(from, 0, from.length, page, 0, page.length);
                case GZIP -> {
                    try (InputStream in = Compression.GZIP.decompress(new ByteArrayInputStream(from))) {
                        int length = in.readNBytes(page, 0, page.length);
                        yield in.read() < 0 ? length : -1; // The end has the checksum.
                    }
                }
                default -> throw new IOException("no decompressor for " + name);
            };
        }

        @SuppressWarnings("deprecation") // Its successor is for allocators outside the heap.
        private static byte[] bytes(BytesInput input) throws IOException {
            return input.toByteArray();
        }

        @Override
        public void release() {}
    }
}
