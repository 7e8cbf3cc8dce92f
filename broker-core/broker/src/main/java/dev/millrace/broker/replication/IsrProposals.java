package dev.millrace.broker.replication;

import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.partition.IsrProposal;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionRequestData.PartitionData;
import org.apache.kafka.common.message.AlterPartitionRequestData.TopicData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the ISR proposals of all leaders to the controller, many per request, until each is decided. The replication loop only. */
final class IsrProposals {
    private static final Logger LOG = LoggerFactory.getLogger(IsrProposals.class);
    private static final long TIMEOUT_MS = 30_000;
    private static final long RETRY_MS = 200;
    private static final int PER_REQUEST_MAX = 2_000;

    /** The controller has a later state, perhaps from this very proposal. The leader goes on when the metadata brings it. */
    private static final Set<Errors> SUPERSEDED = Set.of(
            Errors.NONE,
            Errors.FENCED_LEADER_EPOCH,
            Errors.INVALID_UPDATE_VERSION,
            Errors.NEW_LEADER_ELECTED,
            Errors.UNKNOWN_TOPIC_ID,
            Errors.UNKNOWN_TOPIC_OR_PARTITION);

    private final ReplicationContext context;
    private final ControllerChannel controller;
    private final Map<TopicIdPartition, IsrProposal> undecided = new LinkedHashMap<>();
    private boolean sending;

    IsrProposals(ReplicationContext context, ControllerChannel controller) {
        this.context = context;
        this.controller = controller;
    }

    void add(IsrProposal proposal) {
        undecided.put(proposal.partition().id(), proposal);
        if (!sending) {
            sending = true;
            context.loop().execute(this::send);
        }
    }

    void clear() {
        undecided.clear();
    }

    private void send() {
        sending = !undecided.isEmpty();
        if (!sending) {
            return;
        }
        Map<Uuid, Map<Integer, IsrProposal>> sent = new LinkedHashMap<>();
        undecided.values().stream()
                .limit(PER_REQUEST_MAX)
                .forEach(proposal -> sent.computeIfAbsent(
                                proposal.partition().id().topicId(), id -> new LinkedHashMap<>())
                        .put(proposal.basis().partition(), proposal));
        AlterPartitionRequestData request = new AlterPartitionRequestData()
                .setBrokerId(context.nodeId())
                .setBrokerEpoch(context.brokerEpoch().getAsLong());
        sent.forEach((topic, proposals) -> request.topics()
                .add(new TopicData()
                        .setTopicId(topic)
                        .setPartitions(proposals.values().stream()
                                .map(IsrProposals::encode)
                                .toList())));
        controller.<AlterPartitionResponse>send(
                new AlterPartitionRequest.Builder(request),
                TIMEOUT_MS,
                ResponseCallback.on(context.loop(), response -> onResponse(sent, response.data()), this::retry));
    }

    private static PartitionData encode(IsrProposal proposal) {
        PartitionImage basis = proposal.basis();
        PartitionData data = new PartitionData()
                .setPartitionIndex(basis.partition())
                .setLeaderEpoch(basis.leaderEpoch())
                .setPartitionEpoch(basis.partitionEpoch());
        proposal.brokerEpochs()
                .forEach((broker, epoch) -> data.newIsrWithEpochs()
                        .add(new BrokerState().setBrokerId(broker).setBrokerEpoch(epoch)));
        return data;
    }

    private void onResponse(Map<Uuid, Map<Integer, IsrProposal>> sent, AlterPartitionResponseData response) {
        Errors unexpected = Errors.forCode(response.errorCode());
        for (AlterPartitionResponseData.TopicData topic : response.topics()) {
            for (AlterPartitionResponseData.PartitionData result : topic.partitions()) {
                IsrProposal proposal =
                        sent.getOrDefault(topic.topicId(), Map.of()).get(result.partitionIndex());
                Errors error = Errors.forCode(result.errorCode());
                if (proposal == null || (error != Errors.INELIGIBLE_REPLICA && !SUPERSEDED.contains(error))) {
                    unexpected = error;
                } else if (undecided.remove(proposal.partition().id(), proposal)
                        && error == Errors.INELIGIBLE_REPLICA) {
                    proposal.onRejected();
                }
            }
        }
        if (unexpected == Errors.NONE) {
            send();
        } else {
            retry(unexpected.exception());
        }
    }

    private void retry(ApiException error) {
        LOG.warn("can't change the ISR, retrying partitions={} error={}", undecided.size(), error.getMessage());
        context.loop().scheduleIn(RETRY_MS, this::send);
    }
}
