package dev.millrace.streams.stage;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.GlobalKTable;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RepartitionTopic;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.plan.time.TimePolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The topology while the program builds it: its nodes in program order, and its repartition topics. */
public final class TopologyGraph {

    static final String REPARTITION_SUFFIX = "-repartition";
    private static final String SOURCE_PREFIX = "KSTREAM-SOURCE-";

    final NodeNames names = new NodeNames();

    private final List<PlanNode> nodes = new ArrayList<>();
    private final Map<String, PlanNode> byName = new LinkedHashMap<>();
    private final Map<String, RepartitionTopic> repartitionTopics = new LinkedHashMap<>();
    private final Map<String, PlanNode> stores = new LinkedHashMap<>();
    private final List<PlanNode> sources = new ArrayList<>();
    private final Set<String> tableTopics = new HashSet<>();
    /** The repartition topics by the nodes that read them. */
    private final Map<PlanNode, Repartitioning> repartitioned = new LinkedHashMap<>();

    /** Starts a stream from external topics. */
    public <K, V> KStream<K, V> stream(List<String> topics, Consumed<K, V> consumed) {
        String name = names.or(consumed.name(), SOURCE_PREFIX);
        PlanNode source = sourceOf(topics, name, consumed);
        return new StreamStage<>(this, source, consumed.keySerde(), consumed.valueSerde(), false);
    }

    /** Starts a table from an external topic. */
    public <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed, Materialized<K, V> materialized) {
        String storeName = names.ofStore(materialized, topic + "-");
        String sourceName = consumed.name() != null ? consumed.name() + "-source" : names.next(SOURCE_PREFIX);
        String name = names.or(consumed.name(), "KTABLE-SOURCE-");
        var read = new Consumed<>(
                Options.or(consumed.keySerde(), materialized.keySerde()),
                Options.or(consumed.valueSerde(), materialized.valueSerde()),
                consumed.timestampExtractor(),
                null);
        tableTopics.add(topic);
        PlanNode source = sourceOf(List.of(topic), sourceName, read);
        return TableStage.stored(
                this, source, name, storeName, Options.withSerdes(materialized, read.keySerde(), read.valueSerde()));
    }

    /** Starts a global table from an external topic. */
    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed, Materialized<K, V> materialized) {
        return GlobalTableStage.add(this, topic, consumed, materialized);
    }

    /** Returns the plan of the topology built so far. */
    public TopologyPlan plan(TimePolicy time) {
        return TopologyPlan.of(nodes, repartitionTopics, time);
    }

    /** Returns the source of a topic that is read as classes. */
    PlanNode typedSource(List<String> topics, Consumed<?, ?> consumed) {
        return sourceOf(topics, names.or(consumed.name(), SOURCE_PREFIX), consumed);
    }

    private <K, V> PlanNode sourceOf(List<String> topics, String name, Consumed<K, V> consumed) {
        if (topics.isEmpty()) {
            throw new TopologyException("A stream needs at least one topic to read.");
        }
        for (PlanNode source : sources) {
            List<String> read = ((Step.Source) source.step()).topics();
            if (read.equals(topics)) {
                TypedSources.requireSame((Step.Source) source.step(), consumed);
                if (tableTopics.containsAll(topics)) {
                    SharedSources.requireCompatible((Step.Source) source.step(), consumed);
                }
                return source;
            }
            for (String topic : topics) {
                if (read.contains(topic)) {
                    throw new TopologyException(
                            "Topic '" + topic + "' is read twice, together with different other topics (" + read
                                    + " and " + topics + "): read it once and use the stream twice.");
                }
            }
        }
        var step = new Step.Source(
                List.copyOf(topics), consumed.keySerde(), consumed.valueSerde(), consumed.timestampExtractor());
        PlanNode source = add(name, step);
        sources.add(source);
        return source;
    }

    PlanNode add(String name, Step step, PlanNode... parents) {
        var node = new PlanNode(nodes.size(), name, step, List.of(parents));
        if (byName.putIfAbsent(name, node) != null) {
            throw new TopologyException("Two operators are named '" + name + "': names must be unique in a topology.");
        }
        for (StoreSpec store : step.stores()) {
            if (stores.putIfAbsent(store.name(), node) != null) {
                throw new TopologyException(
                        "Two stores are named '" + store.name() + "': names must be unique in a topology.");
            }
        }
        nodes.add(node);
        return node;
    }

    boolean hasOperator(String name) {
        return byName.containsKey(name);
    }

    /** Returns the node that writes a store, or null. */
    @Nullable
    PlanNode ownerOf(String store) {
        return stores.get(store);
    }

    /**
     * Ends a sub-topology with a repartition topic and starts the next one. Returns the first node of the new sub-topology.
     */
    PlanNode repartition(PlanNode parent, Repartition repartition) {
        String topic = repartition.prefix().endsWith(REPARTITION_SUFFIX)
                ? repartition.prefix()
                : repartition.prefix() + REPARTITION_SUFFIX;
        String sinkName = names.next("KSTREAM-SINK-");
        String filterName = names.next("KSTREAM-FILTER-");
        String sourceName = names.next(SOURCE_PREFIX);
        boolean numbered = repartition.prefix().matches("KSTREAM.*-[0-9]{10}");
        if (!numbered) {
            sinkName = topic + "-sink";
            filterName = topic + "-filter";
            sourceName = topic + "-source";
        }
        declare(topic, repartition);
        PlanNode filter = add(filterName, new StreamStep.DropNullKeys(topic), parent);
        add(sinkName, new Step.Sink(topic, repartition.keySerde(), repartition.valueSerde()), filter);
        PlanNode source = add(
                sourceName, new Step.Source(List.of(topic), repartition.keySerde(), repartition.valueSerde(), null));
        repartitioned.put(source, new Repartitioning(topic, parent, repartition));
        return source;
    }

    /** Adds a repartition topic for the records that an operator has encoded, and returns the node that reads it. It uses up no numbers. */
    PlanNode through(PlanNode parent, Step.Sink sink) {
        return through(parent, sink, null);
    }

    PlanNode through(PlanNode parent, Step.Sink sink, @Nullable Integer partitions) {
        String topic = sink.topic();
        var options = new Repartition(topic, sink.keySerde(), sink.valueSerde(), partitions);
        declare(topic, options);
        add(topic + "-sink", sink, parent);
        PlanNode source =
                add(topic + "-source", new Step.Source(List.of(topic), sink.keySerde(), sink.valueSerde(), null));
        repartitioned.put(source, new Repartitioning(topic, parent, options));
        return source;
    }

    private void declare(String topic, Repartition repartition) {
        if (repartitionTopics.putIfAbsent(
                        topic, new RepartitionTopic(topic, repartition.partitions(), false, false, false))
                != null) {
            throw new TopologyException("Two groupings or repartitionings are named '" + repartition.prefix()
                    + "': names must be unique in a topology.");
        }
    }

    /** Repartitions a side of a join. Records without a key reach the join too. Joins of one stream share the topic if they need the same serdes. */
    PlanNode repartitionForJoin(PlanNode parent, Repartition repartition) {
        boolean nameTaken = false;
        for (Map.Entry<PlanNode, Repartitioning> each : repartitioned.entrySet()) {
            if (each.getValue().parent().equals(parent)) {
                Repartition existing = each.getValue().options();
                if (existing.equals(repartition)) {
                    names.skipRepartition();
                    return each.getKey();
                }
                nameTaken |= existing.prefix().equals(repartition.prefix());
            }
        }
        // The topic of a join without a name is named after its input, which other joins may have too.
        boolean needsName = nameTaken && repartition.prefix().equals(parent.name());
        PlanNode source = repartition(
                parent, needsName ? repartition.withPrefix(names.next("KSTREAM-REPARTITION-")) : repartition);
        changeTopic(source, RepartitionTopic::withNullKeys);
        return source;
    }

    /** Marks a repartition topic, given by its source, to be read before the other inputs of its tasks. */
    void readFirst(PlanNode source) {
        changeTopic(source, RepartitionTopic::withReadFirst);
    }

    /** Marks the repartition topic of a source as explicit, so that no record bypasses it. */
    void markExplicit(PlanNode source) {
        changeTopic(source, RepartitionTopic::asExplicit);
    }

    /** Returns the node whose records a source reads from a repartition topic; null for any other node. */
    @Nullable
    PlanNode beforeRepartition(PlanNode source) {
        Repartitioning above = repartitioned.get(source);
        return above == null ? null : above.parent();
    }

    /** Lets records without a key pass all repartition topics upstream of a join that has a result for them. */
    void keepNullKeysAbove(PlanNode node) {
        var seen = new HashSet<PlanNode>();
        var open = new ArrayDeque<>(List.of(node));
        while (!open.isEmpty()) {
            PlanNode next = open.remove();
            if (seen.add(next)) {
                open.addAll(next.parents());
                Repartitioning above = repartitioned.get(next);
                if (above != null) {
                    changeTopic(next, RepartitionTopic::withNullKeys);
                    open.add(above.parent());
                }
            }
        }
    }

    private void changeTopic(PlanNode source, UnaryOperator<RepartitionTopic> change) {
        repartitionTopics.computeIfPresent(
                requireNonNull(repartitioned.get(source)).topic(), (name, topic) -> change.apply(topic));
    }

    /** Starts a stream of the records that an operator can't use. */
    <K, V> KStream<K, V> sideStream(
            PlanNode operator,
            Side side,
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            boolean keyChanged) {
        // The name takes no number, so that a new side stream renames no store or topic.
        String name =
                operator.name() + "-" + side.name().toLowerCase(Locale.ROOT).replace('_', '-');
        PlanNode known = byName.get(name);
        PlanNode node = known != null && known.step() instanceof Step.SideStream
                ? known
                : add(name, new Step.SideStream(side), operator);
        return new StreamStage<>(this, node, keySerde, valueSerde, keyChanged);
    }

    private record Repartitioning(String topic, PlanNode parent, Repartition options) {}
}
