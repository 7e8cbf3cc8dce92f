package dev.millrace.streams.evolution;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.plan.WindowStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An aggregate of a table. It subtracts the old value of each change, so it must have added exactly the rows that the table has. A
 * {@link BackfillMark backfill} can't supply them: it may send a row twice, which would count twice.
 *
 * @param topic the aggregate's internal topic, as the topology names it
 * @param tableTopic the table's changelog, as the topology names it
 */
public record TableAggregate(String store, String topic, String tableStore, String tableTopic) {

    /** Returns one for each aggregate and each store of its table. */
    public static List<TableAggregate> of(InternalTopics topics) {
        List<PlanNode> nodes = topics.plan().subTopologies().stream()
                .flatMap(sub -> sub.nodes().stream())
                .toList();
        var aggregates = new ArrayList<TableAggregate>();
        for (PlanNode node : nodes) {
            if (node.step() instanceof TableStep.AggregateChanges aggregate) {
                StoreSpec store = aggregate.store();
                String topic = store.logged()
                        ? topics.changelog(store)
                        : topics.physical(aggregate.topic().name());
                nodes.stream()
                        .filter(each -> each.step() instanceof TableStep.GroupBy groupBy
                                && groupBy.topic().equals(aggregate.topic()))
                        .flatMap(TableAggregate::storesOfRows)
                        .filter(StoreSpec::logged)
                        .forEach(table -> aggregates.add(
                                new TableAggregate(store.name(), topic, table.name(), topics.changelog(table))));
            }
        }
        return aggregates;
    }

    /**
     * Refuses a start that is out of step with the table.
     *
     * @param renamed the topics that have another name on the brokers
     * @param continued the internal topics of the last topology
     * @throws TopologyException if the aggregate is new and its table has rows, or the reverse
     */
    public void check(Map<String, String> renamed, Set<String> continued, Predicate<String> hasRecords) {
        String own = renamed.getOrDefault(topic, topic);
        String rows = renamed.getOrDefault(tableTopic, tableTopic);
        if (!continued.contains(own) && continued.contains(rows) && hasRecords.test(rows)) {
            throw new TopologyException("Aggregate '" + store + "' is new, and would miss the rows that table '"
                    + tableStore + "' has already: put a new store before its groupBy, as in "
                    + "mapValues(row -> row, Materialized.as(\"NAME\")), which receives them all.");
        }
        if (continued.contains(own) && !continued.contains(rows) && hasRecords.test(own)) {
            throw new TopologyException("Table '" + tableStore + "' is new, so aggregate '" + store
                    + "' would keep rows that the table lacks, or count them twice: give the aggregate another name.");
        }
    }

    /** Returns the stores that the old values of a table's changes come from. Final results have no old values. */
    private static Stream<StoreSpec> storesOfRows(PlanNode table) {
        Step step = table.step();
        if (step.stores().isEmpty() || step instanceof WindowStep.SuppressUntilLimit) {
            return table.parents().stream().flatMap(TableAggregate::storesOfRows);
        }
        return step.holdsResults() ? Stream.empty() : step.stores().stream();
    }
}
