package dev.millrace.streams.plan;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The operators whose clocks wait for a watermark, and the topics that the watermarks pass. An operator waits if it closes something by event
 * time and receives records of several input partitions, since one of those may be read before another. Topics have their names on the broker.
 */
public final class WatermarkPlan {

    /** For a topology whose clocks move with each record. */
    public static final WatermarkPlan NONE = new WatermarkPlan(Map.of(), Set.of(), Map.of());

    /** A sink of a repartition topic, and the topics that its records come from. */
    public record Sender(String name, Set<String> topics) {}

    /** The operators that wait with some numbers of partitions. */
    private final Map<PlanNode, Upstream> candidates;

    private final Set<PlanNode> waiting;
    private final Map<String, List<Sender>> senders;
    private final Set<PlanNode> passed = new HashSet<>();
    private final Set<String> topics = new HashSet<>();

    private WatermarkPlan(
            Map<PlanNode, Upstream> candidates, Set<PlanNode> waiting, Map<String, List<Sender>> senders) {
        this.candidates = candidates;
        this.waiting = waiting;
        this.senders = senders;
        for (Upstream upstream : candidates.values()) {
            passed.addAll(upstream.nodes());
            topics.addAll(upstream.topics());
        }
    }

    /** Returns the plan for topics of several partitions. */
    static WatermarkPlan of(InternalTopics topics) {
        var feeds = new HashMap<PlanNode, TopicFlow.Feed>();
        for (SubTopology sub : topics.plan().subTopologies()) {
            feeds.putAll(TopicFlow.feedsOf(sub, topics));
        }
        List<PlanNode> closing = feeds.keySet().stream()
                .filter(node -> ClockSteps.closesByTime(node.step()))
                .toList();
        if (closing.isEmpty()) {
            return NONE;
        }
        var sinks = new HashMap<String, List<PlanNode>>();
        var senders = new HashMap<String, List<Sender>>();
        feeds.forEach((node, feed) -> {
            if (node.step() instanceof Step.Sink sink
                    && topics.plan().repartitionTopics().containsKey(sink.topic())
                    && !TopicFlow.writesDeferredWork(node)) {
                String topic = topics.physical(sink.topic());
                sinks.computeIfAbsent(topic, first -> new ArrayList<>()).add(node);
                senders.computeIfAbsent(topic, first -> new ArrayList<>()).add(new Sender(node.name(), feed.topics()));
            }
        });
        var candidates = new HashMap<PlanNode, Upstream>();
        for (PlanNode node : closing) {
            candidates.put(node, Upstream.of(node, feeds, sinks));
        }
        candidates.values().removeIf(upstream -> upstream.keepsOrder(topic -> Integer.MAX_VALUE));
        return new WatermarkPlan(candidates, candidates.keySet(), senders);
    }

    /**
     * Returns the plan in which the operators with a single input partition don't wait. The watermarks pass the same topics, so tasks that were
     * built before and after a topic has grown fit together.
     */
    public WatermarkPlan withPartitions(ToIntFunction<String> counts) {
        if (candidates.isEmpty()) {
            return this;
        }
        var unordered = new HashMap<>(candidates);
        unordered.values().removeIf(upstream -> upstream.keepsOrder(counts));
        return new WatermarkPlan(candidates, unordered.keySet(), senders);
    }

    /** Returns the plan for the given partitions, which include all of its topics. */
    public WatermarkPlan withPartitionsOf(Set<TopicPartition> partitions) {
        return withPartitions(topic -> (int)
                partitions.stream().filter(each -> each.topic().equals(topic)).count());
    }

    public boolean waits(PlanNode node) {
        return waiting.contains(node);
    }

    /** Returns whether results wait for a watermark, and not only the expiry of state. */
    public boolean delaysResults() {
        return waiting.stream().anyMatch(node -> node.step().holdsResults());
    }

    /** Returns whether a watermark passes the node. */
    public boolean passes(PlanNode node) {
        return passed.contains(node);
    }

    /** Returns the topics of the tables that the windows of a waiting operator are joined with. It waits for their watermarks too. */
    public Set<String> joinedTopics(PlanNode node) {
        return waits(node) ? requireNonNull(candidates.get(node)).joinedTopics() : Set.of();
    }

    /** Returns the topics that have watermarks. */
    public Set<String> topics() {
        return Collections.unmodifiableSet(topics);
    }

    /** Returns the sinks that the watermark of a repartition topic comes from; none for an input of the application. */
    public List<Sender> sendersTo(String topic) {
        return senders.getOrDefault(topic, List.of());
    }

    /** Returns the inputs of the application whose records meet those of the given one in an operator, including itself. */
    public Set<String> peersOf(String input) {
        return candidates.values().stream()
                .filter(upstream -> upstream.topics().contains(input))
                .flatMap(upstream -> upstream.topics().stream())
                .filter(topic -> !senders.containsKey(topic))
                .collect(Collectors.toSet());
    }

    /** Returns whether the records of several inputs of the application meet in an operator. */
    public boolean mergesInputs() {
        return topics.stream().anyMatch(topic -> peersOf(topic).size() > 1);
    }

    /** Returns the function from the timestamp of a topic's record to an event time before which no waiting operator finds it late. */
    public LongUnaryOperator lateFromMs(String topic) {
        Step[] steps = waiting.stream()
                .filter(node -> senders.containsKey(topic)
                        && requireNonNull(candidates.get(node)).topics().contains(topic))
                .map(PlanNode::step)
                .toArray(Step[]::new);
        return timestampMs -> {
            long earliestMs = Long.MAX_VALUE;
            for (Step step : steps) {
                earliestMs = Math.min(earliestMs, ClockSteps.lateFromMs(step, timestampMs));
            }
            return earliestMs;
        };
    }
}
