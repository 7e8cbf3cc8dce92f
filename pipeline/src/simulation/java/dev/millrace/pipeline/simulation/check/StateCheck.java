package dev.millrace.pipeline.simulation.check;

import dev.millrace.pipeline.simulation.View;
import dev.millrace.pipeline.simulation.database.Server;
import dev.millrace.pipeline.simulation.events.Events;
import dev.millrace.pipeline.simulation.result.Invariant;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks after each commit that the target shows a state that the source had, and no earlier one than before. */
public final class StateCheck {

    private static final String FRESHNESS = "millrace_freshness";

    /** The column that tells the rows of a view without a key apart. */
    private static final String MADE_UP_KEY = "record_key";

    private final SourceHistory history;
    private final Server target;
    private final Excuses excuses;
    private final Events events;

    /** The rows of the tables that have had any. A table may be missing or empty before its load. */
    private final Map<String, String> shown = new TreeMap<>();

    private final Map<String, Long> loadedMs = new HashMap<>();

    /** The earliest state that each table may show. */
    private final Map<String, Integer> floors = new HashMap<>();

    private BiConsumer<String, Long> onFreshness;
    private boolean hasFreshness;

    public StateCheck(SourceHistory history, Server target, Excuses excuses, Events events) {
        this.history = history;
        this.target = target;
        this.excuses = excuses;
        this.events = events;
    }

    public void check() {
        try {
            if (read()) {
                events.count("target: a commit changes rows");
                if (differences().isEmpty()) {
                    excuses.onAllTablesEqual();
                }
                groups().forEach(this::requireOneState);
                Scheduler.time().trace(() -> "the target shows " + floors);
            }
            checkFreshness();
        } catch (SQLException | RuntimeException | AssertionError e) {
            Scheduler.fail(e);
        }
    }

    /** Returns whether any table has other rows than before. */
    private boolean read() throws SQLException {
        Set<Object> existing = target.query("SELECT name FROM sqlite_master").stream()
                .map(row -> row.get("name"))
                .collect(Collectors.toSet());
        hasFreshness = existing.contains(FRESHNESS);
        boolean hasChanged = false;
        for (String table : history.present().keySet()) {
            List<Map<String, Object>> found =
                    existing.contains(table) ? target.query("SELECT * FROM " + table) : List.of();
            found.forEach(row -> row.remove(MADE_UP_KEY));
            String rows = SourceHistory.textOf(found.stream());
            if (shown.containsKey(table) || !rows.isEmpty()) {
                loadedMs.putIfAbsent(table, Scheduler.time().nowMs());
                hasChanged |= !rows.equals(shown.put(table, rows));
            }
        }
        return hasChanged;
    }

    /** Returns the sets of tables that must be at one state, the smaller ones first. */
    private List<List<String>> groups() {
        List<View> views =
                history.views().stream().filter(view -> isChecked(view.table())).toList();
        List<List<String>> groups = new ArrayList<>();
        shown.keySet().stream().filter(this::isChecked).forEach(table -> groups.add(List.of(table)));
        groups.add(history.wholeTables().stream().filter(this::isChecked).toList());
        groups.addAll(views.stream()
                .collect(Collectors.groupingBy(view -> view.job, Collectors.mapping(View::table, Collectors.toList())))
                .values());
        if (!excuses.mayViewsLag()) {
            groups.add(
                    Stream.concat(history.wholeTables().stream(), views.stream().map(View::table))
                            .filter(this::isChecked)
                            .toList());
        }
        return groups;
    }

    boolean isChecked(String table) {
        return !excuses.isSplit() && !excuses.isHarmed() && !excuses.mayBeWrong(table);
    }

    private void requireOneState(List<String> group) {
        List<String> tables = group.stream().filter(shown::containsKey).toList();
        var common = new BitSet();
        common.set(0, history.last() + 1);
        tables.forEach(table -> common.and(statesOf(table)));
        if (common.isEmpty()) {
            throw Invariant.WHOLE_STATES.violation(
                    tables.size() == 1
                            ? "Table " + tables.get(0) + " shows a state that the source never had: "
                                    + history.describe(tables.get(0), shown.get(tables.get(0)))
                            : "The tables show different states: "
                                    + tables.stream()
                                            .map(table -> table + " " + statesOf(table))
                                            .toList());
        }
        int floor = tables.stream()
                .mapToInt(table -> floors.getOrDefault(table, 0))
                .max()
                .orElse(0);
        if (common.nextSetBit(floor) < 0) {
            throw Invariant.WHOLE_STATES.violation(
                    tables + " went back from the state " + floor + " to one of " + common);
        }
        tables.forEach(table -> floors.put(table, common.nextSetBit(floor)));
    }

    /** Returns the number of the source's present state. */
    public int lastOfSource() {
        return history.last();
    }

    public String positionOfSource() {
        return history.lastPosition();
    }

    /** Checks that the tables of these topics show a state of the source, or a later one. */
    public void requireAtLeast(int state, List<String> topics) {
        for (String topic : topics) {
            String table = topic.substring(topic.lastIndexOf('.') + 1);
            if (isChecked(table) && statesOf(table).nextSetBit(state) < 0) {
                Scheduler.fail(Invariant.FRESH_READS.violation(
                        "A wait from the state " + state + " has ended, though " + describe(table)));
            }
        }
    }

    private BitSet statesOf(String table) {
        return history.statesWith(table, shown.getOrDefault(table, SourceHistory.EMPTY));
    }

    private void checkFreshness() throws SQLException {
        for (Map<String, Object> row :
                hasFreshness ? target.query("SELECT * FROM " + FRESHNESS) : List.<Map<String, Object>>of()) {
            onFreshness.accept((String) row.get("TABLE_NAME"), ((Number) row.get("AS_OF")).longValue() * 1_000);
            if (row.get("SOURCE_POSITION") instanceof String position) {
                requireAt(position, (String) row.get("TABLE_NAME"));
            }
        }
    }

    private void requireAt(String position, String table) {
        if (isChecked(table)) {
            events.count("target: a table has a position");
            if (!statesOf(table).get(history.stateAt(position))) {
                throw Invariant.FRESH_READS.violation(
                        "The target names the state " + history.stateAt(position) + ", though " + describe(table));
            }
        }
    }

    /** Sets the receiver of each table's name and time in the target's own table of freshness. */
    void onFreshness(BiConsumer<String, Long> receiver) {
        onFreshness = receiver;
    }

    /** Returns the time at which a table got its first rows; {@link Long#MAX_VALUE} before that. */
    long loadedSinceMs(String table) {
        return loadedMs.getOrDefault(table, Long.MAX_VALUE);
    }

    Set<String> tables() {
        return history.present().keySet();
    }

    /** Returns the time at which the source last had the rows that a table shows; {@link Long#MAX_VALUE} if it still has them. */
    long trueUntilMs(String table) {
        BitSet states = statesOf(table);
        return states.isEmpty() ? history.createdMs(table) : history.leftMs(states.length() - 1);
    }

    /** Returns the tables that are not equal to the source's. */
    public List<String> differences() {
        return tables().stream()
                .filter(table -> !statesOf(table).get(history.last()))
                .toList();
    }

    public String describe(String table) {
        return table + " " + history.describe(table, shown.getOrDefault(table, SourceHistory.EMPTY));
    }
}
