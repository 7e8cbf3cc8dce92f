package dev.millrace.operations.cluster;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The orders of a list, by the names of its columns. Rows without the figure come last, and equal ones by name. */
public final class Orders<T> {
    private final Function<T, String> nameOf;
    private final Map<String, Function<Boolean, Comparator<T>>> columns = new LinkedHashMap<>();

    public Orders(Function<T, String> nameOf) {
        this.nameOf = nameOf;
        with("name", nameOf);
    }

    /** Adds a column. Only for the definition of the orders. */
    public <C extends Comparable<C>> Orders<T> with(String column, Function<T, @Nullable C> figure) {
        columns.put(
                column,
                descending -> Comparator.comparing(
                        figure,
                        Comparator.nullsLast(
                                descending ? Comparator.<C>reverseOrder() : Comparator.<C>naturalOrder())));
        return this;
    }

    public List<String> columns() {
        return List.copyOf(columns.keySet());
    }

    public Comparator<T> by(String column, boolean descending) {
        Function<Boolean, Comparator<T>> order = columns.get(column);
        if (order == null) {
            throw ClusterException.refused(
                    "no order by " + column + ": expected one of " + String.join(", ", columns()));
        }
        return order.apply(descending).thenComparing(nameOf);
    }
}
