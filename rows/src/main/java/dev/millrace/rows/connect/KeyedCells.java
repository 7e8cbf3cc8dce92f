package dev.millrace.rows.connect;

import dev.millrace.rows.connect.verify.TargetRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.jspecify.annotations.Nullable;

/** Makes the rows of a target's table, with the key's columns first. One thread. */
public final class KeyedCells {
    private static final int ORDERS_MAX = 1000;

    private final String table;
    private final List<String> keys;
    private final Map<List<String>, Order> orders = new HashMap<>();
    private Order last;

    public KeyedCells(String table, List<String> keys) {
        this.table = table;
        this.keys = keys;
        this.last = new Order(List.of());
    }

    /** Returns the column for each part of a record's key; none unless all parts have one. */
    @SuppressWarnings("MixedMutabilityReturnType")
    public static List<String> keyColumns(ConnectRecord<?> record, List<String> columns) {
        if (record.key() == null || Mirror.isKeyless(record)) {
            return List.of();
        }
        List<String> keys = new ArrayList<>();
        for (RepeatedKey.Match match : new RepeatedKey(record, false).matches()) {
            String own = match.part().path().isEmpty()
                    ? "key"
                    : "key." + match.part().name();
            String column = columns.contains(own) ? own : match.field();
            if (column == null || !columns.contains(column)) {
                return List.of();
            }
            keys.add(column);
        }
        return keys;
    }

    public TargetRow row(Cells cells, TargetRow.Effect effect) {
        if (!last.names.equals(cells.names())) {
            if (orders.size() == ORDERS_MAX) {
                orders.clear();
            }
            last = orders.computeIfAbsent(cells.names(), Order::new);
            last.names = cells.names(); // The same instance compares at once.
        }
        @Nullable String[] values = new String[last.places.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = last.places[i] < 0 ? null : cells.values()[last.places[i]];
        }
        return new TargetRow(last.layout, values, effect);
    }

    private final class Order {
        final TargetRow.Layout layout;
        final int[] places;
        List<String> names;

        Order(List<String> names) {
            this.names = names;
            this.layout = new TargetRow.Layout(
                    table,
                    Stream.concat(keys.stream(), names.stream()).distinct().toList(),
                    keys.size());
            this.places = layout.columns().stream().mapToInt(names::lastIndexOf).toArray();
        }
    }
}
