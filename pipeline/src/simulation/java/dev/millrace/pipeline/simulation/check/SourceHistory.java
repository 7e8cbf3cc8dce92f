package dev.millrace.pipeline.simulation.check;

import dev.millrace.pipeline.simulation.View;
import dev.millrace.pipeline.simulation.database.Shop;
import dev.millrace.pipeline.simulation.database.ShopTable;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All states that the source has had, with the rows of its views. */
public final class SourceHistory {

    /** The text of a table without rows, or that does not exist. */
    static final String EMPTY = "";

    private final List<View> views;
    private final List<Long> timesMs = new ArrayList<>();
    private final NavigableMap<String, Integer> byPosition = new TreeMap<>();

    /** By table and by the text of its rows, the numbers of the states in which it has those. */
    private final Map<String, Map<String, BitSet>> states = new TreeMap<>();

    private final Map<String, String> present = new TreeMap<>();
    private final Set<String> whole = new TreeSet<>();

    public SourceHistory(List<View> views) {
        this.views = views;
    }

    public void add(Shop shop) {
        for (ShopTable table : shop.tables()) {
            add(table.name(), shop.rows(table.name()).values().stream());
            if (table.isLogged() || shop.log() == Shop.Log.NONE) {
                whole.add(table.name());
            }
        }
        views.forEach(view -> add(view.table(), view.rowsIn(shop)));
        byPosition.put(shop.position(), timesMs.size());
        timesMs.add(Scheduler.time().nowMs());
        Scheduler.time().trace(() -> "the source is in state " + last());
    }

    private void add(String table, Stream<Map<String, Object>> rows) {
        present.put(table, textOf(rows));
        states.computeIfAbsent(table, first -> new HashMap<>())
                .computeIfAbsent(present.get(table), first -> new BitSet())
                .set(timesMs.size());
    }

    /** Returns a text that is equal for equal rows, whatever their order and their types of numbers. */
    static String textOf(Stream<Map<String, Object>> rows) {
        return rows.map(SourceHistory::textOf).sorted().collect(Collectors.joining("\n"));
    }

    private static String textOf(Map<String, Object> row) {
        var text = new StringBuilder();
        Map<String, Object> values = new TreeMap<>(row);
        values.values().removeIf(Objects::isNull); // A new column is null in the earlier rows.
        values.forEach((column, value) ->
                text.append(column).append('=').append(textOfValue(value)).append(' '));
        return text.toString();
    }

    /** The sink stores a decimal that may be long as text. */
    private static String textOfValue(Object value) {
        String text = String.valueOf(value);
        return text.indexOf('.') < 0
                ? text
                : new BigDecimal(text).stripTrailingZeros().toPlainString();
    }

    int last() {
        return timesMs.size() - 1;
    }

    /** Returns the number of the state at a position of the log. */
    int stateAt(String position) {
        return byPosition.floorEntry(position).getValue();
    }

    String lastPosition() {
        return byPosition.lastKey();
    }

    /** Returns the rows of all tables and views in the last state. */
    Map<String, String> present() {
        return present;
    }

    /** Returns the tables that the mirror keeps at one state. */
    Set<String> wholeTables() {
        return whole;
    }

    List<View> views() {
        return views;
    }

    /** Returns the numbers of the states in which a table has these rows. */
    BitSet statesWith(String table, String rows) {
        return (BitSet) states.get(table).getOrDefault(rows, new BitSet()).clone();
    }

    /** Returns the time at which the source got a table's first state. */
    long createdMs(String table) {
        return timesMs.get(states.get(table).values().stream()
                .mapToInt(numbers -> numbers.nextSetBit(0))
                .min()
                .orElseThrow());
    }

    /** Returns the time at which the source left a state; {@link Long#MAX_VALUE} for the last. */
    long leftMs(int state) {
        return state == last() ? Long.MAX_VALUE : timesMs.get(state + 1);
    }

    /** Describes how some rows differ from those of the most similar state. */
    String describe(String table, String rows) {
        Set<String> shown = new TreeSet<>(rows.lines().toList());
        return states.get(table).entrySet().stream()
                .map(state -> {
                    Set<String> had = new TreeSet<>(state.getKey().lines().toList());
                    List<String> lacking =
                            had.stream().filter(row -> !shown.contains(row)).toList();
                    List<String> further =
                            shown.stream().filter(row -> !had.contains(row)).toList();
                    return "against the states " + state.getValue() + ", it lacks " + lacking + " and has " + further;
                })
                .min(Comparator.comparingInt(text -> text.length() - text.indexOf(" it lacks")))
                .orElseThrow()
                .replaceAll("-{2,}", "");
    }
}
