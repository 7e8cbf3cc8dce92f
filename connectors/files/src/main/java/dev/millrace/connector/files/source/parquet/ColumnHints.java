package dev.millrace.connector.files.source.parquet;

import dev.millrace.connector.files.parquet.LoadedType;
import dev.millrace.connector.files.parquet.ScalarTypes;
import dev.millrace.connector.files.parquet.StoredType;
import dev.millrace.connector.files.parquet.TimeTypes;
import dev.millrace.rows.type.LogicalType;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;

/** Chooses the types of columns, and the values of folders, with the help of a file's footer. */
final class ColumnHints {

    /** These versions name the folder of null {@code NULL}. */
    private static final Pattern OLDER_DUCKDB = Pattern.compile("DuckDB(?! version v(1\\.([5-9]|\\d\\d)|[2-9])).*");

    private final String writer;
    private final Map<String, String> entries;
    private final Set<String> withInfinity = new HashSet<>();

    ColumnHints(ParquetMetadata footer) {
        writer = String.valueOf(footer.getFileMetaData().getCreatedBy());
        entries = footer.getFileMetaData().getKeyValueMetaData();
        for (BlockMetaData group : footer.getBlocks()) {
            for (ColumnChunkMetaData column : group.getColumns()) {
                Statistics<?> range = column.getStatistics();
                if (range != null
                        && range.hasNonNullValue()
                        && (TimeTypes.isInfinite(range.genericGetMin())
                                || TimeTypes.isInfinite(range.genericGetMax()))) {
                    withInfinity.add(column.getPath().toDotString());
                }
            }
        }
    }

    /** Returns a folder's value as the file's writer has meant it. */
    @Nullable
    String folderValue(@Nullable String text) {
        return "NULL".equals(text) && OLDER_DUCKDB.matcher(writer).matches() ? null : text;
    }

    LoadedType typeOf(PrimitiveType column, String path, boolean isOptional) {
        String name = entries.get(StoredType.HINT_PREFIX + path);
        LogicalType hint = Stream.of(LogicalType.values())
                .filter(type -> type.schemaName().equals(name))
                .findFirst()
                .orElse(null);
        return ScalarTypes.loaded(column, isOptional, hint, withInfinity.contains(path));
    }
}
