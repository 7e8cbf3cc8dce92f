package dev.millrace.operations.records.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;

class PollBudgetTest {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final ByteBuffer LARGE = ByteBuffer.allocate(20 << 20);

    private final PollBudget budget = new PollBudget(Integer.MAX_VALUE);

    @Test
    void admits_one_whole_record_of_any_size_to_each_poll_and_seeks_back_to_the_next() {
        for (long offset = 0; offset < 2; offset++) {
            budget.renew();
            var polled = new ConsumerRecords<>(Map.of(PARTITION, List.of(read(offset), read(offset + 1))), Map.of());
            Map<TopicPartition, Long> seeks = new HashMap<>();

            assertThat(budget.admitted(polled, seeks::put).records(PARTITION))
                    .extracting(record -> record.value().length)
                    .containsExactly(LARGE.remaining());
            assertThat(seeks).isEqualTo(Map.of(PARTITION, offset + 1));
        }
    }

    private ConsumerRecord<byte[], byte[]> read(long offset) {
        var headers = new RecordHeaders();
        return new ConsumerRecord<>(
                "t", 0, offset, budget.deserialize("t", headers, LARGE), budget.deserialize("t", headers, LARGE));
    }
}
