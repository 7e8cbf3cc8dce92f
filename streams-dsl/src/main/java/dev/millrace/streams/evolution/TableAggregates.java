package dev.millrace.streams.evolution;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.plan.WindowStep;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Refuses an aggregate of a table that would start out of step with the table. It subtracts the old value of each change, so it must have added
 * exactly the rows that the table has. A {@link BackfillMark backfill} can't supply them: it may send a row twice, which would count twice.
 */
public final class TableAggregates {

    private final InternalTopics topics;
    private final Set<String> continued;
    private final Predicate<String> hasRecords;

    /**
     * Creates the check of a changed topology.
     *
     * @param topics with the names on the brokers
     * @param continued the internal topics of the last topology
     */
    public TableAggregates(InternalTopics topics, Set<String> continued, Predicate<String> hasRecords) {
        this.topics = topics;
        this.continued = continued;
        this.hasRecords = hasRecords;
    }

    /** @throws TopologyException if an aggregate is new and its table has rows, or the reverse */
    public void check() {
        for (PlanNode node : nodes().toList()) {
            if (node.step() instanceof TableStep.AggregateChanges aggregate) {
                nodes().filter(each -> each.step() instanceof TableStep.GroupBy groupBy
                                && groupBy.topic().equals(aggregate.topic()))
                        .flatMap(TableAggregates::storesOfRows)
                        .filter(StoreSpec::logged)
                        .forEach(table -> check(aggregate, table));
            }
        }
    }

    private void check(TableStep.AggregateChanges aggregate, StoreSpec table) {
        StoreSpec store = aggregate.store();
        String own = store.logged()
                ? topics.changelog(store)
                : topics.physical(aggregate.topic().name());
        String rows = topics.changelog(table);
        if (!continued.contains(own) && continued.contains(rows) && hasRecords.test(rows)) {
            throw new TopologyException("Aggregate '" + store.name() + "' is new, and would miss the rows that table '"
                    + table.name() + "' has already: put a new store before its groupBy, as in "
                    + "mapValues(row -> row, Materialized.as(\"NAME\")), which receives them all.");
        }
        if (continued.contains(own) && !continued.contains(rows) && hasRecords.test(own)) {
            throw new TopologyException("Table '" + table.name() + "' is new, so aggregate '" + store.name()
                    + "' would keep rows that the table lacks, or count them twice: give the aggregate another name.");
        }
    }

    private Stream<PlanNode> nodes() {
        return topics.plan().subTopologies().stream().flatMap(sub -> sub.nodes().stream());
    }

    /** Returns the stores that the old values of a table's changes come from. Final results have no old values. */
    private static Stream<StoreSpec> storesOfRows(PlanNode table) {
        Step step = table.step();
        if (step.stores().isEmpty() || step instanceof WindowStep.SuppressUntilLimit) {
            return table.parents().stream().flatMap(TableAggregates::storesOfRows);
        }
        return step.holdsResults() ? Stream.empty() : step.stores().stream();
    }
}
