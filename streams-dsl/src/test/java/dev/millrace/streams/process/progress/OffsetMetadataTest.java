package dev.millrace.streams.process.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.streams.processor.internals.TopicPartitionMetadata;
import org.junit.jupiter.api.Test;

class OffsetMetadataTest {

    @Test
    void brings_back_the_event_time() {
        var committed = new OffsetAndMetadata(5, OffsetMetadata.of(1_366_000_000_000L));
        assertThat(OffsetMetadata.partitionTimeMs(committed)).isEqualTo(1_366_000_000_000L);
    }

    @Test
    void is_written_as_Kafka_Streams_writes_it() {
        // Version 1, then eight bytes.
        assertThat(OffsetMetadata.of(258)).isEqualTo("AQAAAAAAAAEC");
    }

    @Test
    void has_the_numbers_where_Kafka_Streams_has_those_of_its_processors() {
        String ours = OffsetMetadata.of(258, Map.of("clock", -7L));
        TopicPartitionMetadata theirs = TopicPartitionMetadata.decode(ours);

        assertThat(theirs.partitionTime()).isEqualTo(258);
        assertThat(theirs.processorMetadata().get("clock")).isEqualTo(-7);
        assertThat(OffsetMetadata.numbers(new OffsetAndMetadata(5, theirs.encode())))
                .isEqualTo(Map.of("clock", -7L));
    }

    @Test
    void may_be_missing_or_someone_elses() {
        assertThat(OffsetMetadata.partitionTimeMs(null)).isEqualTo(-1);
        assertThat(OffsetMetadata.partitionTimeMs(new OffsetAndMetadata(5))).isEqualTo(-1);
        assertThat(OffsetMetadata.partitionTimeMs(new OffsetAndMetadata(5, "a note!")))
                .isEqualTo(-1);
        assertThat(OffsetMetadata.partitionTimeMs(new OffsetAndMetadata(5, "AAAA")))
                .isEqualTo(-1);
    }
}
