package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.waiting.ForeignKeys;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a transaction's changes from a mirror or a query to the last change of each key, and puts them in an order that foreign keys allow. Dropping a row's
 * earlier versions makes no difference to readers, who don't see the states within a transaction. The reduction saves statements: a table needs one statement
 * for its deletes and one for its upserts, however often the two alternate in the topic.
 */
final class NetChanges {

    private final ForeignKeys foreignKeys;
    private final Set<TableName> mirrored = new HashSet<>();

    /** The last table added. Most rows have the same table as the row before, so this spares a lookup in the set. */
    private @Nullable TableName lastAdded;

    NetChanges(ForeignKeys foreignKeys) {
        this.foreignKeys = foreignKeys;
    }

    /** Marks a table as one whose changes {@link #of} reduces. */
    void addMirrored(TableName table) {
        if (!table.equals(lastAdded)) {
            mirrored.add(table);
            lastAdded = table;
        }
    }

    void forget() {
        mirrored.clear();
        lastAdded = null;
        foreignKeys.forget();
    }

    /** Returns whether a delete that may cascade comes before an insert or update. The cascade could remove child rows that the later write still needs. */
    boolean cascadesBeforeWrite(List<SinkRow> rows) {
        return rows.stream()
                .dropWhile(row ->
                        !isDelete(row) || !foreignKeys.hasCascade(row.target().table()))
                .anyMatch(row -> !isDelete(row) && row.action() != SinkRow.Action.DELETE_AS_SPELLED);
    }

    boolean isMirrored(TableName table) {
        return mirrored.contains(table);
    }

    boolean hasDeferrableKeys() {
        return mirrored.stream()
                .flatMap(table -> foreignKeys.of(table).stream())
                .anyMatch(ForeignKey::deferrable);
    }

    List<SinkRow> of(List<SinkRow> rows) {
        if (mirrored.isEmpty()) {
            return rows;
        }
        Map<TableName, List<SinkRow>> byTable = new LinkedHashMap<>();
        for (SinkRow row : rows) {
            byTable.computeIfAbsent(row.target().table(), absent -> new ArrayList<>())
                    .add(row);
        }
        List<TableName> order = new ArrayList<>(byTable.keySet());
        order.sort(Comparator.comparingInt(foreignKeys::rankOf));
        List<SinkRow> net = new ArrayList<>();
        List<SinkRow> lateDeletes = new ArrayList<>();
        for (TableName table : order) {
            List<SinkRow> changes = byTable.getOrDefault(table, List.of());
            boolean isNetted = mirrored.contains(table) && replaceEachOther(changes);
            if (isNetted) {
                changes = SinkRow.lastOfEachKey(changes);
            }
            if (!mirrored.contains(table) || changes.stream().noneMatch(NetChanges::isDelete)) {
                net.addAll(changes);
            } else if (foreignKeys.isParent(table)) {
                addOfParent(changes, net, lateDeletes);
            } else if (isNetted) {
                changes.stream().filter(NetChanges::isDelete).forEach(net::add);
                changes.stream().filter(row -> !isDelete(row)).forEach(net::add);
            } else {
                net.addAll(changes);
            }
        }
        net.addAll(lateDeletes);
        return net;
    }

    /** Returns a function that does the work of {@link #of} for rows of one table without deletes. Any thread may apply it. */
    UnaryOperator<List<SinkRow>> ofWrites(TableName table) {
        boolean isMirrored = mirrored.contains(table);
        return rows -> isMirrored && replaceEachOther(rows) ? SinkRow.lastOfEachKey(rows) : rows;
    }

    /**
     * Adds the changes of a parent table to two lists. Its inserts and updates go to {@code net}. As a rule, its deletes go to {@code lateDeletes}, which run
     * after the rows of all tables. An earlier delete could cascade to children that are about to get another parent.
     *
     * <p>A delete must not run last if a later row writes the same key again. If that later row is an insert, or the rows have no key, the delete goes to
     * {@code net} in its original place. Otherwise the delete is dropped, since the later row overwrites the stored one.
     */
    private static void addOfParent(List<SinkRow> changes, List<SinkRow> net, List<SinkRow> lateDeletes) {
        List<String> identity = changes.get(0).target().identity();
        Map<@Nullable Key, SinkRow.Action> nextWrites = new HashMap<>();
        Deque<SinkRow> early = new ArrayDeque<>();
        Deque<SinkRow> late = new ArrayDeque<>();
        for (int i = changes.size() - 1; i >= 0; i--) {
            SinkRow row = changes.get(i);
            Key key = row.target().identity().equals(identity) ? row.key() : row.valuesOf(identity);
            if (!isDelete(row)) {
                nextWrites.put(key, row.action());
                early.addFirst(row);
            } else if (!nextWrites.containsKey(key)) {
                late.addFirst(row);
            } else if (key == null || nextWrites.get(key) == SinkRow.Action.INSERT) {
                early.addFirst(row);
            }
        }
        net.addAll(bySpelling(early, row -> !isDelete(row)));
        lateDeletes.addAll(0, bySpelling(late, row -> !early.isEmpty()));
    }

    /**
     * Returns the rows in a form that is safe in a table that treats different spellings of a key as equal, such as 'a' and 'A'. Suppose that the source
     * deletes 'a' and inserts 'A', and that the sink runs the delete last. A plain delete of 'a' would then remove the new row 'A' and its children.
     *
     * <p>So a write at risk is followed by a {@code RESPELL}, which gives the stored key the spelling of that write. A delete at risk becomes a
     * {@code DELETE_AS_SPELLED}, which finds only a key with exactly its own spelling.
     *
     * @param isAtRisk whether a row needs this treatment
     */
    static List<SinkRow> bySpelling(Collection<SinkRow> rows, Predicate<SinkRow> isAtRisk) {
        List<SinkRow> sent = new ArrayList<>();
        List<SinkRow> respellings = new ArrayList<>();
        for (SinkRow row : rows) {
            if (!isAtRisk.test(row) || row.deletesByValues() || row.spelledKeys().length == 0) {
                sent.add(row);
            } else if (isDelete(row)) {
                sent.addAll(respellings);
                respellings.clear();
                sent.add(row.as(SinkRow.Action.DELETE_AS_SPELLED));
            } else {
                sent.add(row);
                respellings.add(row.as(SinkRow.Action.RESPELL));
            }
        }
        sent.addAll(respellings);
        return sent;
    }

    /**
     * Returns whether it is enough to write the last row of each key. That is so if each row is an upsert or a delete, all upserts have the same columns, and
     * all rows have the same key columns, with values that Java can compare. Returns false for an empty list.
     */
    @SuppressWarnings("ReferenceEquality") // Rows with the same columns share one Target.
    private static boolean replaceEachOther(List<SinkRow> rows) {
        Target upserted = null;
        Target deleted = null;
        for (SinkRow row : rows) {
            if (row.action() == SinkRow.Action.UPSERT && (upserted == null || upserted == row.target())) {
                upserted = row.target();
            } else if (row.action() == SinkRow.Action.DELETE && (deleted == null || deleted == row.target())) {
                deleted = row.target();
            } else {
                return false;
            }
            if (!row.hasPlainKey()) {
                return false;
            }
        }
        return !rows.isEmpty()
                && (upserted == null || deleted == null || upserted.keyColumns().equals(deleted.keyColumns()));
    }

    private static boolean isDelete(SinkRow row) {
        return row.action() == SinkRow.Action.DELETE;
    }
}
