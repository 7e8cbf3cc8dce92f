package dev.millrace.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class ResponseErrorsTest {

    @Test
    void finds_the_error_of_a_whole_response() {
        assertThat(ResponseErrors.first(new HeartbeatResponseData().setErrorCode((short) 27)))
                .isEqualTo((short) 27);
    }

    @Test
    void finds_the_first_error_among_the_partitions() {
        var response = new ProduceResponseData();
        response.responses()
                .add(new TopicProduceResponse().setName("fine").setPartitionResponses(List.of(partition(0))));
        response.responses()
                .add(new TopicProduceResponse()
                        .setName("failing")
                        .setPartitionResponses(List.of(partition(0), partition(6), partition(10))));

        assertThat(ResponseErrors.first(response)).isEqualTo((short) 6);
    }

    private static PartitionProduceResponse partition(int errorCode) {
        return new PartitionProduceResponse().setErrorCode((short) errorCode);
    }

    @Test
    void finds_an_error_in_nested_lists() {
        var partition = new OffsetCommitResponseData.OffsetCommitResponsePartition().setErrorCode((short) 25);
        var topic = new OffsetCommitResponseData.OffsetCommitResponseTopic().setPartitions(List.of(partition));

        assertThat(ResponseErrors.first(new OffsetCommitResponseData().setTopics(List.of(topic))))
                .isEqualTo((short) 25);
    }

    @Test
    void reads_the_response_of_every_api() {
        for (ApiKeys api : ApiKeys.values()) {
            if (api.hasValidVersion()) {
                assertThat(ResponseErrors.first(api.messageType.newResponse()))
                        .as(api.name)
                        .isZero();
            }
        }
    }
}
