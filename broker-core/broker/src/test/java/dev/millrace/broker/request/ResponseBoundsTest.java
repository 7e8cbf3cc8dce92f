package dev.millrace.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.batch.RecordErrors;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeProducersResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.Test;

/** Small requests that would cause much work or a large response. */
class ResponseBoundsTest {

    private final TestBroker broker = new TestBroker();

    private static MemoryRecords compressed(int count, int valueBytes) {
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(0, null, new byte[valueBytes]));
        return MemoryRecords.withRecords(Compression.zstd().build(), records);
    }

    private List<PartitionProduceResponse> produce(int partitions, MemoryRecords records) {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(1_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName("t")
                        .setPartitionData(IntStream.range(0, partitions)
                                .mapToObj(index -> new ProduceRequestData.PartitionProduceData()
                                        .setIndex(index)
                                        .setRecords(records))
                                .toList()));
        return broker.send(data, 9, ProduceResponse.class)
                .data()
                .responses()
                .iterator()
                .next()
                .partitionResponses();
    }

    @Test
    void a_produce_request_stops_decompressing_with_an_error_that_producers_retry() {
        broker.createTopic("t", 3);

        assertThat(produce(3, compressed(70, 1 << 20)))
                .extracting(partition -> Errors.forCode(partition.errorCode()))
                .containsExactly(Errors.NONE, Errors.NONE, Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void a_produce_response_lists_a_limited_number_of_invalid_records() {
        broker.createTopic("t", 2, Map.of("cleanup.policy", "compact"));

        assertThat(produce(2, compressed(RecordErrors.LISTED_MAX + 1, 0)))
                .allMatch(partition -> partition.errorCode() == Errors.INVALID_RECORD.code())
                .extracting(partition -> partition.recordErrors().size())
                .containsExactly(RecordErrors.LISTED_MAX, 0);
    }

    @Test
    void a_compressed_record_may_not_exceed_max_decompressed_message_bytes() {
        broker.createTopic("t", 1, Map.of("max.decompressed.message.bytes", "1000"));

        assertThat(produce(1, compressed(5, 900)).get(0).errorCode()).isZero();
        PartitionProduceResponse refused = produce(1, compressed(1, 1_000)).get(0);
        assertThat(refused.errorCode()).isEqualTo(Errors.INVALID_RECORD.code());
        assertThat(refused.errorMessage()).contains("max.decompressed.message.bytes = 1000");
    }

    @Test
    void a_request_may_repeat_a_resource_only_a_few_times() {
        broker.createTopic("t", 1);
        var topic = new DescribeConfigsRequestData.DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName("t");
        var partitions = new DescribeProducersRequestData.TopicRequest()
                .setName("t")
                .setPartitionIndexes(Collections.nCopies(10, 0));

        assertThat(broker.send(
                                new DescribeConfigsRequestData().setResources(List.of(topic, topic)),
                                DescribeConfigsResponse.class)
                        .errorCounts())
                .containsOnlyKeys(Errors.NONE);
        assertThat(broker.send(
                                new DescribeConfigsRequestData().setResources(Collections.nCopies(10, topic)),
                                DescribeConfigsResponse.class)
                        .errorCounts())
                .containsOnlyKeys(Errors.INVALID_REQUEST);
        assertThat(broker.send(
                                new DescribeProducersRequestData().setTopics(List.of(partitions)),
                                DescribeProducersResponse.class)
                        .errorCounts())
                .containsOnlyKeys(Errors.INVALID_REQUEST);
    }
}
