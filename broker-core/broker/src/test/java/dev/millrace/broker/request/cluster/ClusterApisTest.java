package dev.millrace.broker.request.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.request.TestBroker;
import java.util.List;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ClusterApisTest {

    private final TestBroker broker = new TestBroker();

    @Nested
    class Describe_cluster {

        @Test
        void returns_the_brokers() {
            DescribeClusterResponseData response = broker.send(
                            new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true),
                            DescribeClusterResponse.class)
                    .data();

            assertThat(response.clusterId()).isEqualTo("the-cluster");
            assertThat(response.brokers()).hasSize(1);
            assertThat(response.clusterAuthorizedOperations()).isPositive();
        }

        @Test
        void refuses_to_describe_controllers() {
            assertThat(broker.send(
                                    new DescribeClusterRequestData().setEndpointType((byte) 2),
                                    DescribeClusterResponse.class)
                            .data()
                            .errorCode())
                    .isEqualTo(Errors.MISMATCHED_ENDPOINT_TYPE.code());
        }
    }

    @Test
    void describe_quorum_returns_one_voter() {
        DescribeQuorumRequestData request = new DescribeQuorumRequestData();
        request.topics()
                .add(new DescribeQuorumRequestData.TopicData()
                        .setTopicName("__cluster_metadata")
                        .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData().setPartitionIndex(0))));

        DescribeQuorumResponseData.PartitionData partition = broker.send(request, DescribeQuorumResponse.class)
                .data()
                .topics()
                .get(0)
                .partitions()
                .get(0);

        assertThat(partition.leaderId()).isEqualTo(1);
        assertThat(partition.currentVoters())
                .singleElement()
                .satisfies(voter -> assertThat(voter.replicaDirectoryId()).isEqualTo(TestBroker.METADATA_DIRECTORY));
    }
}
