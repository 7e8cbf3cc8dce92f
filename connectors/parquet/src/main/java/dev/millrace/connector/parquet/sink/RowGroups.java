package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.parquet.type.Codecs;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.rows.SharedMemory;
import dev.millrace.rows.contract.batch.RowBatch;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of one file, and decides where pages and row groups end. A row group stays in memory until it is full, or other files need its
 * memory. One thread.
 */
public final class RowGroups implements FileLayout.RowWriter {

    /** Parquet does not count dictionaries toward a row group's size, so all columns share this much. */
    private static final int DICTIONARY_BYTES = 4 << 20;

    private static final int DICTIONARY_BYTES_MIN = 1 << 10;

    /** The open row groups of all files. Each is copied when it is written, and its file has dictionaries too. */
    private static final SharedMemory OPEN_GROUPS = SharedMemory.ofHeap(8);

    /** A smaller row group would make its file slow to read, and free little. */
    private static final int GROUP_BYTES_MIN = 1 << 20;

    /** The columns are measured after so many rows, or so many bytes of them. */
    private static final int UNMEASURED_ROWS_MAX = 100;

    private static final int UNMEASURED_BYTES_MAX = 64 << 10;

    private final ParquetLayout layout;
    private final MessageType message;
    private final ParquetProperties properties;
    private final ParquetFileWriter file;

    // Of the open row group.
    private @Nullable ColumnChunkPageWriteStore pages;
    private ColumnChunk[] chunks = {};
    private long rows;
    private long measuredBytes;
    private long unmeasuredBytes;

    RowGroups(ParquetLayout layout, OutputStream out) throws IOException {
        this.layout = layout;
        this.message = layout.schema().message();
        this.properties = ParquetProperties.builder()
                .withDictionaryPageSize(Math.max(
                        DICTIONARY_BYTES_MIN,
                        DICTIONARY_BYTES / Math.max(4, message.getPaths().size())))
                .build();
        this.file = new ParquetFileWriter(
                new StreamFile(out),
                message,
                ParquetFileWriter.Mode.CREATE,
                layout.rowGroupBytes(),
                0,
                null,
                properties);
        file.start();
    }

    @Override
    public void write(byte[] row) throws IOException {
        if (pages == null) {
            beginGroup();
        }
        Column.write(layout.schema().columns(), ByteBuffer.wrap(row), chunks);
        onAdded(1, row.length);
    }

    @Override
    public void write(RowBatch batch) throws IOException {
        long rowBytes = batch.bytes() / batch.size();
        for (int from = 0; from < batch.size(); ) {
            if (pages == null) {
                beginGroup();
            }
            long untilMeasured =
                    Math.min(UNMEASURED_ROWS_MAX - rows % UNMEASURED_ROWS_MAX, 1 + UNMEASURED_BYTES_MAX / rowBytes);
            int count = (int) Math.min(untilMeasured, batch.size() - from);
            for (int i = 0; i < chunks.length; i++) {
                chunks[i].add(batch.column(i), from, from + count);
            }
            onAdded(count, count * rowBytes);
            from += count;
        }
    }

    private void onAdded(int count, long bytes) throws IOException {
        rows += count;
        unmeasuredBytes += bytes;
        if (rows % UNMEASURED_ROWS_MAX == 0 || unmeasuredBytes >= UNMEASURED_BYTES_MAX) {
            measure();
        }
    }

    private void beginGroup() {
        var store = ColumnChunkPageWriteStore.builder()
                .withCompressorProvider(column -> new Codecs(size -> {}).getCompressor(layout.codec()))
                .withSchema(message)
                .withAllocator(properties.getAllocator())
                .withColumnIndexTruncateLength(properties.getColumnIndexTruncateLength())
                .withPageWriteChecksumEnabled(true)
                .build();
        chunks = message.getColumns().stream()
                .map(column -> new ColumnChunk(column, store.getPageWriter(column), properties))
                .toArray(ColumnChunk[]::new);
        pages = store;
    }

    private void measure() throws IOException {
        measuredBytes = 0;
        unmeasuredBytes = 0;
        for (ColumnChunk chunk : chunks) {
            if (chunk.pageRows() >= properties.getPageRowCountLimit()
                    || chunk.pageBytes() >= properties.getPageSizeThreshold()) {
                chunk.endPage();
            }
            measuredBytes += chunk.bytes();
        }
        if (measuredBytes >= layout.rowGroupBytes()
                || (measuredBytes >= GROUP_BYTES_MIN && OPEN_GROUPS.mustShrink(this, measuredBytes))) {
            endGroup();
        }
    }

    private void endGroup() throws IOException {
        if (pages == null) {
            return;
        }
        for (ColumnChunk chunk : chunks) {
            chunk.end();
        }
        file.startBlock(rows);
        pages.flushToFileWriter(file);
        file.endBlock();
        OPEN_GROUPS.release(this);
        pages = null;
        chunks = new ColumnChunk[0];
        rows = 0;
        measuredBytes = 0;
        unmeasuredBytes = 0;
    }

    @Override
    public long pendingBytes() {
        return measuredBytes + unmeasuredBytes;
    }

    @Override
    public void finish() throws IOException {
        endGroup();
        file.end(layout.schema().hints());
    }

    /** Returns the size of the file with the open row group. */
    public long bytes() throws IOException {
        return file.getPos() + pendingBytes();
    }

    /** Call it after {@link #finish}. */
    public ParquetMetadata footer() {
        return file.getFooter();
    }
}
