package dev.millrace.broker.membership;

import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.peer.QuorumQuery;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.EndpointType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cluster of a node without a metadata log, which replaces Kafka's format step. The node asks all listed controllers, and joins if
 * their quorum has a leader. A cluster is founded only when <em>all</em> others say that they belong to none, so a node with a new disk never starts
 * a second one. The founder is the node with standalone data, or else the one with the lowest id. Metadata loop only.
 */
public final class QuorumDiscovery {
    private static final long TIMEOUT_MS = 2_000;
    private static final long RETRY_MS = 200;

    /** How the node gets its voters. */
    public enum Quorum {
        /** The node founds the quorum as its only voter. */
        NEW,
        /** The leader's log lists them (KIP-853). */
        DYNAMIC,
        /** controller.quorum.voters lists them. */
        STATIC
    }

    /**
     * @param clusterId null for a new cluster without an id so far
     * @param listed whether one of the addresses has turned out to be this node's
     */
    public record Outcome(@Nullable String clusterId, Quorum quorum, boolean listed) {}

    /**
     * The answer of one controller.
     *
     * @param undecidedId its node id if it has no metadata log either
     * @param clusterId empty if its directories are new
     * @param quorum its quorum if that has a leader
     */
    private record Reply(
            Node address,
            OptionalInt undecidedId,
            String clusterId,
            @Nullable Quorum quorum) {}

    private final ClusterSettings settings;
    private final Loop loop;
    private final PeerNetwork network;
    private final @Nullable String ownClusterId;
    private final boolean standalone;
    private final WaitLog waits;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final List<Reply> replies = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();

    /**
     * @param ownClusterId from the node's directories; null if they are new
     * @param standalone whether the node has the metadata of a standalone node
     */
    public QuorumDiscovery(
            ClusterSettings settings,
            Loop loop,
            PeerNetwork network,
            @Nullable String ownClusterId,
            boolean standalone,
            Consumer<String> onWait) {
        this.settings = settings;
        this.loop = loop;
        this.network = network;
        this.ownClusterId = ownClusterId;
        this.standalone = standalone;
        this.waits = new WaitLog(loop, onWait);
    }

    /** Fails with a {@link ConfigException} if the settings lead to another cluster than the data's. Any thread. */
    public CompletableFuture<Outcome> start() {
        loop.execute(this::askAll);
        return outcome;
    }

    private void askAll() {
        replies.clear();
        errors.clear();
        for (Node address : settings.quorum().addresses()) {
            var request = new DescribeClusterRequest.Builder(
                    new DescribeClusterRequestData().setEndpointType(EndpointType.CONTROLLER.id()));
            network.<DescribeClusterResponse>send(
                    address,
                    request,
                    TIMEOUT_MS,
                    ResponseCallback.on(loop, response -> onDescribed(address, response.data()), this::onError));
        }
    }

    private void onDescribed(Node address, DescribeClusterResponseData described) {
        Errors error = Errors.forCode(described.errorCode());
        if (error == Errors.NOT_CONTROLLER) {
            onReply(new Reply(address, OptionalInt.of(described.controllerId()), described.clusterId(), null));
        } else if (error == Errors.MISMATCHED_ENDPOINT_TYPE) {
            refuse(text(address)
                    + " is a broker's listener: list the controller listeners in the controller.quorum settings");
        } else if (error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            onError(error.exception(
                    text(address) + " refuses this node: add this node's principal to its super.users."));
        } else if (error != Errors.NONE) {
            onError(error.exception(text(address) + " answers with " + error + "."));
        } else {
            // The leader need not be among the listed controllers.
            DescribeClusterResponseData.DescribeClusterBroker leader =
                    described.brokers().find(described.controllerId());
            network.<DescribeQuorumResponse>send(
                    leader == null ? address : new Node(leader.brokerId(), leader.host(), leader.port()),
                    QuorumQuery.request(),
                    TIMEOUT_MS,
                    ResponseCallback.on(
                            loop,
                            response -> onReply(new Reply(
                                    address,
                                    OptionalInt.empty(),
                                    described.clusterId(),
                                    QuorumQuery.stateIn(response)
                                            .map(QuorumDiscovery::kind)
                                            .orElse(null))),
                            this::onError));
        }
    }

    private static Quorum kind(DescribeQuorumResponseData.PartitionData state) {
        return state.currentVoters().stream()
                        .allMatch(voter -> voter.replicaDirectoryId().equals(Uuid.ZERO_UUID))
                ? Quorum.STATIC
                : Quorum.DYNAMIC;
    }

    private void onReply(Reply reply) {
        replies.add(reply);
        maybeDecide();
    }

    private void onError(ApiException error) {
        errors.add(String.valueOf(error.getMessage()));
        maybeDecide();
    }

    private void maybeDecide() {
        if (replies.size() + errors.size() < settings.quorum().addresses().size()) {
            return;
        }
        List<Reply> others = replies.stream()
                .filter(reply -> !reply.undecidedId().equals(OptionalInt.of(settings.nodeId())))
                .toList();
        int withOwnId = replies.size() - others.size();
        Optional<Reply> foreign = others.stream()
                .filter(reply -> ownClusterId != null
                        && !reply.clusterId().isEmpty()
                        && !reply.clusterId().equals(ownClusterId))
                .findFirst();
        Optional<Reply> leader =
                others.stream().filter(reply -> reply.quorum() != null).findFirst();
        if (withOwnId > 1) {
            refuse("node.id=" + settings.nodeId()
                    + ": two of the listed controllers have this id. Give each node its own, and list each once");
        } else if (foreign.isPresent()) {
            refuse("log.dirs holds data of cluster " + ownClusterId + ", but "
                    + text(foreign.get().address()) + " belongs to "
                    + foreign.get().clusterId() + ": join with empty directories");
        } else if (standalone && (leader.isPresent() || !settings.controller() || !settings.broker())) {
            refuse(
                    "log.dirs holds the data of a standalone node, which can only found a new cluster as broker and controller: join with empty directories");
        } else if (leader.isPresent()) {
            outcome.complete(new Outcome(
                    leader.get().clusterId(),
                    Objects.requireNonNull(leader.get().quorum()),
                    withOwnId == 1));
        } else if (withOwnId == 1 && errors.isEmpty() && others.stream().allMatch(this::defersToThisNode)) {
            outcome.complete(new Outcome(ownClusterId, Quorum.NEW, true));
        } else {
            waits.waiting(
                    "find the cluster; a new one starts once all listed controllers run",
                    errors.isEmpty() ? "They have no leader yet." : String.join(" ", errors));
            loop.scheduleIn(RETRY_MS, this::askAll);
        }
    }

    private boolean defersToThisNode(Reply other) {
        return other.undecidedId().isPresent()
                && other.clusterId().isEmpty()
                && (ownClusterId != null || other.undecidedId().getAsInt() > settings.nodeId());
    }

    private void refuse(String message) {
        outcome.completeExceptionally(new ConfigException(message));
    }

    private static String text(Node address) {
        return Utils.formatAddress(address.host(), address.port());
    }
}
