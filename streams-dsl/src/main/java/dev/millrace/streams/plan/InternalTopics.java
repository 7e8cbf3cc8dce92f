package dev.millrace.streams.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Names and settings of an application's internal topics.
 *
 * @param renamed topics that keep the name which an earlier topology gave them
 */
public record InternalTopics(String applicationId, TopologyPlan plan, Map<String, String> renamed)
        implements TopicLayout {

    public InternalTopics(String applicationId, TopologyPlan plan) {
        this(applicationId, plan, Map.of());
    }

    @Override
    public InternalTopics withNames(Map<String, String> names) {
        return new InternalTopics(applicationId, plan, names);
    }

    @Override
    public List<OperatorNode> operators() {
        return plan.subTopologies().stream()
                .flatMap(sub -> sub.nodes().stream())
                .map(this::operator)
                .toList();
    }

    private OperatorNode operator(PlanNode node) {
        return new OperatorNode(
                node.name(),
                node.parents().stream().map(PlanNode::name).collect(Collectors.toSet()),
                node.step() instanceof Step.Source source
                        ? source.topics().stream().map(this::physical).collect(Collectors.toSet())
                        : Set.of(),
                node.step() instanceof Step.Sink sink ? Set.of(physical(sink.topic())) : Set.of(),
                node.step().stores().stream()
                        .filter(StoreSpec::logged)
                        .collect(Collectors.toMap(this::changelog, StoreSpec::layout)));
    }

    @Override
    public InputPlan inputPlan() {
        return InputPlan.of(this);
    }

    @Override
    public WatermarkPlan watermarkPlan() {
        return WatermarkPlan.of(this);
    }

    @Override
    public Set<String> externalInputs() {
        return plan.externalSourceTopics();
    }

    @Override
    public Set<String> globalTopics() {
        return plan.globalSubTopology().sourceTopics();
    }

    @Override
    public Set<String> repartitionTopics() {
        return plan.repartitionTopics().keySet().stream().map(this::physical).collect(Collectors.toSet());
    }

    @Override
    public @Nullable Integer subTopologyOf(String topic) {
        return plan.subTopologies().stream()
                .filter(sub -> sub.sourceTopics().stream().map(this::physical).anyMatch(topic::equals))
                .map(SubTopology::id)
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<InternalTopic> internalTopics(Map<String, Integer> inputPartitions) {
        PartitionCounts counts = PartitionCounts.resolve(plan, inputPartitions);
        var topics = new ArrayList<InternalTopic>();
        counts.repartitionTopics()
                .forEach((name, partitions) ->
                        topics.add(new InternalTopic(physical(name), partitions, repartitionConfig())));
        for (SubTopology sub : plan.subTopologies()) {
            for (StoreSpec store : sub.stores()) {
                if (store.logged()) {
                    topics.add(new InternalTopic(changelog(store), counts.tasksOf(sub), changelogConfig(store)));
                }
            }
        }
        return topics;
    }

    /** Returns the topic's name on the broker. */
    public String physical(String topic) {
        return plan.repartitionTopics().containsKey(topic) ? onBroker(topic) : topic;
    }

    public String changelog(StoreSpec store) {
        return onBroker(store.name() + "-changelog");
    }

    private String onBroker(String topic) {
        String name = applicationId + "-" + topic;
        return renamed.getOrDefault(name, name);
    }

    /**
     * Returns the settings of repartition topics. Their records are unprocessed input, so they never expire, whatever their
     * event time.
     */
    public static Map<String, String> repartitionConfig() {
        return Map.of(
                "cleanup.policy",
                "delete",
                "retention.ms",
                "-1",
                "retention.bytes",
                "-1",
                "message.timestamp.type",
                "CreateTime");
    }

    /**
     * Returns the settings of changelogs. They are compacted and never expire by time, not even for windows: records carry
     * event time, which may be years ago while the window is open. Closed windows are deleted with tombstones.
     */
    public static Map<String, String> changelogConfig(StoreSpec store) {
        var config = new LinkedHashMap<String, String>();
        config.put("cleanup.policy", "compact");
        config.put("message.timestamp.type", "CreateTime");
        config.putAll(store.topicConfig());
        return config;
    }
}
