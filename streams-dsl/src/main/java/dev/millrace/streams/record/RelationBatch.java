package dev.millrace.streams.record;

import dev.millrace.rows.consumer.FetchedBlock;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rows that are each added once to a relation, as columns. Immutable.
 *
 * @param relation tells apart the relations that share a repartition topic
 */
public record RelationBatch(int relation, List<BatchColumn> columns, long[] timestampsMs) {

    /** Bounds the characters, bytes and elements of a computed column. A function such as repeat can make a large value of a small row. */
    private static final int COLUMN_LENGTH_MAX = 1 << 20;

    /** A deserializer of rows that also reads many at once. */
    public interface Reader {

        /** Reads the values of a {@linkplain FetchedBlock#runEnd run}. Returns null if they have to be read one by one, which also reports a bad one. */
        @Nullable
        List<BatchColumn> readAll(FetchedBlock run);
    }

    public int size() {
        return timestampsMs.length;
    }

    public RelationBatch with(List<BatchColumn> others) {
        return new RelationBatch(relation, others, timestampsMs);
    }

    /** Copies some columns of a row to their places in an array. */
    public void copyRow(int at, int[] wanted, @Nullable Object[] row) {
        for (int column : wanted) {
            row[column] = columns.get(column).get(at);
        }
    }

    /**
     * Computes a column.
     *
     * @param read the columns that the function looks at; it must not keep its argument
     * @throws UnfitValueException if the results are too large to be held together
     */
    public BatchColumn compute(int[] read, Function<@Nullable Object[], @Nullable Object> function) {
        @Nullable Object[] row = new Object[columns.size()];
        @Nullable Object[] results = new Object[size()];
        long length = 0;
        for (int at = 0; at < results.length; at++) {
            copyRow(at, read, row);
            results[at] = function.apply(row);
            length += lengthOf(results[at]);
            if (length > COLUMN_LENGTH_MAX) {
                throw new UnfitValueException("the values are too large for a batch");
            }
        }
        return BatchColumn.of(results);
    }

    private static long lengthOf(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length();
        } else if (value instanceof byte[] bytes) {
            return bytes.length;
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            return 0;
        }
        Collection<?> parts =
                value instanceof Map<?, ?> fields ? fields.values() : value instanceof List<?> list ? list : List.of();
        return parts.isEmpty()
                ? 0
                : parts.stream().mapToLong(part -> 1 + lengthOf(part)).sum();
    }

    /** Returns the rows for which a column is true. */
    public RelationBatch filter(BatchColumn condition) {
        int[] kept = IntStream.range(0, size())
                .filter(row -> condition.get(row) instanceof Boolean holds && holds)
                .toArray();
        return new RelationBatch(
                relation,
                columns.stream().map(column -> column.select(kept)).toList(),
                Arrays.stream(kept).mapToLong(row -> timestampsMs[row]).toArray());
    }
}
