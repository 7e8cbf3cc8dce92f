package dev.millrace.connector.files.source.parquet;

import dev.millrace.connector.files.parquet.LoadedType;
import dev.millrace.connector.files.parquet.ScalarTypes;
import dev.millrace.connector.files.parquet.StoredType;
import dev.millrace.connector.files.parquet.TimeTypes;
import dev.millrace.connector.values.LogicalType;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.schema.PrimitiveType;

/** Chooses the types of columns with the help of a file's footer. */
final class ColumnHints {

    private final Map<String, String> entries;
    private final Set<String> withInfinity = new HashSet<>();

    ColumnHints(ParquetMetadata footer) {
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

    LoadedType typeOf(PrimitiveType column, String path, boolean isOptional) {
        String name = entries.get(StoredType.HINT_PREFIX + path);
        LogicalType hint = Stream.of(LogicalType.values())
                .filter(type -> type.schemaName().equals(name))
                .findFirst()
                .orElse(null);
        return ScalarTypes.loaded(column, isOptional, hint, withInfinity.contains(path));
    }
}
