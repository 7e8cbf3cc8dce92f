package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.waiting.WaitingWriter.Outcome;
import dev.millrace.connector.jdbc.sink.waiting.WriteOrder.Write;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** One attempt to write the rows of a {@link WaitingRoom}. It marks the rows that are blocked or refused. The caller holds the room's lock. */
final class Attempt {

    private final WaitingRoom room;
    private final ForeignKeys foreignKeys;
    private final WaitingWriter writer;

    /** The table rows for which a change has failed in this attempt. Their later changes are skipped, so that the changes of one row keep their order. */
    private final Set<WaitingRow.Identity> failed = new HashSet<>();

    Attempt(WaitingRoom room, ForeignKeys foreignKeys, WaitingWriter writer) {
        this.room = room;
        this.foreignKeys = foreignKeys;
        this.writer = writer;
    }

    void run() {
        List<WaitingRow> rows = room.rows();
        Set<Link> links = new LinkedHashSet<>();
        rows.forEach(row -> links.addAll(foreignKeys.links(row.row())));
        Set<Link> unmet = foreignKeys.unmet(links);
        writeHalving(WriteOrder.of(
                rows,
                row -> foreignKeys.links(row.row()).stream()
                        .filter(unmet::contains)
                        .toList()));
        dropSuperseded();
        deleteTogether();
    }

    private void writeHalving(List<Write> planned) {
        List<Write> writes = planned.stream()
                .filter(write -> !failed.contains(write.waiting().identity))
                .toList();
        Outcome outcome =
                write(rows(writes), writes.stream().map(Write::waiting).toList());
        if (outcome == Outcome.WRITTEN) {
            return;
        }
        if (writes.size() > 1) {
            writeHalving(writes.subList(0, writes.size() / 2));
            writeHalving(writes.subList(writes.size() / 2, writes.size()));
            return;
        }
        WaitingRow row = writes.get(0).waiting();
        if (outcome == Outcome.BLOCKED || (outcome == Outcome.DUPLICATE && row.partition.mayExplainDuplicate(row))) {
            row.block(null);
        } else {
            row.state = WaitingRow.State.REFUSED;
        }
        if (row.identity != null) {
            failed.add(row.identity);
        }
    }

    /**
     * Returns the rows to send, in order. To break a cycle of foreign keys, some rows are first sent with nulls in their foreign key columns. Updates at the
     * end of the list then set the real values.
     */
    private static List<SinkRow> rows(List<Write> writes) {
        List<SinkRow> rows = new ArrayList<>();
        Set<WaitingRow.Identity> unfinished = new HashSet<>();
        for (Write write : writes) {
            rows.add(write.waiting().row().withNulls(write.nulls()));
            if (!write.nulls().isEmpty()) {
                unfinished.add(write.waiting().identity);
            }
        }
        Map<WaitingRow.Identity, List<SinkRow>> updates = new HashMap<>();
        for (Write write : writes) {
            if (unfinished.contains(write.waiting().identity)) {
                List<SinkRow> ofRow = updates.computeIfAbsent(write.waiting().identity, identity -> new ArrayList<>());
                if (write.waiting().deletes()) {
                    ofRow.clear();
                } else {
                    ofRow.add(write.waiting().row().as(SinkRow.Action.UPDATE));
                }
            }
        }
        updates.values().forEach(rows::addAll);
        return rows;
    }

    /**
     * Drops a blocked change if a later waiting change deletes or completely overwrites the same row. The blocked change might otherwise wait in vain, since
     * the source may have inserted and already deleted the parent row that it refers to.
     */
    private void dropSuperseded() {
        Map<WaitingRow.Identity, List<WaitingRow>> changes = new HashMap<>();
        List<WaitingRow> superseded = new ArrayList<>();
        for (WaitingRow row : room.rows()) {
            if (row.identity == null) {
                continue;
            }
            List<WaitingRow> earlier = changes.get(row.identity);
            if (earlier == null && row.state == WaitingRow.State.BLOCKED) {
                changes.put(row.identity, new ArrayList<>(List.of(row)));
            } else if (earlier != null) {
                if (earlier.stream().allMatch(change -> replaces(row.row(), change.row()))) {
                    superseded.addAll(earlier);
                    earlier.clear();
                }
                earlier.add(row);
            }
        }
        write(List.of(), superseded);
    }

    private static boolean replaces(SinkRow later, SinkRow earlier) {
        return (later.action() == SinkRow.Action.DELETE && (later.target().keys() == 0 || !later.deletesByValues()))
                || (later.action() == SinkRow.Action.UPSERT
                        && later.target().columns().containsAll(earlier.target().columns()));
    }

    /**
     * Runs the deletes that block each other together, in one transaction. It first sets the nullable foreign key columns of their rows to null, and then
     * deletes children before their parents.
     */
    private void deleteTogether() {
        List<WaitingRow> deletes = room.rows().stream()
                .filter(row -> row.deletes() && row.state == WaitingRow.State.BLOCKED)
                .collect(Collectors.toCollection(ArrayList::new));
        Set<TableName> tables = deletes.stream().map(WaitingRow::table).collect(Collectors.toSet());
        deletes.removeIf(row -> !tables.contains(row.awaitedTable()));
        List<SinkRow> rows = new ArrayList<>();
        Set<ForeignKey> firm = new HashSet<>();
        for (WaitingRow row : deletes) {
            Set<TableColumn> cleared = new LinkedHashSet<>();
            for (ForeignKey key : foreignKeys.of(row.table())) {
                if (key.child().equals(row.table()) && tables.contains(key.parent())) {
                    List<TableColumn> nullable = WriteOrder.nullable(row.row().target(), key);
                    cleared.addAll(nullable);
                    if (nullable.isEmpty() && !key.deferrable() && !key.parent().equals(key.child())) {
                        firm.add(key);
                    }
                }
            }
            if (!cleared.isEmpty()) {
                rows.add(row.row().clearing(List.copyOf(cleared)));
            }
        }
        Map<TableName, Integer> ranks = tables.stream()
                .collect(Collectors.toMap(table -> table, table -> foreignKeys.rankOf(table, firm::contains)));
        deletes.sort(Comparator.comparing(row -> ranks.get(row.table())));
        Collections.reverse(deletes);
        deletes.forEach(row -> rows.add(row.row()));
        write(rows, deletes);
    }

    private Outcome write(List<SinkRow> rows, List<WaitingRow> done) {
        Outcome outcome = done.isEmpty() ? Outcome.WRITTEN : writer.write(rows, done);
        if (outcome == Outcome.WRITTEN) {
            done.forEach(row -> row.partition.remove(row));
        }
        return outcome;
    }
}
