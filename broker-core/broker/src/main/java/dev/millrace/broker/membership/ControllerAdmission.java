package dev.millrace.broker.membership;

import dev.millrace.broker.config.QuorumSettings;
import dev.millrace.broker.peer.QuorumQuery;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddRaftVoterRequest;
import org.apache.kafka.common.requests.AddRaftVoterResponse;
import org.apache.kafka.common.requests.ControllerRegistrationResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.RemoveRaftVoterRequest;
import org.apache.kafka.common.requests.RemoveRaftVoterResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers a controller that has started (KIP-919), and makes it a voter if it should be one (KIP-853). Metadata loop only. */
public final class ControllerAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerAdmission.class);
    private static final int TIMEOUT_MS = 5_000;
    private static final long RETRY_MS = 200;

    /** A voter with this node's id is replaced only after such a silence. Otherwise it is another running node. */
    private static final long SILENCE_MS = 3_000;

    private final MembershipContext context;
    private final NodeIdentity identity;
    private final boolean votes;
    private final WaitLog waits;
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();

    /** @param votes whether the node adds itself to the voters; if not, an operator may */
    public ControllerAdmission(MembershipContext context, boolean votes) {
        this.context = context;
        this.identity = context.identity();
        this.votes = votes;
        this.waits = new WaitLog(context.loop(), context.onWait());
    }

    /** Any thread. */
    public CompletableFuture<Void> start() {
        check();
        return admitted;
    }

    private void check() {
        this.<DescribeQuorumResponse>send(
                QuorumQuery.request(),
                response -> QuorumQuery.stateIn(response)
                        .ifPresentOrElse(this::onQuorum, () -> retry("It has no leader.")));
    }

    private void onQuorum(DescribeQuorumResponseData.PartitionData quorum) {
        Optional<ReplicaState> entry = quorum.currentVoters().stream()
                .filter(voter -> voter.replicaId() == context.nodeId())
                .findFirst();
        long leaderNowMs = quorum.currentVoters().stream()
                .mapToLong(ReplicaState::lastFetchTimestamp)
                .max()
                .orElse(0);
        if (entry.filter(this::isThisNode).isPresent()) {
            register();
        } else if (!votes) {
            LOG.warn(
                    "This controller is not a voter: list it in the controller.quorum settings, or set {}=true",
                    QuorumSettings.AUTO_JOIN);
            register();
        } else if (entry.isEmpty()) {
            add();
        } else if (leaderNowMs - entry.get().lastFetchTimestamp() > SILENCE_MS) {
            removeFormerDisk(entry.get());
        } else {
            retry("Another running voter has node.id=" + context.nodeId() + ".");
        }
    }

    private boolean isThisNode(ReplicaState voter) {
        return voter.replicaDirectoryId().equals(Uuid.ZERO_UUID)
                || voter.replicaDirectoryId().equals(identity.metadataDirectory());
    }

    private void add() {
        AddRaftVoterRequestData request = new AddRaftVoterRequestData()
                .setClusterId(identity.clusterId())
                .setTimeoutMs(TIMEOUT_MS)
                .setVoterId(context.nodeId())
                .setVoterDirectoryId(identity.metadataDirectory());
        identity.controllerEndpoints()
                .forEach(endpoint -> request.listeners()
                        .add(new AddRaftVoterRequestData.Listener()
                                .setName(endpoint.listener())
                                .setHost(endpoint.host())
                                .setPort(endpoint.port())));
        this.<AddRaftVoterResponse>send(
                new AddRaftVoterRequest.Builder(request),
                response -> retry(response.data().errorMessage()));
    }

    private void removeFormerDisk(ReplicaState former) {
        RemoveRaftVoterRequestData request = new RemoveRaftVoterRequestData()
                .setClusterId(identity.clusterId())
                .setVoterId(former.replicaId())
                .setVoterDirectoryId(former.replicaDirectoryId());
        this.<RemoveRaftVoterResponse>send(
                new RemoveRaftVoterRequest.Builder(request),
                response -> retry(response.data().errorMessage()));
    }

    private void register() {
        this.<ControllerRegistrationResponse>send(identity.controllerRegistration(context.nodeId()), response -> {
            Errors error = Errors.forCode(response.data().errorCode());
            // Clusters with a metadata.version below 3.7 have no registrations of controllers.
            if (error == Errors.NONE || error == Errors.UNSUPPORTED_VERSION) {
                admitted.complete(null);
            } else {
                retry(error.message());
            }
        });
    }

    private <R extends AbstractResponse> void send(AbstractRequest.Builder<?> request, Consumer<R> onResponse) {
        context.controller()
                .send(request, TIMEOUT_MS, ResponseCallback.of(onResponse, error -> retry(error.getMessage())));
    }

    private void retry(@Nullable String cause) {
        waits.waiting("join the quorum", Objects.requireNonNullElse(cause, "Its voters are changing."));
        context.loop().scheduleIn(RETRY_MS, this::check);
    }
}
