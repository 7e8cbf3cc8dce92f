package dev.millrace.streams.process;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.json.NotJsonException;
import dev.millrace.streams.record.stored.WeightedRow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link FailurePolicy} in one task. A failure either ends the task with the record's position and a remedy, or the record is left out,
 * counted, and written as a dead letter. The origin of a failure is the input record, or null between records.
 */
final class FailedRecords {

    private static final Logger LOG = LoggerFactory.getLogger(FailedRecords.class);
    private static final String DESERIALIZATION = "deserialization.exception.handler";
    private static final String HEADER_PREFIX = "__streams.errors.";

    /** @param handler the setting that drops such records, which completes the text */
    private record Remedy(String text, @Nullable String handler) {}

    private final TaskId taskId;
    private final FailurePolicy policy;
    private final RecordCollector collector;
    private final Counters counters;
    private final DropReport drops;

    FailedRecords(TaskId taskId, FailurePolicy policy, RecordCollector collector, Counters counters, DropReport drops) {
        this.taskId = taskId;
        this.policy = policy;
        this.collector = collector;
        this.counters = counters;
        this.drops = drops;
    }

    void onDeserialization(
            ConsumerRecord<byte[], byte[]> origin, SerdeUse serde, byte[] given, RuntimeException cause) {
        String what = serde.cannotRead(given);
        failIfAllRecordsWould(origin, what, cause);
        respond(
                origin,
                policy.deserialization(),
                what,
                remedy("If the topic has another format", serde, cause, DESERIALIZATION),
                cause);
    }

    /** Handles a failure of the timestamp extractor. */
    void onExtraction(
            ConsumerRecord<byte[], byte[]> origin,
            String operator,
            @Nullable Object key,
            @Nullable Object value,
            RuntimeException cause) {
        String what = "Operator '" + operator + "' can't extract the timestamp";
        respond(origin, policy.deserialization(), what, remedy(key, value, cause, DESERIALIZATION), cause);
    }

    void onProcessing(
            @Nullable ConsumerRecord<byte[], byte[]> origin,
            String operator,
            @Nullable Object key,
            @Nullable Object value,
            Exception cause) {
        leaveOut(origin, tolerateProcessing(origin, operator, key, value, cause), cause);
    }

    /** Handles a function's repeated failure on a row, which is only logged. */
    void onProcessingAgain(
            @Nullable ConsumerRecord<byte[], byte[]> origin,
            String operator,
            Object key,
            @Nullable Object value,
            Exception cause) {
        report(tolerateProcessing(origin, operator, key, value, cause), cause);
    }

    /**
     * Handles a record that can't be serialized. A type that the serde doesn't accept always ends the task: continuing
     * would drop all records.
     */
    void onSerialization(
            @Nullable ConsumerRecord<byte[], byte[]> origin,
            SerdeUse serde,
            @Nullable Object given,
            RuntimeException cause) {
        if (cause instanceof RecordFailedException refusal) {
            throw refusal;
        }
        String what = serde.cannotWrite(given);
        failIfAllRecordsWould(origin, what, cause);
        boolean wrongType = cause instanceof ClassCastException;
        respond(
                origin,
                wrongType ? FailureResponse.FAIL : policy.production(),
                what,
                wrongType
                        ? new Remedy("To mend it, " + serde.remedy() + ".", null)
                        : remedy("If the serde is the wrong one", serde, cause, "production.exception.handler"),
                cause);
    }

    /** Handles a record that the producer has failed to deliver. */
    void onRefusal(@Nullable ConsumerRecord<byte[], byte[]> origin, String topic, Exception refusal) {
        if (refusal instanceof RetriableException) {
            throw new DeliveryException("A record was not delivered to " + topic + ": " + refusal, refusal);
        }
        leaveOut(origin, failure("A record can't be written to " + topic, origin, refusal), refusal);
    }

    /** Returns the message of an operator's failure if the task may continue, and throws otherwise. */
    private String tolerateProcessing(
            @Nullable ConsumerRecord<byte[], byte[]> origin,
            String operator,
            @Nullable Object key,
            @Nullable Object value,
            Exception cause) {
        if (cause instanceof RecordFailedException || cause instanceof DeliveryException) {
            throw (RuntimeException) cause;
        }
        String what = "Operator '" + operator + "' failed";
        return tolerate(
                origin, policy.processing(), what, remedy(key, value, cause, "processing.exception.handler"), cause);
    }

    /** Ends the task for a serde's wrong settings, or the outage of its schema registry. The record is not at fault. */
    private void failIfAllRecordsWould(
            @Nullable ConsumerRecord<byte[], byte[]> origin, String what, RuntimeException cause) {
        if (cause instanceof RetriableException || cause instanceof ConfigException) {
            throw new RecordFailedException(failure(what, origin, cause), cause);
        }
    }

    /** Returns the remedy for a wrong type. It mostly comes from the default serde. */
    private Remedy remedy(@Nullable Object key, @Nullable Object value, Exception cause, String setting) {
        if (cause instanceof ClassCastException) {
            return new Remedy(
                    "It was given " + SerdeUse.typeOf(key) + " as key and " + SerdeUse.typeOf(value)
                            + " as value. If it expects other types, set the serdes where its records are read (Consumed, "
                            + "Grouped, Repartitioned or Materialized), or default.key.serde and default.value.serde.",
                    null);
        }
        return new Remedy("Fix the cause, or drop such records: ", setting);
    }

    /** Returns the remedy for a serde's failure. A value that does not fit its Java type comes with its own remedy. */
    private Remedy remedy(String condition, SerdeUse serde, Exception cause, String setting) {
        String otherSerde = cause instanceof UnfitValueException ? "" : condition + ", " + serde.remedy() + ". ";
        return new Remedy(otherSerde + "If only some records are bad, drop them: ", setting);
    }

    private void respond(
            @Nullable ConsumerRecord<byte[], byte[]> origin,
            FailureResponse response,
            String what,
            Remedy remedy,
            Exception cause) {
        leaveOut(origin, tolerate(origin, response, what, remedy, cause), cause);
    }

    private String tolerate(
            @Nullable ConsumerRecord<byte[], byte[]> origin,
            FailureResponse response,
            String what,
            Remedy remedy,
            Exception cause) {
        String message = failure(what, origin, cause);
        if (response == FailureResponse.FAIL) {
            throw new RecordFailedException(message + ". " + remedy.text(), remedy.handler(), cause);
        }
        return message;
    }

    private void report(String message, Exception cause) {
        drops.failed++;
        drops.lastFailure = message;
        LOG.debug("Record left out: {}", message, cause);
    }

    private void leaveOut(@Nullable ConsumerRecord<byte[], byte[]> origin, String message, Exception cause) {
        counters.failed.increment();
        report(message, cause);
        if (policy.deadLetterTopic() != null && origin != null) {
            // A relation's row has only the columns that are used, in a form that users can't read.
            writeDeadLetter(
                    policy.deadLetterTopic(),
                    origin instanceof LocalRecord local && local.sharedValue() instanceof WeightedRow
                            ? local.input
                            : origin,
                    cause);
        }
    }

    private String failure(String what, @Nullable ConsumerRecord<byte[], byte[]> origin, Exception cause) {
        ConsumerRecord<byte[], byte[]> read = origin instanceof LocalRecord local ? local.input : origin;
        String position = read == null || read.topic().equals(Origin.NO_TOPIC)
                ? "task=" + taskId + " between its input records"
                : "topic=" + read.topic() + " partition=" + read.partition() + " offset=" + read.offset();
        boolean explained = cause instanceof UnfitValueException || cause instanceof NotJsonException;
        return what + ", " + position + ": " + (explained ? cause.getMessage() : cause);
    }

    private void writeDeadLetter(String topic, ConsumerRecord<byte[], byte[]> current, Exception cause) {
        var headers = new RecordHeaders(current.headers());
        header(headers, "exception", cause.getClass().getName());
        header(headers, "message", String.valueOf(cause.getMessage()));
        header(headers, "stacktrace", stackTrace(cause));
        header(headers, "topic", current.topic());
        header(headers, "partition", Integer.toString(current.partition()));
        header(headers, "offset", Long.toString(current.offset()));
        if (policy.applicationId() != null) {
            header(headers, "application.id", policy.applicationId());
        }
        collector.send(
                topic,
                RecordCollector.BY_KEY,
                current.key(),
                current.value(),
                Math.max(0, current.timestamp()),
                headers);
        counters.deadLettered.increment();
    }

    private static void header(RecordHeaders headers, String name, String value) {
        headers.add(HEADER_PREFIX + name, value.getBytes(StandardCharsets.UTF_8));
    }

    private static String stackTrace(Exception cause) {
        var text = new StringWriter();
        cause.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
