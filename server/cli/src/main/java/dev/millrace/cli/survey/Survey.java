package dev.millrace.cli.survey;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.console.cluster.Catalog;
import dev.millrace.console.cluster.ClusterClient;
import dev.millrace.console.cluster.LogSizes;
import dev.millrace.console.cluster.groups.GroupChanges;
import dev.millrace.console.cluster.groups.GroupDetails;
import dev.millrace.console.cluster.groups.GroupSummary;
import dev.millrace.console.cluster.groups.Groups;
import dev.millrace.console.cluster.shared.SharedCluster;
import dev.millrace.console.cluster.topics.TopicChanges;
import dev.millrace.console.cluster.topics.TopicDetails;
import dev.millrace.console.cluster.topics.TopicSummary;
import dev.millrace.console.cluster.topics.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.jspecify.annotations.Nullable;

/** Reads the topics and groups of a cluster for one command. Owns its client, which connects at the first use. One thread at a time. */
public final class Survey implements AutoCloseable {
    private static final int REQUEST_TIMEOUT_MS = 5_000;
    private static final int REACH_TIMEOUT_MS = 10_000;

    /** The time between the two readings of a rate. */
    private static final Duration RATE_SPAN = Duration.ofSeconds(1);

    /** More topics or groups take seconds. */
    private static final int QUIET_MAX = 2_000;

    private final ClusterClient client;
    private final Topics topics;
    private final Map<String, Object> consumerSettings;
    private final Groups groups;
    private final Consumer<String> progress;
    private LogSizes sizes = LogSizes.UNKNOWN;
    private @Nullable String clusterId;

    public Survey(BrokerAccess brokers, Consumer<String> progress) {
        this.client = brokers.client(REQUEST_TIMEOUT_MS);
        this.topics = new Topics(client, () -> sizes, SharedCluster::nowMs);
        this.consumerSettings = brokers.config(Map.of());
        this.groups = new Groups(client, consumerSettings);
        this.progress = progress;
    }

    /** Returns the cluster's id. As the first request, it tells a wrong address sooner than others would. */
    public String clusterId() {
        if (clusterId == null) {
            var described = client.admin().describeCluster(new DescribeClusterOptions().timeoutMs(REACH_TIMEOUT_MS));
            clusterId = String.valueOf(client.get("reach the brokers", described.clusterId()));
        }
        return clusterId;
    }

    /** Returns the chosen topics. The first reading has no rates. */
    public List<TopicSummary> topics(Predicate<TopicSummary> filter) {
        clusterId();
        sizes = LogSizes.read(client);
        return measure("topics", topics, filter);
    }

    public TopicDetails topic(String name) {
        clusterId();
        sizes = LogSizes.read(client);
        return topics.details(name);
    }

    /** Reads twice, so that topics have their rates. */
    public static <T> T withRates(Supplier<T> reading) throws InterruptedException {
        var unused = reading.get();
        Thread.sleep(RATE_SPAN.toMillis());
        return reading.get();
    }

    /** Returns the groups with the chosen names. */
    public List<GroupSummary> groups(Predicate<String> names) {
        clusterId();
        List<GroupSummary> found = measure("groups", groups, group -> names.test(group.name()));
        groups.gap().ifPresent(gap -> progress.accept("warning: " + gap));
        return found;
    }

    /** Returns the chosen groups that have offsets in a topic, with their lag there. */
    public List<GroupSummary> groupsOf(String topic, Predicate<String> names) {
        clusterId();
        client.describe(topic);
        return groups(names).stream()
                .filter(group -> group.topics().containsKey(topic))
                .map(group -> group.in(topic))
                .toList();
    }

    public GroupDetails group(String name) {
        clusterId();
        return groups.details(groups.find(name));
    }

    /** Returns the frames of a live view, which the caller closes first. */
    public LiveFrames live(WorkerWatch worker, Predicate<TopicSummary> filter) {
        return new LiveFrames(new SharedCluster(client.admin(), client.address(), consumerSettings), worker, filter);
    }

    public TopicChanges topicChanges(boolean dryRun) {
        clusterId();
        return new TopicChanges(client, dryRun);
    }

    public GroupChanges groupChanges(boolean dryRun) {
        clusterId();
        return groups.changes(dryRun);
    }

    private <T> List<T> measure(String noun, Catalog.Source<T> source, Predicate<T> filter) {
        List<T> listed = source.list().values().stream().filter(filter).toList();
        if (listed.size() > QUIET_MAX) {
            progress.accept("measuring " + listed.size() + " " + noun);
        }
        return List.copyOf(source.measure(listed).values());
    }

    @Override
    public void close() {
        client.close();
    }
}
