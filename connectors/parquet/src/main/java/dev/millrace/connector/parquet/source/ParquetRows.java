package dev.millrace.connector.parquet.source;

import dev.millrace.connector.parquet.type.Codecs;
import dev.millrace.connector.storage.source.config.FileRanges;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.connect.Widening;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.value.Conversion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/** The rows of a Parquet file. One row group is in memory at a time. A row's checksum and offset are those of its group. */
final class ParquetRows implements RowCursor {

    /** The limit for a row group and the pages that one row makes the reader uncompress. */
    private static final long MEMORY_BYTES_MAX = Runtime.getRuntime().maxMemory() / 2;

    /** The memory of a value without its characters. */
    private static final int VALUE_BYTES = 32;

    private final Location path;
    private final ParquetInput input;
    private final ParquetFileReader reader;
    private final RowAssembly assembly;
    private final RecordShape shape;
    private final TableTypes table;
    private final Conversion widening;
    private final FileRanges ranges;
    private @Nullable RecordReader<Struct> group;
    private int nextGroup;
    private long rowsToGroupEnd;
    private long groupStart;
    private long groupBytes;
    private long groupCrc;
    private long pageBytes;
    private long recordBytes;
    private long rows;
    private long offset;
    private @Nullable Struct value;
    private @Nullable ValueException failure;

    /** @param table takes the file's columns, and gives the rows its own */
    ParquetRows(
            Location path,
            ParquetInput input,
            Map<String, @Nullable String> folderFields,
            TableTypes table,
            FileRanges ranges,
            @Nullable FilePosition position)
            throws IOException {
        this.path = path;
        this.input = input;
        this.ranges = ranges;
        this.rows = position == null ? 0 : position.line();
        this.offset = position == null ? 0 : position.offset();
        Schema marked;
        try {
            reader = input.open(this::reserve);
            ColumnHints hints = table.hints(path, reader.getFooter());
            MessageType columns = reader.getFileMetaData().getSchema();
            List<RowAssembly.Added> added = added(hints, folderFields);
            assembly = new RowAssembly(columns, hints::typeOf, added);
            marked = new RowAssembly(columns, hints::markedTypeOf, added).schema();
        } catch (IOException | RuntimeException e) {
            throw damaged(e);
        }
        input.takeCrc();
        requireCodecs();
        table.add(path, marked);
        shape = table.shape(path);
        this.table = table;
        widening = Widening.of(assembly.schema(), shape.valueSchema());
    }

    private List<RowAssembly.Added> added(ColumnHints hints, Map<String, @Nullable String> folderFields) {
        List<RowAssembly.Added> added = new ArrayList<>();
        PandasIndex index = hints.index();
        if (index != null) {
            added.add(new RowAssembly.Added(index.name(), Schema.OPTIONAL_INT64_SCHEMA, () -> index.at(rows)));
        }
        folderFields.forEach((name, text) -> {
            String meant = hints.folderValue(text);
            added.add(new RowAssembly.Added(name, Schema.OPTIONAL_STRING_SCHEMA, () -> meant));
        });
        return added;
    }

    private void requireCodecs() {
        for (BlockMetaData rowGroup : reader.getRowGroups()) {
            for (ColumnChunkMetaData column : rowGroup.getColumns()) {
                if (!Codecs.READABLE.contains(column.getCodec())) {
                    throw new ConnectException(path + " is compressed with " + column.getCodec()
                            + "; write it with snappy, zstd, gzip or lz4_raw");
                }
            }
        }
    }

    private void reserve(int bytes) {
        pageBytes += bytes;
        if (exceedsMemory()) {
            throw new IllegalStateException("the row group exceeds the memory");
        }
    }

    private boolean exceedsMemory() {
        return groupBytes + pageBytes > MEMORY_BYTES_MAX;
    }

    private ConnectException damaged(Exception cause) throws IOException {
        input.rethrowReadFailure();
        if (exceedsMemory()) {
            return new ConnectException(
                    path + " has a row group that takes more than " + (MEMORY_BYTES_MAX >> 20)
                            + " MB, which is half of the heap; write smaller row groups, or give Java a larger heap (MILLRACE_HEAP)");
        }
        String reason = String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
        return new ConnectException(
                path + " can't be read as Parquet after row " + rows + " (" + Printable.line(reason)
                        + "); write or copy it again",
                cause);
    }

    @Override
    public boolean next() throws IOException {
        try {
            while (rows >= rowsToGroupEnd) {
                if (nextGroup == reader.getRowGroups().size()) {
                    return false;
                }
                enter(nextGroup++);
            }
            read();
        } catch (IOException | RuntimeException e) {
            throw damaged(e);
        }
        rows++;
        return true;
    }

    private void read() {
        pageBytes = 0;
        value = Objects.requireNonNull(group).read();
        failure = assembly.takeFailure();
    }

    /** Loads a row group, unless all its rows were read before, or are another task's. */
    private void enter(int index) throws IOException {
        BlockMetaData block = reader.getRowGroups().get(index);
        long readBefore = rows - rowsToGroupEnd;
        rowsToGroupEnd += block.getRowCount();
        if (!ranges.has(index)) {
            rows = Math.max(rows, rowsToGroupEnd);
        }
        if (rows >= rowsToGroupEnd) {
            return;
        }
        group = null;
        groupStart = block.getStartingPos();
        groupBytes = block.getCompressedSize();
        pageBytes = 0;
        reserve(0);
        group = assembly.reader(reader.getFileMetaData(), reader.readRowGroup(index));
        groupCrc = input.takeCrc();
        offset = Math.min(groupStart + groupBytes, input.getLength());
        recordBytes = block.getColumns().stream()
                        .mapToLong(column -> column.getValueCount() * VALUE_BYTES + column.getTotalUncompressedSize())
                        .sum()
                / block.getRowCount();
        for (long i = 0; i < readBefore; i++) {
            read();
        }
    }

    @Override
    public Struct value() throws MalformedRowException {
        if (failure != null) {
            throw new MalformedRowException(failure.getMessage());
        }
        try {
            return (Struct) widening.apply(Objects.requireNonNull(value));
        } catch (ValueException e) {
            throw new MalformedRowException(e.getMessage());
        }
    }

    @Override
    public boolean fillsBatches() {
        return true;
    }

    @Override
    public boolean addTo(RowBatch batch) {
        try {
            return BatchSchema.add(value(), batch);
        } catch (MalformedRowException reportedByValue) {
            return false;
        }
    }

    @Override
    public RecordShape shape() {
        return shape;
    }

    @Override
    public long line() {
        return rows;
    }

    @Override
    public long start() {
        return groupStart;
    }

    /** Returns the fields that could be read. */
    @Override
    public String text() {
        try {
            return ValueText.COMPACT.of(null, Objects.requireNonNull(value));
        } catch (ValueException e) {
            return String.valueOf(value);
        }
    }

    @Override
    public long crc() {
        return groupCrc;
    }

    @Override
    public long recordBytes() {
        return recordBytes;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long linesBefore() {
        return rows;
    }

    @Override
    public Map<String, Object> formatState() {
        return table.formatState();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
