package dev.millrace.streams.process;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.plan.ForeignKeyStep;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.record.stored.InferredSerde;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Refuses a join, or a store of merged streams, whose inputs are partitioned by different bytes of their keys. Equal keys would not meet.
 * Only a task can tell, since the default serde decides whether a repartition topic uses the inferred one.
 */
final class JoinKeys {

    private JoinKeys() {}

    static void check(PlanNode node, Defaults defaults) {
        Step step = node.step();
        // A processor may ignore the keys.
        if (!step.isJoin() && (step.stores().isEmpty() || step instanceof StreamStep.RunProcessor)) {
            return;
        }
        var sources = new ArrayList<Step.Source>();
        var seen = new HashSet<PlanNode>();
        collect(node, seen, sources);
        step.lookups().forEach(table -> collect(table, seen, sources));
        Step.Source inferred = null;
        Step.Source other = null;
        for (Step.Source source : sources) {
            Serde<?> serde = defaults.keySerde(source.keySerde());
            if (serde instanceof InferredSerde) {
                inferred = source;
            } else if (!(serde instanceof Serdes.StringSerde)) { // The inferred serde has the same bytes for text.
                other = source;
            }
        }
        if (inferred != null && other != null) {
            throw new TopologyException(
                    "Operator '" + node.name() + "' would miss matches: the keys of " + other.topics()
                            + " have a serde, and those of " + inferred.topics()
                            + " have the inferred one. Read both as classes, "
                            + "or give both the same key serde (Grouped, Repartitioned or Materialized).");
        }
    }

    /** Collects the sources whose keys have decided the partitions of a node's records. */
    private static void collect(PlanNode node, Set<PlanNode> seen, List<Step.Source> sources) {
        if (!seen.add(node)) {
            return;
        } else if (node.step() instanceof Step.Source source) {
            sources.add(source);
        } else if (node.step() instanceof ForeignKeyStep) {
            // The other parent reads messages, which are sent to the partitions of this one.
            collect(node.parents().get(node.parents().size() - 1), seen, sources);
        } else {
            node.parents().forEach(parent -> collect(parent, seen, sources));
        }
    }
}
