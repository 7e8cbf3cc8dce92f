package dev.millrace.broker.cluster.client;

import dev.millrace.broker.cluster.invariant.Deliveries;
import dev.millrace.broker.cluster.invariant.History;
import dev.millrace.broker.cluster.world.World;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;

/** A member of a share group. It accepts most records, releases some, and lets the locks of a few expire. */
final class ShareWorker extends Client {
    private static final int WAIT_MS_MAX = 200;
    private static final int RECORDS_MAX = 40;

    private final String memberId;
    private final TopicPartition partition;
    private final Deliveries deliveries;
    private List<AcknowledgementBatch> verdicts = List.of();
    private int memberEpoch;
    private int sessionEpoch;
    private int node;

    ShareWorker(World world, History history, String memberId, TopicPartition partition, Deliveries deliveries) {
        super(world, history);
        this.memberId = memberId;
        this.partition = partition;
        this.deliveries = deliveries;
    }

    @Override
    void round() {
        if (caller.time().oneIn(5)) {
            heartbeat();
        } else {
            fetch();
        }
    }

    private void heartbeat() {
        var request = new ShareGroupHeartbeatRequestData()
                .setGroupId(ShareQueue.GROUP)
                .setMemberId(memberId)
                .setMemberEpoch(memberEpoch)
                .setSubscribedTopicNames(List.of(Load.TOPIC));
        caller.<ShareGroupHeartbeatResponse>send(
                caller.leaderOf(Load.OFFSETS),
                new ShareGroupHeartbeatRequest.Builder(request),
                response -> {
                    memberEpoch = response.data().memberEpoch();
                    nextRound();
                },
                error -> {
                    if (error == Errors.FENCED_MEMBER_EPOCH || error == Errors.UNKNOWN_MEMBER_ID) {
                        memberEpoch = 0;
                    } else {
                        Caller.requireRetriable(error);
                    }
                    nextRound();
                });
    }

    private void fetch() {
        if (sessionEpoch == 0) {
            node = caller.time().oneIn(3) ? caller.anyNode() : caller.leaderOf(partition);
        }
        List<Long> accepted = verdicts.stream()
                .filter(batch -> batch.acknowledgeTypes().get(0) == AcknowledgeType.ACCEPT.id)
                .map(AcknowledgementBatch::firstOffset)
                .toList();
        Deliveries.Request sent = deliveries.onRequest(accepted);
        var request = request();
        verdicts = List.of();
        caller.<ShareFetchResponse>send(
                node,
                request,
                response -> {
                    sessionEpoch++;
                    response.data()
                            .responses()
                            .forEach(topic -> topic.partitions().forEach(answer -> onAnswer(sent, answer)));
                    nextRound();
                },
                error -> {
                    Caller.requireRetriable(error);
                    sessionEpoch = 0;
                    nextRound();
                });
    }

    private ShareFetchRequest.Builder request() {
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(caller.topicId());
        topic.partitions()
                .add(new ShareFetchRequestData.FetchPartition()
                        .setPartitionIndex(partition.partition())
                        .setAcknowledgementBatches(verdicts));
        var request = new ShareFetchRequestData()
                .setGroupId(ShareQueue.GROUP)
                .setMemberId(memberId)
                .setShareSessionEpoch(sessionEpoch)
                .setMaxWaitMs(WAIT_MS_MAX)
                .setMaxRecords(1 + caller.time().random().nextInt(RECORDS_MAX))
                .setBatchSize(RECORDS_MAX)
                .setShareAcquireMode((byte) caller.time().random().nextInt(2));
        request.topics().add(topic);
        return new ShareFetchRequest.Builder(request);
    }

    private void onAnswer(Deliveries.Request sent, ShareFetchResponseData.PartitionData answer) {
        if (answer.acknowledgeErrorCode() == Errors.NONE.code()) {
            deliveries.onConfirmed(sent);
        }
        verdicts = new ArrayList<>();
        for (var run : answer.acquiredRecords()) {
            for (long offset = run.firstOffset(); offset <= run.lastOffset(); offset++) {
                deliveries.onDelivered(
                        sent, offset, ShareFetchResponse.recordsOrFail(answer).batches());
                boolean fails = run.deliveryCount() <= 2 && caller.time().oneIn(5);
                if (!fails || caller.time().oneIn(2)) {
                    AcknowledgeType type = fails ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT;
                    verdicts.add(new AcknowledgementBatch()
                            .setFirstOffset(offset)
                            .setLastOffset(offset)
                            .setAcknowledgeTypes(List.of(type.id)));
                }
            }
        }
    }
}
