package dev.millrace.streams;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.plan.TopologyPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;

/** A finished topology, for an application or a test driver to run. Immutable; may be run several times. */
public final class Topology {

    private final TopologyPlan plan;
    private final List<String> discarded;

    /** The settings that a query adds to those of its application. */
    private final Map<String, ?> query;

    Topology(TopologyPlan plan) {
        this(plan, List.of(), Map.of());
    }

    private Topology(TopologyPlan plan, List<String> discarded, Map<String, ?> query) {
        this.query = query;
        this.plan = plan;
        this.discarded = discarded;
    }

    /**
     * Returns this topology with the consent to leave internal topics of an earlier one behind. It has the effect of the setting {@code
     * internal.topics.discard} wherever the program runs.
     *
     * @param topics without the application's id, such as {@code counts-changelog}
     */
    public Topology discarding(String... topics) {
        return new Topology(
                plan, Stream.concat(discarded.stream(), Stream.of(topics)).toList(), query);
    }

    /** Returns this topology as that of a query. An application then refuses to continue the state and the results of any other. */
    public Topology ofQuery(String digest) {
        return new Topology(plan, discarded, Map.of(Settings.QUERY_DIGEST, digest));
    }

    /** Returns this topology as that of a query whose {@code now()} advances in ticks. Their interval is no part of its state. */
    public Topology ofQuery(String digest, Duration tick) {
        return new Topology(
                plan, discarded, Map.of(Settings.QUERY_DIGEST, digest, Settings.QUERY_TICK_MS, tick.toMillis()));
    }

    /** Returns an application's settings with the query and the discarded topics added. */
    Map<String, ?> complete(Map<String, ?> config) {
        var completed = new HashMap<String, Object>(config);
        completed.putAll(query);
        if (discarded.isEmpty()) {
            return completed;
        }
        Object given = completed.getOrDefault(Settings.TOPICS_DISCARD, "");
        var topics = new ArrayList<Object>(
                (List<?>) ConfigDef.parseType(Settings.TOPICS_DISCARD, given, ConfigDef.Type.LIST));
        discarded.forEach(topic -> topics.add(config.get(Settings.APPLICATION_ID) + "-" + topic));
        completed.put(Settings.TOPICS_DISCARD, topics);
        return completed;
    }

    /** Returns sub-topologies, operators and stores as text, in the format of Kafka Streams' {@code Topology#describe}. */
    public String describe() {
        return plan.describe();
    }

    /** Returns the topics that the topology reads and that must exist before it runs, including those of global tables. */
    public Set<String> sourceTopics() {
        var topics = new LinkedHashSet<>(plan.externalSourceTopics());
        topics.addAll(globalTopics());
        return topics;
    }

    /** Returns the source topics of the tables that streams look up. */
    public Set<String> tableTopics() {
        var topics = new TreeSet<>(plan.tableTopics());
        topics.addAll(globalTopics());
        return topics;
    }

    /** Returns the source topics of global tables. The application's group has no offsets for them. */
    public Set<String> globalTopics() {
        return plan.globalSubTopology().sourceTopics();
    }

    /** Returns whether an operator holds results back that {@link StreamsApplication#endInput} would send. */
    public boolean holdsResults() {
        return plan.subTopologies().stream()
                .flatMap(sub -> sub.nodes().stream())
                .anyMatch(node -> node.step().holdsResults());
    }

    /** Returns the topics that the topology writes to, without the application's internal topics. */
    public Set<String> sinkTopics() {
        return plan.externalSinkTopics();
    }

    /** Returns the plan that an application runs. */
    public TopologyPlan plan() {
        return plan;
    }

    @Override
    public String toString() {
        return describe();
    }
}
