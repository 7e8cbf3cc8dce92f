package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The foreign keys of the target, which a task reads when it first needs them. This class also predicts which rows the keys would refuse, by querying the
 * database for many rows at once. The prediction saves writes that are bound to fail. It does not replace the database's own check of each written row.
 */
public final class ForeignKeys {
    private static final int LINKS_PER_QUERY = 100;

    /** The foreign keys are cached for this multiple of the time that reading them took, since that read may take seconds with thousands of tables. */
    private static final int KEEPING_FACTOR = 50;

    private final Database database;
    private final LongSupplier clockMs;
    private final Map<TableName, List<ForeignKey>> byTable = new HashMap<>();
    private final Map<TableName, Integer> ranks = new HashMap<>();
    private @Nullable List<ForeignKey> all;
    private long keptUntilMs;

    public ForeignKeys(Database database, LongSupplier clockMs) {
        this.database = database;
        this.clockMs = clockMs;
    }

    public void forget() {
        all = null;
        byTable.clear();
        ranks.clear();
    }

    /** Forgets the cached keys once they expire. Waiting for a failed write is not enough: a newly added ON DELETE CASCADE makes no write fail. */
    public void forgetIfOld() {
        if (clockMs.getAsLong() >= keptUntilMs) {
            forget();
        }
    }

    private List<ForeignKey> all() {
        if (all == null) {
            long startMs = clockMs.getAsLong();
            all = database.unlessRefused(database.catalog()::foreignKeys).orElse(List.of());
            keptUntilMs = startMs + KEEPING_FACTOR * (clockMs.getAsLong() - startMs);
        }
        return all;
    }

    /** Returns the foreign keys in which a table is the child or the parent. */
    public List<ForeignKey> of(TableName table) {
        return byTable.computeIfAbsent(
                table,
                _ -> all().stream()
                        .filter(key -> key.child().equals(table) || key.parent().equals(table))
                        .toList());
    }

    /** Returns the keys that refer to a table. */
    public Stream<ForeignKey> to(TableName parent) {
        return of(parent).stream().filter(key -> key.parent().equals(parent));
    }

    public boolean isParent(TableName table) {
        return to(table).findAny().isPresent();
    }

    /** Returns whether a delete in a table may delete or change the rows that refer to the deleted row. */
    public boolean hasCascade(TableName table) {
        return to(table).anyMatch(key -> !key.restrictsDeletes());
    }

    /**
     * Returns a table's place in the order of writes: parents have a lower rank than their children, and the tables of a cycle have the same.
     * Deletes go in the reverse order.
     */
    public int rankOf(TableName table) {
        return ranks.computeIfAbsent(table, absent -> rankOf(table, key -> true));
    }

    /**
     * Returns a table's rank if only the foreign keys that {@code counts} accepts are considered. The rank is the number of tables that are reached by
     * following those keys from child to parent, including the table itself. For example, if items refer to orders, and orders to customers, then items have
     * rank 3.
     */
    int rankOf(TableName table, Predicate<ForeignKey> counts) {
        List<TableName> found = new ArrayList<>(List.of(table));
        for (int i = 0; i < found.size(); i++) {
            for (ForeignKey key : of(found.get(i))) {
                if (key.child().equals(found.get(i)) && counts.test(key) && !found.contains(key.parent())) {
                    found.add(key.parent());
                }
            }
        }
        return found.size();
    }

    /** Returns the conditions that foreign keys set for writing a row: an insert or update needs its parents, and a delete without a cascade needs its children gone. */
    List<Link> links(SinkRow row) {
        boolean deletes = row.action() == SinkRow.Action.DELETE;
        TableName table = row.target().table();
        List<Link> links = new ArrayList<>();
        for (ForeignKey key : of(table)) {
            if (deletes
                    ? key.restrictsDeletes() && key.parent().equals(table)
                    : key.child().equals(table)) {
                Key values = row.valuesOf(deletes ? key.parentColumns() : key.childColumns());
                if (values != null) {
                    links.add(new Link(key, deletes, values));
                }
            }
        }
        return links;
    }

    /** Returns the links whose conditions don't hold. */
    Set<Link> unmet(Collection<Link> links) {
        Set<Link> unmet = new HashSet<>();
        for (List<Link> alike : links.stream()
                .collect(Collectors.groupingBy(link -> List.of(link.key(), link.toChildren())))
                .values()) {
            for (int from = 0; from < alike.size(); from += LINKS_PER_QUERY) {
                List<Link> some = alike.subList(from, Math.min(alike.size(), from + LINKS_PER_QUERY));
                // The database may refuse the query, as when the sink lacks the right to read the table. The conditions
                // then count as met, and the blocked rows show up when the database refuses to write them.
                database.unlessRefused(() -> ask(some)).ifPresent(unmet::addAll);
            }
        }
        return unmet;
    }

    private List<Link> ask(List<Link> alike) {
        ForeignKey key = alike.get(0).key();
        boolean toChildren = alike.get(0).toChildren();
        TableName table = toChildren ? key.child() : key.parent();
        String where = database.dialect().where(toChildren ? key.childColumns() : key.parentColumns());
        var keys = alike.stream().map(link -> link.values().values()).toList();
        BitSet found = database.call(
                handle -> new ValueStatements(handle.getConnection(), database.dialect()).exist(table, where, keys));
        return IntStream.range(0, alike.size())
                .filter(i -> found.get(i) == toChildren)
                .mapToObj(alike::get)
                .toList();
    }
}
