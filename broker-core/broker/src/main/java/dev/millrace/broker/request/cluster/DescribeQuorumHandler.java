package dev.millrace.broker.request.cluster;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/** Handles DescribeQuorum (key 55): lists the voters of the metadata log. This node is the only one. */
record DescribeQuorumHandler(BrokerContext context)
        implements AdminHandler<DescribeQuorumRequest, DescribeQuorumResponseData> {

    /** The first version that identifies voters by directory and lists the nodes' addresses (KIP-853). */
    private static final short DIRECTORIES_VERSION_MIN = 2;

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_QUORUM;
    }

    @Override
    public void handle(
            ApiRequest<DescribeQuorumRequest> request, ResponseCallback<DescribeQuorumResponseData> callback) {
        DescribeQuorumResponseData response = new DescribeQuorumResponseData();
        for (DescribeQuorumRequestData.TopicData topic : request.body().data().topics()) {
            TopicData answer = new TopicData().setTopicName(topic.topicName());
            for (DescribeQuorumRequestData.PartitionData partition : topic.partitions()) {
                answer.partitions().add(describe(topic.topicName(), partition.partitionIndex(), request.version()));
            }
            response.topics().add(answer);
            if (request.version() >= DIRECTORIES_VERSION_MIN
                    && answer.partitions().stream()
                            .anyMatch(partition -> partition.errorCode() == Errors.NONE.code())) {
                response.nodes().add(thisNode());
            }
        }
        callback.answer(response);
    }

    /** Describes this node. The controller has no listener of its own: it is reached through those of the broker. */
    private DescribeQuorumResponseData.Node thisNode() {
        DescribeQuorumResponseData.Node answer = new DescribeQuorumResponseData.Node().setNodeId(context.nodeId());
        BrokerImage broker = context.image().broker(context.nodeId());
        if (broker != null) {
            for (BrokerImage.Endpoint endpoint : broker.endpoints()) {
                answer.listeners()
                        .add(new DescribeQuorumResponseData.Listener()
                                .setName(endpoint.listener())
                                .setHost(endpoint.host())
                                .setPort(endpoint.port()));
            }
        }
        return answer;
    }

    private PartitionData describe(String topic, int partition, short version) {
        PartitionData answer = new PartitionData().setPartitionIndex(partition);
        if (!topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME) || partition != 0) {
            return answer.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .setErrorMessage(Errors.UNKNOWN_TOPIC_OR_PARTITION.message());
        }
        // Every version of the image is one log entry.
        long end = context.image().version();
        answer.setLeaderId(context.nodeId())
                .setLeaderEpoch(context.metadata().controllerEpoch())
                .setHighWatermark(end);
        long nowMs = context.nowMs().getAsLong();
        answer.currentVoters()
                .add(new ReplicaState()
                        .setReplicaId(context.nodeId())
                        .setReplicaDirectoryId(
                                version < DIRECTORIES_VERSION_MIN ? Uuid.ZERO_UUID : context.metadataDirectory())
                        .setLogEndOffset(end)
                        .setLastFetchTimestamp(nowMs)
                        .setLastCaughtUpTimestamp(nowMs));
        return answer;
    }
}
