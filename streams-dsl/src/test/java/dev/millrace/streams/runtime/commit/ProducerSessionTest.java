package dev.millrace.streams.runtime.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.millrace.rows.producer.SplitGuard;
import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.process.Counters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class ProducerSessionTest {

    private static final ProducerRecord<byte[], byte[]> RECORD = new ProducerRecord<>("out", new byte[0]);
    private static final int UNSENT_BYTES_MAX = 1_000;

    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
    private final List<Exception> refusals = new ArrayList<>();

    private long runningMs;
    private final TransactionTimeout timeout = new TransactionTimeout(100, () -> runningMs);

    private ProducerSession open(boolean exactlyOnce) {
        return ProducerSession.open(
                producer,
                exactlyOnce,
                timeout,
                FutureTimestamps.UNCHANGED,
                new SplitGuard(topic -> Integer.MAX_VALUE),
                () -> UNSENT_BYTES_MAX,
                new Counters());
    }

    @Test
    void waits_for_the_brokers_each_time_its_share_of_the_memory_is_sent() {
        ProducerSession session = open(true);
        for (int i = 0; i < 8; i++) {
            session.send("out", 0, null, new byte[400], 0, null);
        }

        int unanswered = 0;
        while (producer.completeNext()) {
            unanswered++;
        }
        assertThat(unanswered).isEqualTo(2);
    }

    @Test
    void asks_the_handler_about_invalid_records_and_timeouts() {
        ProducerSession session = open(false);
        List<RuntimeException> errors = List.of(new InvalidRecordException("No key"), new TimeoutException("No topic"));
        for (RuntimeException error : errors) {
            session.send(RECORD, refusals::add);
            producer.errorNext(error);
        }
        session.flush();
        assertThat(refusals).containsExactlyElementsOf(errors);
    }

    @Test
    void lets_no_handler_drop_a_record_for_a_missing_permission() {
        ProducerSession session = open(false);
        session.send(RECORD, refusals::add);
        producer.errorNext(new TopicAuthorizationException("No"));
        assertThatThrownBy(session::flush).isInstanceOf(DeliveryException.class);
        assertThat(refusals).isEmpty();
    }

    @Test
    void lets_no_handler_drop_a_record_of_a_transaction() {
        ProducerSession session = open(true);
        session.send(RECORD, refusals::add);
        producer.errorNext(new InvalidRecordException("No key"));
        assertThatThrownBy(session::flush).isInstanceOf(RecordFailedException.class);
        assertThat(refusals).isEmpty();
    }

    @Test
    void reports_the_bad_record_of_a_batch_instead_of_those_before_it() {
        ProducerSession session = open(false);
        session.send("out", 0, null, null, 0, null);
        session.send("out", 0, null, null, 0, null);
        producer.errorNext(new KafkaException("Part of a batch with invalid records"));
        producer.errorNext(new InvalidRecordException("No key"));
        assertThatThrownBy(session::flush)
                .isInstanceOf(RecordFailedException.class)
                .hasMessageContaining("No key");
    }

    @Test
    void stays_failed_after_a_handler_has_thrown() {
        ProducerSession session = open(false);
        session.send(RECORD, refusal -> {
            throw new DeliveryException("Try again", refusal);
        });
        producer.errorNext(new TimeoutException("No topic"));
        Throwable first = catchThrowable(session::flush);
        assertThatThrownBy(session::flush).isSameAs(first);
    }

    @Test
    void a_transaction_whose_work_took_too_long_is_tried_again_with_more_time() {
        var timeouts = new ArrayList<Integer>();
        for (long workMs : List.of(15_000, 45_000, 200_000, 400_000, 200)) {
            ProducerSession session = ProducerSession.open(
                    new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()),
                    true,
                    timeout,
                    FutureTimestamps.UNCHANGED,
                    new SplitGuard(topic -> Integer.MAX_VALUE),
                    () -> UNSENT_BYTES_MAX,
                    new Counters());
            session.send(RECORD, refusals::add);
            runningMs += workMs;
            session.abandon();
            timeouts.add(timeout.millis());
        }
        assertThat(timeouts).containsExactly(40_400, 161_600, 300_000, 300_000, 10_100);
    }

    @Test
    void a_commit_that_waits_for_the_brokers_does_not_raise_the_timeout() {
        ProducerSession session = open(true);
        session.send(RECORD, refusals::add);
        producer.commitTransactionException = new TimeoutException("No broker");
        assertThatThrownBy(() -> session.commitTransaction(Map.of(), null)).isInstanceOf(DeliveryException.class);
        runningMs += 60_000;
        session.abandon();
        assertThat(timeout.millis()).isEqualTo(10_100);
    }
}
