package dev.millrace.streams.testing;

import dev.millrace.streams.kstream.KTable;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A table of a {@link Composition}, which is written to the topic with its name.
 *
 * @param model computes the rows from the input and from the rows of earlier tables
 * @param rows the last result of the model
 */
record ModelTable(
        String name,
        String text,
        KTable<Object, Integer> table,
        Traits traits,
        Supplier<Map<Object, Integer>> model,
        Map<Object, Integer> rows) {

    Integer row(Object key) {
        return rows.get(key);
    }

    /** Computes the rows again, and returns them by the text of their keys. */
    Map<String, Integer> compute() {
        rows.clear();
        rows.putAll(model.get());
        return rows.entrySet().stream()
                .collect(Collectors.toMap(row -> row.getKey().toString(), Map.Entry::getValue));
    }
}
