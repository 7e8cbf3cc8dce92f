package dev.millrace.connect.worker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class BoundedReaderTest {
    private static final TopicPartition ROWS = new TopicPartition("rows", 0);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final BoundedReader reader = new BoundedReader(() -> consumer);
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /** Returns the offsets that are read from a partition with records from 3 to 6, whose end was {@code end} when the read began. */
    private List<Long> follow(long end) {
        consumer.updateBeginningOffsets(Map.of(ROWS, 3L));
        consumer.updateEndOffsets(Map.of(ROWS, end));
        consumer.schedulePollTask(() -> LongStream.rangeClosed(3, 6)
                .forEach(offset -> consumer.addRecord(new ConsumerRecord<>("rows", 0, offset, null, null))));
        List<Long> offsets = new ArrayList<>();
        reader.follow(List.of(ROWS), positions, record -> offsets.add(record.offset()));
        return offsets;
    }

    @Test
    void leaves_the_records_that_arrive_during_a_read_to_the_next_one() {
        assertThat(List.of(follow(5), follow(7))).containsExactly(List.of(3L, 4L), List.of(5L, 6L));
    }

    @Test
    void begins_again_without_a_position() {
        follow(7);
        positions.clear();

        assertThat(follow(7)).containsExactly(3L, 4L, 5L, 6L);
    }

    @Test
    void fails_when_the_records_before_the_end_do_not_arrive() {
        assertThatThrownBy(() -> follow(8)).isInstanceOf(TimeoutException.class).hasMessageContaining("rows-0");
    }

    /** Probes the offsets from 3 on, in a partition with one record at 5. */
    private boolean isEmptyBefore(long end, long stableEnd) {
        consumer.updateEndOffsets(Map.of(ROWS, stableEnd));
        consumer.schedulePollTask(() -> consumer.addRecord(new ConsumerRecord<>("rows", 0, 5, null, null)));
        return reader.isEmptyBetween(Map.of(ROWS, 3L), Map.of(ROWS, end));
    }

    @Test
    void finds_a_range_empty_if_the_next_record_lies_beyond_it() {
        assertThat(isEmptyBefore(5, 6)).isTrue();
    }

    @Test
    void finds_a_record_in_a_range() {
        assertThat(isEmptyBefore(6, 6)).isFalse();
    }

    @Test
    void does_not_find_a_range_empty_that_has_an_open_transaction() {
        assertThat(isEmptyBefore(5, 3)).isFalse();
    }

    @Test
    void creates_no_consumer_without_a_read() {
        reader.close();

        assertThat(consumer.closed()).isFalse();
    }
}
