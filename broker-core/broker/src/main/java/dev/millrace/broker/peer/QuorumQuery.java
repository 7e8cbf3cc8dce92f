package dev.millrace.broker.peer;

import java.util.Optional;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;

/** Builds DescribeQuorum requests and reads their responses. */
public final class QuorumQuery {
    private QuorumQuery() {}

    public static DescribeQuorumRequest.Builder request() {
        return new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
    }

    /** Returns the state of the quorum; empty unless its leader has answered. */
    public static Optional<DescribeQuorumResponseData.PartitionData> stateIn(DescribeQuorumResponse response) {
        return response.data().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .findFirst();
    }
}
