package dev.millrace.connector.files.sink.parquet;

import dev.millrace.connector.files.parquet.Codecs;
import dev.millrace.connector.storage.sink.FileLayout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.api.RecordConsumer;
import org.jspecify.annotations.Nullable;

/** Writes Parquet files with one schema. A row group stays in memory until it is full. */
record ParquetLayout(FileSchema schema, CompressionCodecName codec, long rowGroupBytes) implements FileLayout {

    /** Parquet does not count dictionaries toward a row group's size, so all columns share this much. */
    private static final int DICTIONARY_BYTES = 4 << 20;

    private static final int DICTIONARY_BYTES_MIN = 1 << 10;
    /** Parquet's defaults let 10,000 large rows pass between two looks at the memory. */
    private static final int ROWS_PER_SIZE_CHECK = 64;

    @Override
    public int width() {
        return schema.columns().size();
    }

    @Override
    public RowWriter open(OutputStream out) throws IOException {
        var file = new StreamFile(out);
        ParquetWriter<byte[]> writer = new Builder(file, schema)
                .withConf(new PlainParquetConfiguration())
                .withCodecFactory(new Codecs(size -> {}))
                .withCompressionCodec(codec)
                .withRowGroupSize(rowGroupBytes)
                .withDictionaryPageSize(Math.max(
                        DICTIONARY_BYTES_MIN,
                        DICTIONARY_BYTES
                                / Math.max(4, schema.message().getPaths().size())))
                .withMinRowCountForPageSizeCheck(1)
                .withMaxRowCountForPageSizeCheck(ROWS_PER_SIZE_CHECK)
                .build();
        return new RowWriter() {
            private long rows;
            private long size;

            @Override
            public void write(byte[] row) throws IOException {
                writer.write(row);
                size = ++rows % ROWS_PER_SIZE_CHECK == 0 ? writer.getDataSize() : size + row.length;
            }

            @Override
            public long pendingBytes() {
                return Math.max(0, size - file.getPos());
            }

            @Override
            public void finish() throws IOException {
                writer.close();
            }
        };
    }

    @SuppressWarnings("deprecation") // The methods with Hadoop's class are abstract.
    private static final class Builder extends ParquetWriter.Builder<byte[], Builder> {

        private final FileSchema schema;

        Builder(OutputFile file, FileSchema schema) {
            super(file);
            this.schema = schema;
        }

        @Override
        protected Builder self() {
            return this;
        }

        @Override
        protected WriteSupport<byte[]> getWriteSupport(ParquetConfiguration unused) {
            return new Rows(schema);
        }

        @Override
        protected WriteSupport<byte[]> getWriteSupport(Configuration unused) {
            return new Rows(schema);
        }
    }

    @SuppressWarnings("deprecation") // As above.
    private static final class Rows extends WriteSupport<byte[]> {

        private final FileSchema schema;
        private @Nullable RecordConsumer consumer;

        Rows(FileSchema schema) {
            this.schema = schema;
        }

        @Override
        public WriteContext init(ParquetConfiguration unused) {
            return new WriteContext(schema.message(), schema.hints());
        }

        @Override
        public WriteContext init(Configuration unused) {
            return init(new PlainParquetConfiguration());
        }

        @Override
        public void prepareForWrite(RecordConsumer ofRowGroup) {
            consumer = ofRowGroup;
        }

        @Override
        public void write(byte[] row) {
            RecordConsumer out = Objects.requireNonNull(consumer);
            out.startMessage();
            Column.write(schema.columns(), ByteBuffer.wrap(row), out);
            out.endMessage();
        }
    }
}
