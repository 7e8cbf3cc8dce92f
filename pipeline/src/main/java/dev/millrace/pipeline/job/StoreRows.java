package dev.millrace.pipeline.job;

import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.state.StoreReader;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer of some tasks to a look-up in a store.
 *
 * @param kind null if no task has answered
 * @param global whether each instance has all rows
 * @param keyType the class of the keys; null if the tasks have no rows
 * @param partitions those of the tasks that have answered
 * @param complete false if there may be further rows
 */
public record StoreRows(
        StoreReader.@Nullable Kind kind,
        boolean global,
        @Nullable String keyType,
        List<Integer> partitions,
        List<Row> rows,
        boolean complete) {

    public static final StoreRows NONE = new StoreRows(null, false, null, List.of(), List.of(), true);

    static final int ROWS_MAX = 100;

    /**
     * A row as text.
     *
     * @param value JSON, if the value has such a form
     * @param cut whether the value's text is longer
     */
    public record Row(int partition, String key, @Nullable Window window, String value, boolean cut) {}

    /** Adds the answer of other tasks. Those of a global store have the same rows. */
    public StoreRows plus(StoreRows other) {
        if (global || other.kind == null) {
            return this;
        }
        return new StoreRows(
                Objects.requireNonNullElse(kind, other.kind),
                other.global,
                keyType == null ? other.keyType : keyType,
                Stream.concat(partitions.stream(), other.partitions.stream())
                        .sorted()
                        .toList(),
                Stream.concat(rows.stream(), other.rows.stream())
                        .limit(ROWS_MAX)
                        .toList(),
                complete && other.complete && rows.size() + other.rows.size() <= ROWS_MAX);
    }
}
