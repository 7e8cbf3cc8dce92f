package dev.millrace.connect.task.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.task.PlainValues;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.error.FailedRecord;
import dev.millrace.connect.task.error.SourceLetters;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class SourceDeadLettersTest {

    private final SourceLetters letters = new SourceLetters("dlq", text -> text.replace("s3cret", "[hidden]"));
    private final SourceHarness harness = new SourceHarness(false);
    private final List<Object> committed = new ArrayList<>();
    private AtLeastOnceDelivery delivery;

    private WorkerSourceTask sendOne(ProduceCheck check) {
        harness.tolerant = true;
        return sendOne(harness.settings().with(new SourceDeadLetters(letters, check, new LetterOrder(harness.clock))));
    }

    private WorkerSourceTask sendOne(SourceTaskSettings settings) {
        CommitSchedule never = new CommitSchedule() {
            @Override
            public void add(Runnable commit) {}

            @Override
            public void remove(Runnable commit) {}

            @Override
            public void soon(Runnable commit) {}
        };
        delivery = new AtLeastOnceDelivery(
                settings, harness.producer, offsets -> committed.addAll(offsets.values()), never, Duration.ZERO);
        WorkerSourceTask task = harness.workerTask(settings, delivery);
        harness.task.returns(ScriptedSource.record(1));
        task.step(0, false);
        return task;
    }

    @Test
    void commits_a_record_that_the_broker_refuses_when_its_letter_is_acknowledged() {
        WorkerSourceTask task = sendOne(record -> null);
        harness.producer.errorNext(new RecordTooLargeException("too large"));
        task.step(0, false);
        delivery.commitOffsets();
        assertThat(committed).isEmpty();

        harness.producer.completeNext();
        delivery.commitOffsets();
        assertThat(committed).containsExactly(Map.of("line", 1));
        assertThat(harness.producer.history()).extracting(ProducerRecord::topic).containsExactly("lines", "dlq");
    }

    @Test
    void fails_without_a_commit_when_the_letter_is_refused() {
        WorkerSourceTask task = sendOne(record -> new RecordTooLargeException("too large"));
        harness.producer.errorNext(new RecordTooLargeException("too large"));

        assertThatThrownBy(() -> task.step(0, false)).hasMessageContaining("Cannot write to topic dlq");
        task.close(true);
        assertThat(committed).isEmpty();
    }

    @Test
    void fails_on_a_missing_permission() {
        WorkerSourceTask task = sendOne(record -> null);
        harness.producer.errorNext(new TopicAuthorizationException("denied"));

        assertThatThrownBy(() -> task.step(0, false)).hasMessageContaining("denied");
    }

    @Test
    void drops_no_record_for_a_missing_permission_without_a_queue() {
        harness.tolerant = true;
        WorkerSourceTask task = sendOne(harness.settings());
        harness.producer.errorNext(new TopicAuthorizationException("denied"));

        assertThatThrownBy(() -> task.step(0, false)).hasMessageContaining("needs write on topic");
        task.close(true);
        assertThat(committed).isEmpty();
    }

    private ConsumerRecord<byte[], byte[]> letter(SourceRecord record) {
        var written = letters.write(new FailedRecord(
                SourceHarness.ID, Stage.TRANSFORMATION, getClass(), new DataException("s3cret"), null, record));
        var read = new ConsumerRecord<>("dlq", 0, 0, written.key(), written.value());
        written.headers().forEach(read.headers()::add);
        return read;
    }

    @Test
    void restores_a_record_with_its_types() {
        Schema schema = SchemaBuilder.struct()
                .field("price", Decimal.schema(2))
                .field("at", Timestamp.SCHEMA)
                .field("raw", Schema.BYTES_SCHEMA)
                .build();
        Struct value = new Struct(schema)
                .put("price", new BigDecimal("1.50"))
                .put("at", Timestamp.toLogical(Timestamp.SCHEMA, 5))
                .put("raw", new byte[] {-1});
        var record = new SourceRecord(
                Map.of(),
                Map.of(),
                "orders",
                3,
                null,
                null,
                schema,
                value,
                9L,
                new ConnectHeaders().addInt("tries", 2));

        assertThat(letters.read(letter(record))).isEqualTo(record);
    }

    @Test
    void keeps_an_invalid_record_readable_and_without_secrets() {
        var letter = letter(
                new SourceRecord(Map.of("url", "db?p=s3cret"), Map.of(), "orders", Schema.INT32_SCHEMA, "seven"));

        assertThat(letter.value()).asString(UTF_8).isEqualTo("\"seven\"");
        assertThat(letter.headers())
                .noneMatch(header ->
                        PlainValues.serialized(header.value()).asText().contains("s3cret"));
        assertThatThrownBy(() -> letters.read(letter)).hasMessageContaining("not valid Connect data");
    }

    @Test
    void applies_the_size_limit_of_a_topic_after_compression() {
        var zeros = new ProducerRecord<byte[], byte[]>("orders", new byte[5_000]);
        Map<String, String> topic = Map.of("max.message.bytes", "1000");

        assertThat(TopicLimits.of(10_000, "gzip", topic).refusal(zeros, harness.clock))
                .isNull();
        assertThat(TopicLimits.of(10_000, "none", topic).refusal(zeros, harness.clock))
                .hasMessageContaining("max.message.bytes");
    }
}
