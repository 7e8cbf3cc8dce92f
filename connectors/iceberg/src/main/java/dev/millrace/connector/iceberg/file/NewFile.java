package dev.millrace.connector.iceberg.file;

import dev.millrace.connector.parquet.sink.RowGroups;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.parquet.ParquetUtil;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.NaNUtil;

/**
 * A Parquet file that is being written. It grows on the local disk, and is then stored in one go. So a kill leaves no part of it in the warehouse, and
 * no upload outlasts its credentials. One thread.
 */
public final class NewFile implements Closeable {

    /** A file in the warehouse that no snapshot has yet. */
    public record Stored(String url, long bytes, Metrics metrics, List<Long> splitOffsets) {}

    private final TableFiles table;
    private final FileLayout layout;
    private final String url;
    private final FileChannel scratch;
    private final OutputStream out;
    private final RowGroups rows;

    /** @param scratch an empty file, which this one closes */
    public NewFile(TableFiles table, FileLayout layout, FileChannel scratch) throws IOException {
        this.table = table;
        this.layout = layout;
        this.url = table.newUrl();
        this.scratch = scratch;
        this.out = new BufferedOutputStream(Channels.newOutputStream(scratch));
        this.rows = layout.physical().open(out);
    }

    public String url() {
        return url;
    }

    public RowGroups rows() {
        return rows;
    }

    public Stored store() throws IOException {
        rows.finish();
        out.flush();
        table.locate(url).write(Channels.newInputStream(scratch.position(0)));
        return new Stored(
                url,
                scratch.size(),
                withSafeBounds(ParquetUtil.footerMetrics(rows.footer(), Stream.empty(), layout.metrics())),
                ParquetUtil.getSplitOffsets(rows.footer()));
    }

    /** Iceberg's bounds must not be NaN, so a column with such a bound has none. Neither has a UUID, whose order differs among readers. */
    private Metrics withSafeBounds(Metrics found) {
        Map<Integer, ByteBuffer> lower = new HashMap<>(found.lowerBounds());
        Map<Integer, ByteBuffer> upper = new HashMap<>(found.upperBounds());
        for (int id : found.lowerBounds().keySet()) {
            Type type = layout.schema().findType(id);
            if (type instanceof Types.UUIDType
                    || Stream.of(lower, upper)
                            .anyMatch(bounds -> NaNUtil.isNaN(Conversions.fromByteBuffer(type, bounds.get(id))))) {
                lower.remove(id);
                upper.remove(id);
            }
        }
        return new Metrics(
                found.recordCount(),
                found.columnSizes(),
                found.valueCounts(),
                found.nullValueCounts(),
                found.nanValueCounts(),
                lower,
                upper);
    }

    @Override
    public void close() throws IOException {
        scratch.close();
    }
}
