package dev.millrace.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.EnvelopeRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;

class RequestCostTest {

    /** The limit with the default heap. */
    private static final int STRUCTURED_BYTES_MAX = (495 << 20) / 64;

    private static ByteBuffer frame(ApiMessage body, int version, int headerTags) {
        RequestHeaderData header =
                new RequestHeaderData().setRequestApiKey(body.apiKey()).setRequestApiVersion((short) version);
        IntStream.range(0, headerTags)
                .forEach(tag -> header.unknownTaggedFields().add(new RawTaggedField(tag, new byte[0])));
        return RequestUtils.serialize(
                header, ApiKeys.forId(body.apiKey()).requestHeaderVersion((short) version), body, (short) version);
    }

    private static long cost(ApiMessage body, int version) {
        return RequestCodec.cost(frame(body, version, 0), STRUCTURED_BYTES_MAX);
    }

    private static void assertRefused(ApiMessage body, int version, String reason) {
        assertThatThrownBy(() -> cost(body, version))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining(reason);
    }

    private static ProduceRequestData produce(String topic, List<PartitionProduceData> partitions) {
        ProduceRequestData data = new ProduceRequestData();
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData().setName(topic).setPartitionData(partitions));
        return data;
    }

    private static List<PartitionProduceData> partitions(int count) {
        return listOf(count, index -> new PartitionProduceData().setIndex(index));
    }

    private static <T> List<T> listOf(int count, IntFunction<T> element) {
        return IntStream.range(0, count).mapToObj(element).toList();
    }

    @Test
    void refuses_a_produce_request_with_too_many_partitions() {
        assertRefused(produce("t", partitions(400_000)), 9, "PRODUCE cannot be decoded: its lists are too long");
    }

    @Test
    void does_not_count_record_batches() {
        var records = MemoryRecords.readableRecords(ByteBuffer.allocate(2 * STRUCTURED_BYTES_MAX));

        assertThat(cost(produce("t", List.of(new PartitionProduceData().setRecords(records))), 9))
                .isEqualTo(cost(produce("t", partitions(1)), 9));
    }

    @Test
    void refuses_a_produce_request_whose_other_parts_exceed_the_size_limit() {
        ProduceRequestData data = produce("t", partitions(1));
        data.unknownTaggedFields().add(new RawTaggedField(9, new byte[STRUCTURED_BYTES_MAX]));

        assertRefused(data, 9, "bytes besides records");
    }

    @Test
    void counts_a_name_again_for_each_entry_below_it() {
        assertRefused(produce("t".repeat(Short.MAX_VALUE), partitions(2_000)), 9, "too long");
    }

    @Test
    void counts_the_tagged_fields_of_the_header() {
        assertThat(RequestCodec.cost(frame(new ApiVersionsRequestData(), 3, 5_000), STRUCTURED_BYTES_MAX))
                .isEqualTo(5_000L * DecodingCost.ENTRY_BYTES);
    }

    @Test
    void counts_the_request_in_an_envelope() {
        ProduceRequestData inner = produce("t", partitions(1_000));
        var envelope = new EnvelopeRequestData().setRequestData(frame(inner, 9, 0));

        assertThat(cost(envelope, 0)).isEqualTo(cost(inner, 9));
    }

    @Test
    void refuses_names_that_are_equal_or_collide() {
        assertRefused(
                new DescribeGroupsRequestData().setGroups(Collections.nCopies(10_000, "g")), 5, "equal or collide");
        List<String> colliding = listOf(
                10_000,
                index -> Integer.toBinaryString(1 << 14 | index)
                        .replace("0", "Aa")
                        .replace("1", "BB"));
        assertRefused(new DescribeGroupsRequestData().setGroups(colliding), 5, "equal or collide");
    }

    @Test
    void refuses_fewer_equal_names_where_a_table_of_Kafka_holds_them() {
        var join = new JoinGroupRequestData().setProtocols(new JoinGroupRequestProtocolCollection(2_000));
        IntStream.range(0, 2_000)
                .forEach(index -> join.protocols().add(new JoinGroupRequestProtocol().setName("p" + index)));
        // Renamed in the table, since adding equal names to it takes half a minute.
        join.protocols().forEach(protocol -> protocol.setName("range"));

        assertRefused(join, 9, "equal or collide");
        assertThat(cost(new DescribeGroupsRequestData().setGroups(Collections.nCopies(2_000, "g")), 5))
                .isPositive();
    }

    @Test
    void accepts_requests_for_a_hundred_thousand_topics_or_partitions() {
        int count = 100_000;
        var partition = List.of(new FetchRequestData.FetchPartition());
        IntFunction<String> name = index -> "company.department.application.events-" + index;
        var fetch = new FetchRequestData()
                .setTopics(listOf(
                        count,
                        index -> new FetchRequestData.FetchTopic()
                                .setTopicId(new Uuid(1, index))
                                .setPartitions(partition)));
        var byName = new MetadataRequestData()
                .setTopics(listOf(
                        count, index -> new MetadataRequestData.MetadataRequestTopic().setName(name.apply(index))));
        var byId = new MetadataRequestData()
                .setTopics(listOf(
                        count,
                        index -> new MetadataRequestData.MetadataRequestTopic()
                                .setName(null)
                                .setTopicId(new Uuid(1, 7919L * index))));

        assertThat(List.of(
                        cost(fetch, 17),
                        cost(byName, 12),
                        cost(byId, 12),
                        cost(produce("t".repeat(249), partitions(count)), 9)))
                .allMatch(cost -> cost <= RequestCodec.heapBytesMax(STRUCTURED_BYTES_MAX));
    }
}
