package dev.millrace.cli.survey;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.operations.cluster.Chunks;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.LogSizes;
import dev.millrace.operations.cluster.groups.GroupChanges;
import dev.millrace.operations.cluster.groups.GroupDetails;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.groups.Groups;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.cluster.topics.TopicChanges;
import dev.millrace.operations.cluster.topics.TopicDetails;
import dev.millrace.operations.cluster.topics.TopicSummary;
import dev.millrace.operations.cluster.topics.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.jspecify.annotations.Nullable;

/** Reads the topics and groups of a cluster for one command. Owns its client, which connects at the first use. One thread at a time. */
public final class Survey implements AutoCloseable {
    private static final int REQUEST_TIMEOUT_MS = 5_000;
    private static final int REACH_TIMEOUT_MS = 10_000;

    /** The time between the two readings of a rate. */
    private static final Duration RATE_SPAN = Duration.ofSeconds(1);

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    private final ClusterClient client;
    private final Topics topics;
    private final Map<String, Object> consumerSettings;
    private final Groups groups;
    private final Consumer<String> progress;
    private LogSizes sizes = LogSizes.UNKNOWN;
    private Deadline nextProgress = Deadline.after(PROGRESS_INTERVAL);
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

    /** Returns the chosen topics, which it reads twice for their rates. */
    public List<TopicSummary> topics(Predicate<TopicSummary> filter) throws InterruptedException {
        clusterId();
        sizes = LogSizes.read(client);
        List<TopicSummary> chosen =
                topics.list().values().stream().filter(filter).toList();
        measure("reading the offsets", "topics", chosen, topics::measure);
        Thread.sleep(RATE_SPAN.toMillis());
        return measure("reading the rates", "topics", chosen, topics::measure);
    }

    /** Returns a topic, which it reads twice for its rate. */
    public TopicDetails topic(String name) throws InterruptedException {
        clusterId();
        sizes = LogSizes.read(client);
        topics.details(name);
        Thread.sleep(RATE_SPAN.toMillis());
        return topics.details(name);
    }

    /** Returns the groups with the chosen names. */
    public List<GroupSummary> groups(Predicate<String> names) {
        return measure("reading the lag", "groups", listGroups(names), groups::measure);
    }

    /** Returns the chosen groups that have offsets in a topic, with their lag there. */
    public List<GroupSummary> groupsOf(String topic, Predicate<String> names) {
        clusterId();
        client.describe(topic);
        return measure("reading the offsets", "groups", listGroups(names), chunk -> groups.measureIn(topic, chunk));
    }

    public GroupDetails group(String name) {
        clusterId();
        return groups.details(groups.find(name));
    }

    /** Returns the frames of a live view, which the caller closes first. */
    public LiveFrames live(WorkerWatch worker, Predicate<TopicSummary> filter) {
        return new LiveFrames(new SharedCluster(client.admin(), client.address(), consumerSettings), worker, filter);
    }

    /** Returns the client, once it has reached the brokers. */
    public ClusterClient client() {
        clusterId();
        return client;
    }

    public TopicChanges topicChanges(boolean dryRun) {
        clusterId();
        return new TopicChanges(client, dryRun);
    }

    public GroupChanges groupChanges(boolean dryRun) {
        clusterId();
        return groups.changes(dryRun);
    }

    private List<GroupSummary> listGroups(Predicate<String> names) {
        clusterId();
        List<GroupSummary> chosen = groups.list().values().stream()
                .filter(group -> names.test(group.name()))
                .toList();
        groups.gap().ifPresent(gap -> progress.accept("warning: " + gap));
        return chosen;
    }

    private <T> List<T> measure(String step, String noun, List<T> listed, Function<List<T>, Map<String, T>> source) {
        List<T> measured = new ArrayList<>();
        int done = 0;
        for (List<T> chunk : Chunks.of(listed)) {
            if (done > 0 && nextProgress.hasPassed()) {
                progress.accept(step + ": " + done + " of " + listed.size() + " " + noun);
                nextProgress = Deadline.after(PROGRESS_INTERVAL);
            }
            measured.addAll(source.apply(chunk).values());
            done += chunk.size();
        }
        return measured;
    }

    @Override
    public void close() {
        client.close();
    }
}
