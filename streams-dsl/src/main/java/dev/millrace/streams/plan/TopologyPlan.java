package dev.millrace.streams.plan;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.plan.time.TimePolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A complete topology as data. Internal topics are named without the application's id; {@link InternalTopics} adds it.
 *
 * @param globalTables from a source to a table each; they have no tasks
 */
public record TopologyPlan(
        List<SubTopology> subTopologies,
        List<SubTopology> globalTables,
        Map<String, RepartitionTopic> repartitionTopics,
        TimePolicy time) {

    public static TopologyPlan of(
            List<PlanNode> nodes, Map<String, RepartitionTopic> repartitionTopics, TimePolicy time) {
        int[] group = new int[nodes.size()];
        for (PlanNode node : nodes) {
            group[node.index()] = node.index();
            for (PlanNode input : node.inputs()) {
                unite(group, node.index(), input.index());
            }
        }
        var grouped = new LinkedHashMap<Integer, List<PlanNode>>();
        for (PlanNode node : nodes) {
            grouped.computeIfAbsent(rootOf(group, node.index()), root -> new ArrayList<>())
                    .add(node);
        }
        var subTopologies = new ArrayList<SubTopology>();
        var globalTables = new ArrayList<SubTopology>();
        Map<Boolean, List<List<PlanNode>>> byGlobal = grouped.values().stream()
                .collect(Collectors.partitioningBy(
                        members -> members.get(members.size() - 1).step() instanceof Step.GlobalTable));
        for (List<PlanNode> members : requireNonNull(byGlobal.get(false))) {
            subTopologies.add(new SubTopology(subTopologies.size(), List.copyOf(members)));
        }
        for (List<PlanNode> members : requireNonNull(byGlobal.get(true))) {
            globalTables.add(new SubTopology(subTopologies.size() + globalTables.size(), List.copyOf(members)));
        }
        var plan = new TopologyPlan(
                List.copyOf(subTopologies), List.copyOf(globalTables), Map.copyOf(repartitionTopics), time);
        plan.requireOwnGlobalTopics();
        return plan;
    }

    private void requireOwnGlobalTopics() {
        Set<String> read = externalSourceTopics();
        for (SubTopology table : globalTables) {
            if (!read.addAll(table.sourceTopics())) {
                throw new TopologyException("Topic '" + String.join("", table.sourceTopics())
                        + "' is read twice, once as a global table: read it once and use the table twice.");
            }
        }
    }

    /** Returns a sub-topology, or the {@link #globalSubTopology}, by its id. */
    public SubTopology subTopology(int id) {
        return id < subTopologies.size() ? subTopologies.get(id) : globalSubTopology();
    }

    /** Returns the nodes of all global tables, which one task of each instance runs. */
    public SubTopology globalSubTopology() {
        return new SubTopology(
                subTopologies.size(),
                globalTables.stream().flatMap(table -> table.nodes().stream()).toList());
    }

    /** Returns the topics that tasks read and that must exist before the application starts. */
    public Set<String> externalSourceTopics() {
        var topics = new LinkedHashSet<String>();
        subTopologies.forEach(sub -> topics.addAll(sub.sourceTopics()));
        topics.removeAll(repartitionTopics.keySet());
        return topics;
    }

    /** Returns the external topics that are only read into tables, without those of global tables. */
    public Set<String> topicsReadAsTables() {
        Set<String> tables = new HashSet<>(
                SubTopology.topicsReadBy(nodes().filter(this::endsInTables).toList()));
        tables.removeAll(repartitionTopics.keySet());
        return tables;
    }

    /** A table of classes selects its key, and is repartitioned. */
    private boolean endsInTables(PlanNode node) {
        Step step = node.step();
        List<PlanNode> next = List.of();
        if (step instanceof Step.Sink sink && repartitionTopics.containsKey(sink.topic())) {
            next = nodes().filter(other -> other.step() instanceof Step.Source source
                            && source.topics().contains(sink.topic()))
                    .toList();
        } else if (step instanceof Step.Source
                || step instanceof StreamStep.SelectKey
                || step instanceof StreamStep.DropNullKeys) {
            next = nodes().filter(other -> other.parents().contains(node)).toList();
        }
        return step instanceof TableStep.ToTable
                || (step instanceof RelationStep.Read read && read.keyed())
                || (!next.isEmpty() && next.stream().allMatch(this::endsInTables));
    }

    private Stream<PlanNode> nodes() {
        return subTopologies.stream().flatMap(sub -> sub.nodes().stream());
    }

    /** Returns the external topics whose records reach a table that a stream looks up, without those of global tables. */
    public Set<String> tableTopics() {
        var topics = new InternalTopics("", this);
        var read = new HashSet<String>();
        for (SubTopology sub : subTopologies) {
            Map<PlanNode, TopicFlow.Feed> feeds = TopicFlow.feedsOf(sub, topics);
            for (PlanNode node : sub.nodes()) {
                if (node.step() instanceof JoinStep.WithTable join) {
                    read.addAll(requireNonNull(feeds.get(join.table())).topics());
                } else if (node.step() instanceof RelationStep.Lookup lookup) {
                    read.addAll(requireNonNull(feeds.get(lookup.index())).topics());
                }
            }
        }
        read.addAll(TopicFlow.of(topics).upstreamOf(read));
        read.retainAll(externalSourceTopics());
        return read;
    }

    /** Returns the external topics that the application writes to. */
    public Set<String> externalSinkTopics() {
        var topics = new LinkedHashSet<String>();
        subTopologies.forEach(sub -> topics.addAll(sub.sinkTopics()));
        topics.removeAll(repartitionTopics.keySet());
        return topics;
    }

    /** Returns whether a step may have to send the existing rows of a table. */
    public boolean hasBackfills() {
        return hasStep(step -> !step.backfills().isEmpty());
    }

    /** Returns whether a step makes final results of updates, which caches may keep from it until a commit. */
    public boolean suppressesUntilWindowsClose() {
        return hasStep(WindowStep.SuppressUntilClosed.class::isInstance);
    }

    /** Returns whether event time closes the windows of a relation. */
    public boolean expiresRelations() {
        return hasStep(step -> step instanceof RelationStep.Stateful stateful && stateful.expires());
    }

    /** Returns whether the topology is translated from SQL. */
    public boolean isQuery() {
        return hasStep(step -> step instanceof RelationStep.Read);
    }

    /** Returns whether it is that of a query with {@code now()}. */
    public boolean readsClock() {
        return hasStep(step -> step instanceof RelationStep.Timed);
    }

    private boolean hasStep(Predicate<Step> isWanted) {
        return nodes().anyMatch(node -> isWanted.test(node.step()));
    }

    /** Returns the topology as text, in the format of Kafka Streams' {@code Topology#describe}. */
    public String describe() {
        return PlanDescription.of(this);
    }

    private static int rootOf(int[] group, int index) {
        int root = index;
        while (group[root] != root) {
            root = group[root];
        }
        return root;
    }

    private static void unite(int[] group, int one, int other) {
        int first = rootOf(group, one);
        int second = rootOf(group, other);
        group[Math.max(first, second)] = Math.min(first, second);
    }
}
