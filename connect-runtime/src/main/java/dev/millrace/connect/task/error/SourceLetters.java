package dev.millrace.connect.task.error;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.connect.task.PlainValues;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * The format of a source's dead letters. A letter holds the record as the connector returned it, as JSON with schemas: the
 * connector's own converter may be the part that failed, and a replay runs the corrected transformations. One thread only.
 */
public final class SourceLetters {

    public static final String SOURCE_PARTITION = "__millrace.errors.source.partition";
    public static final String SOURCE_OFFSET = "__millrace.errors.source.offset";

    private static final String TIMESTAMP = "__millrace.errors.timestamp";
    private static final String FORMAT = "__millrace.errors.format";
    private static final String ORDERED = "__millrace.errors.ordered";
    private static final String WITH_SCHEMAS = "connect-json";
    private static final String PLAIN = "plain-json";

    private final ExactJsonConverter json = new ExactJsonConverter();
    private final String topic;
    private final UnaryOperator<String> hide;

    private interface Encoding {
        byte @Nullable [] of(@Nullable Schema schema, @Nullable Object value);
    }

    /** Creates the format for a dead letter topic. {@code hide} removes secrets from a text. */
    public SourceLetters(String topic, UnaryOperator<String> hide) {
        this.topic = topic;
        this.hide = hide;
        json.configure(Map.of("schemas.enable", true, "replace.null.with.default", false), false);
    }

    public ProducerRecord<byte[], byte[]> write(FailedRecord failed) {
        try {
            return write(failed, WITH_SCHEMAS, this::withSchema);
        } catch (RuntimeException notConnectData) {
            return write(
                    failed,
                    PLAIN,
                    (schema, value) ->
                            PlainValues.json(schema, value).toString().getBytes(UTF_8));
        }
    }

    private byte @Nullable [] withSchema(@Nullable Schema schema, @Nullable Object value) {
        return json.fromConnectData(
                topic, schema == null && value instanceof byte[] ? Schema.OPTIONAL_BYTES_SCHEMA : schema, value);
    }

    private ProducerRecord<byte[], byte[]> write(FailedRecord failed, String format, Encoding encoding) {
        SourceRecord record = Objects.requireNonNull(failed.source());
        Headers headers = new RecordHeaders();
        record.headers().forEach(header -> headers.add(header.key(), encoding.of(header.schema(), header.value())));
        ErrorHeaders.add(headers, ErrorHeaders.TOPIC, record.topic());
        ErrorHeaders.add(headers, ErrorHeaders.PARTITION, record.kafkaPartition());
        ErrorHeaders.addFailure(headers, failed, hide);
        ErrorHeaders.add(headers, SOURCE_PARTITION, position(record.sourcePartition()));
        ErrorHeaders.add(headers, SOURCE_OFFSET, position(record.sourceOffset()));
        ErrorHeaders.add(
                headers, TIMESTAMP, record.timestamp()); // The queue might refuse it as the letter's timestamp.
        ErrorHeaders.add(headers, ORDERED, true);
        ErrorHeaders.add(headers, FORMAT, format);
        return new ProducerRecord<>(
                topic,
                null,
                encoding.of(record.keySchema(), record.key()),
                encoding.of(record.valueSchema(), record.value()),
                headers);
    }

    /** Hides secrets before JSON escapes change their spelling. */
    private JsonNode position(@Nullable Map<String, ?> position) {
        Map<String, Object> shown = new LinkedHashMap<>();
        if (position != null) {
            position.forEach((key, value) -> shown.put(key, value instanceof String text ? hide.apply(text) : value));
        }
        return PlainValues.json(null, shown);
    }

    /** Returns whether the letter's task has kept a {@link dev.millrace.connect.task.source.LetterOrder}. */
    public static boolean isOrdered(ConsumerRecord<byte[], byte[]> letter) {
        return ErrorHeaders.text(letter.headers(), ORDERED) != null;
    }

    /**
     * Restores the connector's record, without its source partition and offset.
     *
     * @throws DataException when the letter does not hold valid Connect data
     */
    public SourceRecord read(ConsumerRecord<byte[], byte[]> letter) {
        Headers context = letter.headers();
        if (!WITH_SCHEMAS.equals(ErrorHeaders.text(context, FORMAT))) {
            throw new DataException("the record is not valid Connect data: correct it at its source");
        }
        ConnectHeaders headers = new ConnectHeaders();
        ErrorHeaders.own(context)
                .forEach(header -> headers.add(header.key(), json.toConnectData(topic, header.value())));
        SchemaAndValue key = json.toConnectData(topic, letter.key());
        SchemaAndValue value = json.toConnectData(topic, letter.value());
        long partition = ErrorHeaders.number(context, ErrorHeaders.PARTITION);
        long timestamp = ErrorHeaders.number(context, TIMESTAMP);
        return new SourceRecord(
                Map.of(),
                Map.of(),
                ErrorHeaders.text(context, ErrorHeaders.TOPIC),
                partition < 0 ? null : (int) partition,
                key.schema(),
                key.value(),
                value.schema(),
                value.value(),
                timestamp < 0 ? null : timestamp,
                headers);
    }
}
