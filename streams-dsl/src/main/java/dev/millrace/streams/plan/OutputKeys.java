package dev.millrace.streams.plan;

import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The meaning of the keys in an output topic, which decides whether a record replaces the one before it in a file or table. */
public enum OutputKeys {
    /** The records are the updates of a table: only the last one of a key counts. */
    TABLE,
    /** The same under keys that the program has set, which may be null. */
    REKEYED_TABLE,

    /** The keys were selected for a join or a window, and many records may have the same. */
    PARTITIONING,

    /** The program has set the keys, and many records may have the same. */
    GIVEN,
    /** Each record has the key of its input record, which has no other result. */
    INHERITED,
    /** Each record has the key of its input record, which may have several results. */
    INHERITED_BY_SEVERAL,
    /** The records are rows that a query only adds. No two have the same key. */
    UNIQUE;

    /** The way of the key from a node to the sink. */
    private enum Way {
        UNCHANGED,
        /** A later operator needs the key, and none changes it. */
        USED,
        CHANGED
    }

    private record Visit(PlanNode node, Way way) {}

    public boolean isTable() {
        return this == TABLE || this == REKEYED_TABLE;
    }

    /** Follows the records of an output topic upstream, to the operators that decide their keys. */
    public static OutputKeys of(String topic, TopologyPlan plan) {
        Set<OutputKeys> found = EnumSet.noneOf(OutputKeys.class);
        Set<Visit> seen = new HashSet<>();
        Queue<Visit> open = new ArrayDeque<>();
        writersOf(topic, plan).forEach(sink -> open.add(new Visit(sink, Way.UNCHANGED)));
        while (!open.isEmpty()) {
            Visit visit = open.remove();
            if (seen.add(visit)) {
                OutputKeys decided = decide(visit, plan);
                if (decided != null) {
                    found.add(decided);
                } else {
                    Way way = wayBefore(visit);
                    upstreamOf(visit.node(), plan).forEach(node -> open.add(new Visit(node, way)));
                }
            }
        }
        if (found.contains(PARTITIONING)) {
            return PARTITIONING;
        }
        if (found.isEmpty() || found.contains(GIVEN)) {
            return ofEvents(writersOf(topic, plan), plan);
        }
        return found.contains(REKEYED_TABLE) ? REKEYED_TABLE : TABLE;
    }

    /** Finds out where the keys of the events in some sinks come from. */
    private static OutputKeys ofEvents(List<PlanNode> sinks, TopologyPlan plan) {
        boolean several = false;
        Set<PlanNode> seen = new HashSet<>();
        Queue<PlanNode> open = new ArrayDeque<>(sinks);
        while (!open.isEmpty()) {
            PlanNode node = open.remove();
            Step step = node.step();
            if (step instanceof RelationStep.Result result && !result.retracts()) {
                return UNIQUE;
            } else if (setsKey(step) || step instanceof StreamStep.RunProcessor) {
                return GIVEN;
            }
            boolean isNew = seen.add(node);
            several |= !isNew || step instanceof StreamStep.FlatMapValues || step.isJoin() || makesTable(step);
            if (isNew) {
                open.addAll(upstreamOf(node, plan));
            }
        }
        return several ? INHERITED_BY_SEVERAL : INHERITED;
    }

    private static boolean makesTable(Step step) {
        return step instanceof TableStep
                || step instanceof WindowStep
                || step instanceof ForeignKeyStep
                || step instanceof RankStep;
    }

    /** Returns null if the operators upstream decide. */
    private static @Nullable OutputKeys decide(Visit visit, TopologyPlan plan) {
        Step step = visit.node().step();
        if (step instanceof RelationStep.Result result) {
            return result.retracts() ? TABLE : GIVEN;
        }
        if (makesTable(step)) {
            // A new key may lack the window, and the last result of a key would then hide those of other windows.
            boolean isWindowed =
                    visit.node().lineage().stream().anyMatch(node -> node.step() instanceof WindowStep.Aggregate);
            return visit.way() != Way.CHANGED ? TABLE : isWindowed ? GIVEN : REKEYED_TABLE;
        }
        if (setsKey(step) && visit.way() == Way.USED) {
            return PARTITIONING;
        }
        boolean sendsSeveral = step instanceof StreamStep.FlatMap
                || step instanceof StreamStep.FlatMapValues
                || step instanceof StreamStep.RunProcessor;
        return (sendsSeveral && visit.way() != Way.USED)
                        || upstreamOf(visit.node(), plan).isEmpty()
                ? GIVEN
                : null;
    }

    private static Way wayBefore(Visit visit) {
        Step step = visit.node().step();
        if (setsKey(step) || visit.way() == Way.CHANGED) {
            return Way.CHANGED;
        }
        return step.isJoin() || step instanceof Step.SideStream ? Way.USED : visit.way();
    }

    private static boolean setsKey(Step step) {
        return step instanceof StreamStep.SelectKey
                || step instanceof StreamStep.Map
                || step instanceof StreamStep.FlatMap;
    }

    private static List<PlanNode> upstreamOf(PlanNode node, TopologyPlan plan) {
        if (node.step() instanceof Step.Source source) {
            return source.topics().stream()
                    .filter(plan.repartitionTopics()::containsKey)
                    .flatMap(topic -> writersOf(topic, plan).stream())
                    .toList();
        }
        // A side stream has the input of its operator.
        return node.step() instanceof Step.SideStream ? node.parents().get(0).parents() : node.parents();
    }

    private static List<PlanNode> writersOf(String topic, TopologyPlan plan) {
        return plan.subTopologies().stream()
                .flatMap(sub -> sub.nodes().stream())
                .filter(node ->
                        node.step() instanceof Step.Sink sink && sink.topic().equals(topic))
                .toList();
    }
}
