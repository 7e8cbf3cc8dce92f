package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.source.scan.Scan;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A table or the query, with its scans. A table's first round begins after those of its parents. Reading thread only. */
public final class Source {

    private final RelationRecords records;
    private final List<Scan> scans;
    private final List<Source> parents = new ArrayList<>();
    private final Runnable afterFirstRound;
    private boolean hasBeenRead;
    private boolean hasEndedFirstRound;

    Source(RelationRecords records, List<Scan> scans, Runnable afterFirstRound) {
        this.afterFirstRound = afterFirstRound;
        this.records = records;
        this.scans = scans;
    }

    /** Links the sources to their parents and returns them with the parents first. A cycle loses the key that closes it. */
    static List<Source> parentsFirst(Collection<Source> sources) {
        Map<String, Source> byTable = new HashMap<>();
        for (Source source : sources) {
            TableName table = source.records.planner().relation().table();
            if (table != null) {
                byTable.put(folded(table), source);
            }
        }
        Set<Source> visited = new HashSet<>();
        Set<Source> ordered = new LinkedHashSet<>();
        sources.forEach(source -> source.visit(byTable, visited, ordered));
        return List.copyOf(ordered);
    }

    private void visit(Map<String, Source> byTable, Set<Source> visited, Set<Source> ordered) {
        if (!visited.add(this)) {
            return;
        }
        parents.clear();
        for (TableName reference : records.planner().relation().parents()) {
            Source parent = byTable.get(folded(reference));
            if (parent != null) {
                parent.visit(byTable, visited, ordered);
                if (ordered.contains(parent)) {
                    parents.add(parent);
                }
            }
        }
        ordered.add(this);
    }

    /** SQLite reports a parent's name as the foreign key spells it. */
    private static String folded(TableName table) {
        return String.join(".", table.parts()).toLowerCase(Locale.ROOT);
    }

    public Term name() {
        return records.subject();
    }

    String topic() {
        return records.factory().topic();
    }

    Following following() {
        return records.planner().following();
    }

    /** Returns when the next step is due; never, while the source waits for a parent. */
    public long dueAtMs() {
        if (hasBeenRead && !hasEndedFirstRound) {
            return 0;
        }
        return waitsForParent()
                ? Long.MAX_VALUE
                : scans.stream().mapToLong(Scan::dueAtMs).reduce(Long.MAX_VALUE, Math::min);
    }

    /** Runs one step of each scan that is due. */
    public void step(long nowMs) {
        if (waitsForParent()) {
            return;
        }
        for (Scan scan : scans) {
            if (scan.dueAtMs() <= nowMs) {
                scan.step();
            }
        }
        hasBeenRead |= scans.stream().allMatch(Scan::isCaughtUp);
    }

    public boolean hasBeenRead() {
        return hasBeenRead;
    }

    /** Runs the checks that follow the first round, when they are due. */
    public void maybeEndFirstRound() {
        if (hasBeenRead && !hasEndedFirstRound) {
            afterFirstRound.run();
            hasEndedFirstRound = true;
        }
    }

    /** Returns whether no step will follow. */
    boolean isFinished() {
        return scans.stream().allMatch(scan -> scan.dueAtMs() == Long.MAX_VALUE);
    }

    public boolean isCaughtUp() {
        return hasEndedFirstRound && scans.stream().allMatch(Scan::isCaughtUp);
    }

    private boolean waitsForParent() {
        return !hasBeenRead && parents.stream().anyMatch(parent -> !parent.hasBeenRead);
    }
}
