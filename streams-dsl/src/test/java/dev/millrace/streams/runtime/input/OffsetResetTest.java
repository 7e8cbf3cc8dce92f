package dev.millrace.streams.runtime.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.process.count.InputGaps;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetResetTest {

    private static final TopicPartition PARTITION = new TopicPartition("in", 0);
    private static final OffsetOutOfRangeException DELETED = new OffsetOutOfRangeException(Map.of(PARTITION, 2L));

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");

    private final InputGaps gaps = new InputGaps();

    @BeforeEach
    void offsetsFrom5To10() {
        consumer.assign(Set.of(PARTITION));
        consumer.updateBeginningOffsets(Map.of(PARTITION, 5L));
        consumer.updateEndOffsets(Map.of(PARTITION, 10L));
    }

    private OffsetReset by(String policy) {
        return new OffsetReset(consumer, topic -> policy, () -> 0, gaps);
    }

    @ParameterizedTest
    @CsvSource({"earliest,5", "latest,10"})
    void replaces_a_deleted_offset_as_the_policy_says(String policy, long position) {
        by(policy).apply(DELETED);
        assertThat(consumer.position(PARTITION)).isEqualTo(position);
    }

    @ParameterizedTest
    @CsvSource({"earliest,3", "latest,8"})
    void counts_the_records_that_it_passes_over(String policy, long lost) {
        by(policy).apply(DELETED);
        assertThat(gaps.lost()).isEqualTo(Map.of("in", lost));
    }

    @Test
    void records_that_a_successor_has_committed_are_not_lost() {
        consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(6)));
        by("earliest").apply(DELETED);
        assertThat(gaps.lost()).isEmpty();
    }

    @Test
    void a_new_job_says_that_its_input_lacks_its_beginning() {
        by("earliest").apply(new NoOffsetForPartitionException(PARTITION));
        assertThat(gaps.lostBeginnings()).isEqualTo(Map.of("in", 5L));
    }

    @Test
    void a_new_job_that_begins_at_the_end_misses_nothing() {
        by("latest").apply(new NoOffsetForPartitionException(PARTITION));
        assertThat(gaps.lostBeginnings()).isEmpty();
        assertThat(gaps.lost()).isEmpty();
    }

    @Test
    void continues_at_the_cut_of_a_truncated_log() {
        by("earliest")
                .apply(new LogTruncationException(Map.of(PARTITION, 12L), Map.of(PARTITION, new OffsetAndMetadata(8))));
        assertThat(consumer.position(PARTITION)).isEqualTo(8);
    }

    @Test
    void none_names_the_deleted_offset() {
        assertThatThrownBy(() -> by("none").apply(DELETED))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("in-0 has no offset 2")
                .hasCause(DELETED);
    }

    @Test
    void none_names_the_partition_without_an_offset() {
        assertThatThrownBy(() -> by("none").apply(new NoOffsetForPartitionException(PARTITION)))
                .hasMessageContaining("in-0 has no committed offset");
    }
}
