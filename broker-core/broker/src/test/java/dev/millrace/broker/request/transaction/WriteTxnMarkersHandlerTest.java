package dev.millrace.broker.request.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.request.transaction.WriteTxnMarkersHandler.Written;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.junit.jupiter.api.Test;

class WriteTxnMarkersHandlerTest {

    private static final int BITS = 18;

    /** With a hash map, this takes an hour. */
    @Test
    void answers_for_many_topics_with_equal_hash_codes() {
        List<Written> written = IntStream.range(1 << BITS, 2 << BITS)
                .mapToObj(number ->
                        Integer.toBinaryString(number).replace("0", "Aa").replace("1", "BB"))
                .map(topic -> new Written(7, new TopicPartition(topic, 0), Errors.UNKNOWN_TOPIC_OR_PARTITION))
                .toList();

        assertThat(WriteTxnMarkersHandler.answer(List.of(), written)
                        .markers()
                        .get(0)
                        .topics())
                .hasSize(1 << BITS);
    }

    @Test
    void refuses_each_partition_of_a_caller_without_rights() {
        var marker = new TxnMarkerEntry(
                7, (short) 0, 0, TransactionResult.ABORT, List.of(new TopicPartition("a", 3)), (short) 0);

        assertThat(WriteTxnMarkersHandler.refusal(List.of(marker))
                        .markers()
                        .get(0)
                        .topics()
                        .get(0)
                        .partitions())
                .singleElement()
                .satisfies(partition ->
                        assertThat(partition.errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code()));
    }
}
