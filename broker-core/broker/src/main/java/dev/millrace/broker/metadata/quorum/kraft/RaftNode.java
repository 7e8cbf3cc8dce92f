package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.config.QuorumSettings;
import dev.millrace.broker.metadata.quorum.MetadataDirectory;
import dev.millrace.broker.peer.PeerTraffic;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.fault.FaultHandlerException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns this node's replica of the metadata log, as a voter or an observer. Any thread. */
public final class RaftNode {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    private static final int FETCH_WAIT_MS_MAX = 500;
    private static final int RESIGN_MS_MAX = 2_000;

    /** Followers get their last response at the same moment. With equal timeouts they would split the vote. */
    private static final int STAGGER_MS = 100;

    private static final int STAGGER_STEPS = 5;

    /** By default a million records: about 100 MB, or two months of an idle cluster. */
    private static final int SNAPSHOT_BYTES_PER_KEPT_RECORD = 20;

    private final RaftEnvironment environment;
    private final RaftMember member;
    private final ListenerName listener;
    private final LoopTime time;
    private final RaftDriver driver;
    private final QuorumLog log;
    private final long keptRecordsMax;
    private final Metrics metrics;
    private final PeerTraffic traffic = new PeerTraffic();
    private final KafkaRaftClient<ApiMessageAndVersion> client;
    private final Set<String> strangers = ConcurrentHashMap.newKeySet();

    /**
     * Opens the log. Blocks on the disk.
     *
     * @param staticVoters count only while the log lists no voters
     */
    public RaftNode(QuorumSettings settings, RaftMember member, List<Node> staticVoters, RaftEnvironment environment)
            throws IOException {
        this.environment = environment;
        this.member = member;
        this.listener = new ListenerName(settings.listener());
        this.time = new LoopTime(environment.loop());
        this.metrics = new Metrics(time);
        this.driver = new RaftDriver(environment.loop(), cause -> fail("the metadata log has failed", cause));
        this.log = new QuorumLog(environment.disk(), time::milliseconds);
        this.keptRecordsMax = settings.snapshotBytes() / SNAPSHOT_BYTES_PER_KEPT_RECORD;
        try {
            this.client = newClient(settings);
            client.initialize(
                    staticVoters.stream().collect(Collectors.toMap(Node::id, RaftNode::address)),
                    new ReachableLeaderStore(
                            new ElectionFile(environment.disk(), MetadataDirectory.NAME), this::isReachable),
                    metrics,
                    ignoresStaticVoters -> {});
        } catch (RuntimeException e) {
            Utils.closeQuietly(log, "the metadata log");
            throw e;
        }
    }

    /** The public constructor fixes a blocking queue, buffers of 8 MiB and an unseeded random generator, so this calls the full one. */
    @SuppressWarnings("unchecked")
    private KafkaRaftClient<ApiMessageAndVersion> newClient(QuorumSettings settings) {
        Map<String, Integer> values = new HashMap<>(settings.raft());
        values.merge(
                QuorumConfig.QUORUM_FETCH_TIMEOUT_MS_CONFIG,
                member.nodeId() % STAGGER_STEPS * STAGGER_MS,
                Integer::sum);
        QuorumConfig config = new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, values, false));
        Object[] arguments = {
            OptionalInt.of(member.nodeId()),
            member.directoryId(),
            MetadataRecordSerde.INSTANCE,
            new RaftChannel(
                    environment.network().countedIn(traffic), listener, config.requestTimeoutMs(), this::onRefused),
            driver,
            log,
            new SmallBuffers(),
            time,
            time,
            Math.min(FETCH_WAIT_MS_MAX, config.fetchTimeoutMs() / 4),
            !member.listeners().isEmpty(),
            member.clusterId(),
            settings.addresses().stream().map(RaftNode::address).toList(),
            member.endpoints(),
            Feature.KRAFT_VERSION.supportedVersionRange(),
            new LogContext("[quorum node=" + member.nodeId() + "] "),
            environment.random(),
            config
        };
        Constructor<?> full = Stream.of(KafkaRaftClient.class.getDeclaredConstructors())
                .max(Comparator.comparingInt(Constructor::getParameterCount))
                .orElseThrow();
        try {
            full.setAccessible(true);
            return (KafkaRaftClient<ApiMessageAndVersion>) full.newInstance(arguments);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "The class path has another version of kafka-raft than this release needs", e);
        }
    }

    /** Suspends the trimming of the log, up to a limit. A broker that is away needs its records to learn which replicas it may delete. */
    void keepLog(boolean keep) {
        log.keepRecords(keep ? keptRecordsMax : 0);
    }

    private boolean isReachable(int node) {
        return node == member.nodeId() || client.voterNode(node, listener).isPresent();
    }

    private static InetSocketAddress address(Node node) {
        return InetSocketAddress.createUnresolved(node.host(), node.port());
    }

    private void onRefused(Node node, Errors error) {
        String address = Utils.formatAddress(node.host(), node.port());
        if (!strangers.add(address + " " + error)) {
            return;
        }
        if (error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            LOG.error("{} refuses this node's requests: add this node's principal to its super.users", address);
        } else {
            LOG.error(
                    "{} belongs to another cluster than this node's data, {}: correct the controller.quorum settings or log.dirs",
                    address,
                    member.clusterId());
        }
    }

    public void start() {
        driver.start(client);
    }

    KafkaRaftClient<ApiMessageAndVersion> client() {
        return client;
    }

    public Time time() {
        return time;
    }

    /** Returns the metrics of kafka-raft. */
    public Map<MetricName, ? extends Metric> metrics() {
        return metrics.metrics();
    }

    /** Returns the counts of this node's requests to the quorum. */
    public PeerTraffic traffic() {
        return traffic;
    }

    public RaftMember member() {
        return member;
    }

    RaftEnvironment environment() {
        return environment;
    }

    /** Reports a fault that the node can't survive, and returns it for throwing. */
    RuntimeException fail(String message, @Nullable Throwable cause) {
        LOG.error(message, cause);
        environment
                .onFailure()
                .accept(environment.disk().describe(MetadataDirectory.NAME) + ": " + message + " (" + cause
                        + "). Check its disk, then restart the node");
        return new FaultHandlerException(message, cause);
    }

    /** Returns the controller listener of the quorum's leader, if both are known. */
    public Optional<Node> leader() {
        OptionalInt id = client.leaderAndEpoch().leaderId();
        return id.isEmpty() ? Optional.empty() : client.voterNode(id.getAsInt(), listener);
    }

    public int epoch() {
        return client.leaderAndEpoch().epoch();
    }

    /** Handles a request of the Raft protocol. */
    public CompletableFuture<ApiMessage> handle(String listenerName, RequestHeader header, ApiMessage request) {
        if (!driver.isRunning() || isResignationOfUnknownLeader(request)) {
            return CompletableFuture.failedFuture(Errors.BROKER_NOT_AVAILABLE.exception());
        }
        var inbound = new RaftRequest.Inbound(
                new ListenerName(listenerName),
                header.correlationId(),
                header.apiVersion(),
                request,
                time.milliseconds());
        client.handle(inbound);
        return inbound.completion.thenApply(RaftMessage::data);
    }

    /** A resignation may lack the leader's address. kafka-raft fails on it unless the log has one, which a new disk does not. */
    private boolean isResignationOfUnknownLeader(ApiMessage request) {
        return request instanceof EndQuorumEpochRequestData resignation
                && resignation.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> !isReachable(partition.leaderId()));
    }

    /** Lets another voter take over if this one leads, then closes the log. */
    public CompletableFuture<Void> stop() {
        CompletableFuture<Void> resigned =
                driver.isRunning() ? client.shutdown(RESIGN_MS_MAX) : CompletableFuture.completedFuture(null);
        // Without a majority there is no successor, and the wait for one times out.
        return resigned.exceptionally(noSuccessor -> null)
                .thenRun(driver::stop)
                .thenRunAsync(log::close, environment.loop());
    }
}
