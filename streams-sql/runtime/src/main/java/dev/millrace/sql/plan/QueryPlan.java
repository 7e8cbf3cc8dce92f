package dev.millrace.sql.plan;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a job in SQL runs from. Equal plans have the same state and the same results.
 *
 * @param graceMs how late an event may be; null if results are corrected for ever
 * @param partitions of the state; with 1, one task computes all of it
 * @param revision of the form of the state: {@link #REVISION}, or 0 in the plans of earlier releases
 * @param written the tables with all columns that the views name, also those that no result needs; null if these are no further ones
 */
public record QueryPlan(
        List<View> views,
        @Nullable Long graceMs,
        int partitions,
        int revision,
        @Nullable List<Table> written) {

    /**
     * From revision 1 on, steps that keep only failing rows have no store, aggregates, outer joins and OVER hold the results of a first load, and a
     * sum counts the scales of its values only if they differ.
     */
    public static final int REVISION = 1;

    public QueryPlan(List<View> views, @Nullable Long graceMs, int partitions) {
        this(views, graceMs, partitions, REVISION, null);
    }

    public record View(Table result, Node root) {}

    /** Returns each table that is read, with the columns of all its scans. */
    public List<Table> tables() {
        return tablesBelow(roots());
    }

    /** Returns the tables with the columns that it takes to plan the same views again. A star needs their order, which the widest scan has. */
    public List<Table> tablesAsWritten() {
        return written != null
                ? written
                : tablesBelow(nodes().stream()
                        .filter(Node.Scan.class::isInstance)
                        .sorted(Comparator.comparingInt(scan -> -scan.columns().size()))
                        .toList());
    }

    /** Does the same as {@link #tables} for some nodes. */
    public static List<Table> tablesBelow(List<Node> roots) {
        Map<String, Table> byTopic = new LinkedHashMap<>();
        for (Node node : Node.inOrder(roots)) {
            if (node instanceof Node.Scan scan) {
                byTopic.merge(
                        scan.table().topic(),
                        scan.table(),
                        (one, other) -> one.withColumns(Stream.concat(one.columns().stream(), other.columns().stream())
                                .distinct()
                                .toList()));
            }
        }
        return List.copyOf(byTopic.values());
    }

    /** Returns whether the plan's tables have the same keys and values among these. They may have further columns. */
    public boolean reads(Collection<Table> present) {
        return tables().stream()
                .allMatch(own -> present.stream()
                        .anyMatch(table -> table.withColumns(own.columns()).equals(own)
                                && own.columns().stream()
                                        .allMatch(column ->
                                                table.columns().stream().anyMatch(column::fits))));
    }

    /** Returns the nodes, each after its inputs. */
    public Set<Node> nodes() {
        return Node.inOrder(roots());
    }

    private List<Node> roots() {
        return views.stream().map(View::root).toList();
    }
}
