package dev.millrace.operations.cluster.shared;

import dev.millrace.operations.cluster.Catalog;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.LogSizes;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.groups.GroupDetails;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.groups.Groups;
import dev.millrace.operations.cluster.topics.TopicSummary;
import dev.millrace.operations.cluster.topics.Topics;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.ThreadUtils;

/**
 * Owns the snapshots of topics and groups, and the threads that load them. The threads end when no page asks. Any thread.
 *
 * <pre>{@code
 * Deadline deadline = SharedCluster.deadline();
 * Map<String, TopicSummary> topics = cluster.topics().rows(names, deadline);
 * Map<String, GroupSummary> groups = cluster.groups().rows(ids, deadline);
 * }</pre>
 */
public final class SharedCluster implements AutoCloseable {
    /** A request answers with the figures that it has after this time. */
    private static final Duration REQUEST_WAIT = Duration.ofMillis(250);

    /** The wait of a load for one broker. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final Duration SIZES_WAIT = Duration.ofMillis(200);
    private static final Duration AGE_MAX = Duration.ofSeconds(1);
    private static final int THREADS = 8;

    private final ThreadPoolExecutor background = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            30,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            ThreadUtils.createThreadFactory("console-cluster-%d", true));
    private final ClusterClient client;
    private final Snapshot<LogSizes> sizes;
    private final Topics topicSource;
    private final Groups groupSource;
    private final Catalog<TopicSummary> topics;
    private final Catalog<GroupSummary> groups;

    /** Creates the snapshots, without a request to the cluster. The caller closes the Admin client. */
    public SharedCluster(Admin admin, String address, Map<String, Object> consumerSettings) {
        background.allowCoreThreadTimeOut(true);
        client = client(admin, address);
        sizes = snapshot(() -> LogSizes.read(client));
        topicSource = new Topics(client, () -> sizes(Deadline.after(SIZES_WAIT)), SharedCluster::nowMs);
        groupSource = new Groups(client, consumerSettings);
        topics = new Catalog<>(topicSource, TopicSummary::name, background, SharedCluster::nowMs);
        groups = new Catalog<>(groupSource, GroupSummary::name, background, SharedCluster::nowMs);
    }

    /** Starts the wait of one request. */
    public static Deadline deadline() {
        return Deadline.after(REQUEST_WAIT);
    }

    /** Returns the time of the snapshots, which is no time of day. */
    public static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Returns a client that waits as long as that of the snapshots. */
    public static ClusterClient client(Admin admin, String address) {
        return new ClusterClient(admin, address, failure -> Optional.empty(), PATIENCE);
    }

    public ClusterClient client() {
        return client;
    }

    public Catalog<TopicSummary> topics() {
        return topics;
    }

    public Catalog<GroupSummary> groups() {
        return groups;
    }

    /** Returns the reader behind {@link #topics}. Its methods wait for the cluster. */
    public Topics topicSource() {
        return topicSource;
    }

    /** Returns the reader behind {@link #groups}. Its methods wait for the cluster. */
    public Groups groupSource() {
        return groupSource;
    }

    /** Reads a group, and waits for the cluster. A new group is found before the snapshot has it. */
    public GroupDetails group(String name) {
        GroupSummary listed = groups.listing(deadline()).orElse(Map.of()).get(name);
        return groupSource.details(listed == null ? groupSource.find(name) : listed);
    }

    /** Discards the figures of a topic that has changed. */
    public void invalidateTopic(String name) {
        sizes.invalidate();
        topics.invalidate(name);
    }

    public LogSizes sizes(Deadline deadline) {
        return sizes.get(deadline).map(Snapshot.Taken::value).orElse(LogSizes.UNKNOWN);
    }

    /** Returns a new snapshot that these threads load. */
    public <T> Snapshot<T> snapshot(Supplier<T> load) {
        return new Snapshot<>(load, AGE_MAX, background, SharedCluster::nowMs);
    }

    @Override
    public void close() {
        background.shutdownNow();
    }
}
