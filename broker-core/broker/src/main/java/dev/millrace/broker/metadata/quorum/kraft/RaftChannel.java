package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.BeginQuorumEpochRequest;
import org.apache.kafka.common.requests.EndQuorumEpochRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchSnapshotRequest;
import org.apache.kafka.common.requests.UpdateRaftVoterRequest;
import org.apache.kafka.common.requests.VoteRequest;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/** Sends the requests of kafka-raft over the {@link PeerNetwork}. Quorum loop only. */
final class RaftChannel implements NetworkChannel {
    /** kafka-raft would end the node over these errors, though the fault may be in the settings of the other one. */
    private static final List<Errors> REFUSALS =
            List.of(Errors.INCONSISTENT_CLUSTER_ID, Errors.CLUSTER_AUTHORIZATION_FAILED);

    private final PeerNetwork network;
    private final ListenerName listener;
    private final int timeoutMs;
    private final BiConsumer<Node, Errors> onRefused;
    private int correlationId;

    /** @param onRefused gets a node that belongs to another cluster or denies this one CLUSTER_ACTION, on any thread */
    RaftChannel(PeerNetwork network, ListenerName listener, int timeoutMs, BiConsumer<Node, Errors> onRefused) {
        this.network = network;
        this.listener = listener;
        this.timeoutMs = timeoutMs;
        this.onRefused = onRefused;
    }

    @Override
    public int newCorrelationId() {
        return correlationId++;
    }

    @Override
    public ListenerName listenerName() {
        return listener;
    }

    @Override
    public void send(RaftRequest.Outbound request) {
        ApiKeys key = ApiKeys.forId(request.data().apiKey());
        Consumer<ApiMessage> complete = data -> request.completion.complete(
                new RaftResponse.Inbound(request.correlationId(), data, request.destination()));
        network.send(
                request.destination(),
                builder(key, request.data()),
                timeoutMs,
                ResponseCallback.of(
                        response -> {
                            Optional<Errors> refusal = REFUSALS.stream()
                                    .filter(response.errorCounts()::containsKey)
                                    .findFirst();
                            if (refusal.isPresent()) {
                                onRefused.accept(request.destination(), refusal.get());
                                complete.accept(RaftUtil.errorResponse(key, Errors.BROKER_NOT_AVAILABLE));
                            } else {
                                complete.accept(response.data());
                            }
                        },
                        error -> complete.accept(RaftUtil.errorResponse(
                                key,
                                error instanceof UnsupportedVersionException
                                        ? Errors.UNSUPPORTED_VERSION
                                        : Errors.BROKER_NOT_AVAILABLE))));
    }

    private static AbstractRequest.Builder<?> builder(ApiKeys key, ApiMessage data) {
        return switch (key) {
            case FETCH -> new FetchRequest.SimpleBuilder((FetchRequestData) data);
            case FETCH_SNAPSHOT -> new FetchSnapshotRequest.Builder((FetchSnapshotRequestData) data);
            case VOTE -> new VoteRequest.Builder((VoteRequestData) data);
            case BEGIN_QUORUM_EPOCH -> new BeginQuorumEpochRequest.Builder((BeginQuorumEpochRequestData) data);
            case END_QUORUM_EPOCH -> new EndQuorumEpochRequest.Builder((EndQuorumEpochRequestData) data);
            case UPDATE_RAFT_VOTER -> new UpdateRaftVoterRequest.Builder((UpdateRaftVoterRequestData) data);
            case API_VERSIONS ->
                new ApiVersionsRequest.Builder((ApiVersionsRequestData) data, key.oldestVersion(), key.latestVersion());
            default -> throw new IllegalArgumentException("kafka-raft is not expected to send " + key);
        };
    }
}
