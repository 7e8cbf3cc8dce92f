package dev.millrace.connect.task.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.task.TaskCounters;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TransactionAbortedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransactionRecordsTest {

    private final TransactionRecords records = new TransactionRecords();
    private final TaskCounters counters = new TaskCounters();

    @BeforeEach
    void send() {
        records.add(ScriptedSource.record(1), new ProducerRecord<>("lines", new byte[10]));
        records.add(ScriptedSource.record(2), new ProducerRecord<>("lines", new byte[5_000]));
        records.add(ScriptedSource.record(3), new ProducerRecord<>("other", new byte[9_000]));
    }

    private void refuse(String topic, Exception error) {
        records.onCompletion(new RecordMetadata(new TopicPartition(topic, 0), -1, -1, -1, -1, -1), error);
    }

    @Test
    void names_the_record_that_the_broker_has_refused_first() {
        refuse("lines", new RecordTooLargeException("The request included a message larger than the max message size"));
        refuse("other", new TransactionAbortedException());

        assertThat(records.failure().orElseThrow())
                .hasMessageStartingWith(
                        "Cannot write to topic lines: the record from {file=a} at {line=2} with the key k"
                                + " has 5000 bytes, more than the topic's max.message.bytes: raise that");
    }

    @Test
    void counts_committed_records_by_topic() {
        records.onCommit(counters);

        assertThat(counters.ledger().produced()).isEqualTo(Map.of("lines", 2L, "other", 1L));
    }

    @Test
    void counts_aborted_records_as_filtered() {
        records.onAbort(counters);
        records.onCommit(counters);

        assertThat(counters.ledger().produced()).isEmpty();
        assertThat(counters.ledger().sourceFiltered()).isEqualTo(3);
    }
}
