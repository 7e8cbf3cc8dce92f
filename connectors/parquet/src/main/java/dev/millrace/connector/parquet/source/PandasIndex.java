package dev.millrace.connector.parquet.source;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.JsonReader;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A named index of evenly spaced numbers, which pandas keeps in the footer only. */
record PandasIndex(String name, long start, long stop, long step) {
    static final String ENTRY = "pandas";

    /** Returns null for an index that has a column, or has no name and only numbers the rows. */
    static @Nullable PandasIndex of(String entry) throws ValueException {
        return JsonReader.read(entry) instanceof Map<?, ?> frame
                        && frame.get("index_columns") instanceof List<?> levels
                        && levels.size() == 1
                        && levels.get(0) instanceof Map<?, ?> range
                        && range.get("name") != null
                        && range.get("start") instanceof Long start
                        && range.get("stop") instanceof Long stop
                        && range.get("step") instanceof Long step
                        && step != 0
                ? new PandasIndex(String.valueOf(range.get("name")), start, stop, step)
                : null;
    }

    /** Returns false for a file with a part of the frame, whose footer may still have the whole range. */
    boolean fits(long rows) {
        return rows == Math.max(0, -Math.floorDiv(start - stop, step));
    }

    long at(long row) {
        return start + row * step;
    }
}
