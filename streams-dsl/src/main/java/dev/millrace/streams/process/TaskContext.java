package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.operator.TaskTime;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.json.NotJsonException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shared by the operators of a task: the current record, the output, and the handling of failed records. */
final class TaskContext implements OperatorContext {

    private static final Logger LOG = LoggerFactory.getLogger(TaskContext.class);
    private static final String DESERIALIZATION = "deserialization.exception.handler";
    private static final String HEADER_PREFIX = "__streams.errors.";

    final TaskId taskId;
    final RecordCollector collector;
    final HeldChanges changes;
    final WatermarkPlan watermarks;
    final Counters counters;
    final DropReport drops = new DropReport();
    private final FailurePolicy policy;
    private final InstantSource wallClock;
    private final SourceTimes sourceTimes;
    private @Nullable ConsumerRecord<byte[], byte[]> record;
    private boolean hadRecords;
    private @Nullable Headers headers;
    private long recordMs = EventClock.UNKNOWN;
    private long sourceTimeMs = EventClock.UNKNOWN;

    /** Null in a task without processors. */
    @Nullable
    TaskTime time;

    /** False in a task whose operators don't ask for it. */
    boolean mayBeReplay;

    boolean commitRequested;

    TaskContext(TaskSetup task, TaskBlueprint blueprint) {
        this.taskId = task.id();
        this.collector = task.collector();
        this.watermarks = task.watermarks();
        this.sourceTimes = new SourceTimes(watermarks);
        this.changes = new HeldChanges(collector, taskId.partition());
        this.policy = blueprint.failurePolicy();
        this.counters = blueprint.counters();
        this.wallClock = blueprint.wallClock();
    }

    /** Makes a record the current one. The times are those of its {@link Origin}. */
    void at(ConsumerRecord<byte[], byte[]> current, long timestampMs, long sourceMs) {
        recordMs = timestampMs;
        sourceTimeMs = sourceMs;
        record = current;
        headers = current.headers();
        hadRecords = true;
    }

    /** Returns the source time of the current record's result. A result with a timestamp of its own, as from a cache, is not behind any. */
    long sourceTimeMs(long timestampMs) {
        return timestampMs == recordMs ? Math.max(timestampMs, sourceTimeMs) : timestampMs;
    }

    /** Returns whether the task has had a record since the last call. */
    boolean takeHadRecords() {
        boolean had = hadRecords;
        hadRecords = false;
        return had;
    }

    /** Returns the current record. */
    ConsumerRecord<byte[], byte[]> record() {
        return requireNonNull(record);
    }

    /** Marks that no record is current, because stores are being flushed. */
    void betweenRecords() {
        setOrigin(Origin.NONE);
    }

    @Override
    public Origin origin() {
        return new Origin(record, headers, recordMs, sourceTimeMs);
    }

    @Override
    public void setOrigin(Origin origin) {
        record = origin.record();
        headers = origin.headers();
        recordMs = origin.timestampMs();
        sourceTimeMs = origin.sourceTimeMs();
    }

    @Override
    public void requestCommit() {
        commitRequested = true;
    }

    /** Returns the headers of the current record, or null. */
    @Nullable
    Headers headers() {
        return headers == null || !headers.iterator().hasNext() ? null : headers;
    }

    /** Sends a record of a sink. Only these may be left out: a refused change of a store or dead letter fails the task. */
    void write(
            String topic, byte @Nullable [] key, byte @Nullable [] value, long timestampMs, @Nullable Headers given) {
        long sourceMs = sourceTimeMs(timestampMs);
        Headers headers = sourceMs > timestampMs ? sourceTimes.addTo(given, topic, timestampMs, sourceMs) : given;
        ConsumerRecord<byte[], byte[]> origin = record;
        if (origin != null && collector.passLocally(topic, key, value, timestampMs, headers, origin)) {
            return;
        }
        if (policy.production() == FailureResponse.FAIL) {
            collector.send(topic, RecordCollector.BY_KEY, key, value, timestampMs, headers);
            return;
        }
        collector.send(
                new ProducerRecord<>(topic, null, timestampMs, key, value, headers),
                refusal -> onRefusal(origin, topic, refusal));
    }

    private void onRefusal(@Nullable ConsumerRecord<byte[], byte[]> origin, String topic, Exception refusal) {
        if (refusal instanceof RetriableException) {
            throw new DeliveryException("A record was not delivered to " + topic + ": " + refusal, refusal);
        }
        leaveOut(origin, failure("A record can't be written to " + topic, origin, refusal), refusal);
    }

    @Override
    public long wallClockMs() {
        return wallClock.millis();
    }

    @Override
    public void droppedUnmatched() {
        counters.droppedUnmatched.increment();
        drops.unmatched++;
    }

    @Override
    public void droppedLate() {
        counters.droppedLate.increment();
        drops.late++;
    }

    @Override
    public void droppedInvalid() {
        counters.droppedInvalid.increment();
        drops.invalid++;
    }

    void deserializationFailed(
            ConsumerRecord<byte[], byte[]> failed, SerdeUse serde, byte[] given, RuntimeException cause) {
        record = failed;
        failIfAllRecordsWould(serde.cannotRead(given), cause);
        respond(
                policy.deserialization(),
                serde.cannotRead(given),
                remedy("If the topic has another format", serde, cause, DESERIALIZATION),
                cause);
    }

    /** Handles a failure of the timestamp extractor. */
    void extractionFailed(
            ConsumerRecord<byte[], byte[]> failed,
            String operator,
            @Nullable Object key,
            @Nullable Object value,
            RuntimeException cause) {
        record = failed;
        String what = "Operator '" + operator + "' can't extract the timestamp";
        respond(policy.deserialization(), what, remedy(key, value, cause, DESERIALIZATION), cause);
    }

    @Override
    public void processingFailed(String operator, @Nullable Object key, @Nullable Object value, Exception cause) {
        leaveOut(record, tolerateProcessing(operator, key, value, cause), cause);
    }

    @Override
    public void processingFailedAgain(String operator, Object key, @Nullable Object value, Exception cause) {
        report(tolerateProcessing(operator, key, value, cause), cause);
    }

    /** Returns the message of an operator's failure if the task may continue, and throws otherwise. */
    private String tolerateProcessing(String operator, @Nullable Object key, @Nullable Object value, Exception cause) {
        if (cause instanceof RecordFailedException || cause instanceof DeliveryException) {
            throw (RuntimeException) cause;
        }
        String what = "Operator '" + operator + "' failed";
        return tolerate(policy.processing(), what, remedy(key, value, cause, "processing.exception.handler"), cause);
    }

    /**
     * Handles a record that can't be serialized. A type that the serde doesn't accept always ends the task: continuing
     * would drop all records.
     */
    void serializationFailed(SerdeUse serde, @Nullable Object given, RuntimeException cause) {
        if (cause instanceof RecordFailedException refusal) {
            throw refusal;
        }
        failIfAllRecordsWould(serde.cannotWrite(given), cause);
        boolean wrongType = cause instanceof ClassCastException;
        respond(
                wrongType ? FailureResponse.FAIL : policy.production(),
                serde.cannotWrite(given),
                wrongType
                        ? "To mend it, " + serde.remedy() + "."
                        : remedy("If the serde is the wrong one", serde, cause, "production.exception.handler"),
                cause);
    }

    /** Ends the task for a serde's wrong settings, or the outage of its schema registry. The record is not at fault. */
    private void failIfAllRecordsWould(String what, RuntimeException cause) {
        if (cause instanceof RetriableException || cause instanceof ConfigException) {
            throw new RecordFailedException(failure(what, record, cause), cause);
        }
    }

    /** Returns the remedy for a wrong type. It mostly comes from the default serde. */
    private static String remedy(@Nullable Object key, @Nullable Object value, Exception cause, String setting) {
        if (cause instanceof ClassCastException) {
            return "It was given " + SerdeUse.typeOf(key) + " as key and " + SerdeUse.typeOf(value)
                    + " as value. If it expects other types, set the serdes where its records are read (Consumed, "
                    + "Grouped, Repartitioned or Materialized), or default.key.serde and default.value.serde.";
        }
        return "Fix the cause, or drop such records: " + setting + "=log-and-continue.";
    }

    /** Returns the remedy for a serde's failure. A value that does not fit its Java type comes with its own remedy. */
    private static String remedy(String condition, SerdeUse serde, Exception cause, String setting) {
        String otherSerde = cause instanceof UnfitValueException ? "" : condition + ", " + serde.remedy() + ". ";
        return otherSerde + "If only some records are bad, drop them: " + setting + "=log-and-continue.";
    }

    private void respond(FailureResponse response, String what, String remedy, Exception cause) {
        leaveOut(record, tolerate(response, what, remedy, cause), cause);
    }

    private String tolerate(FailureResponse response, String what, String remedy, Exception cause) {
        String message = failure(what, record, cause);
        if (response == FailureResponse.FAIL) {
            throw new RecordFailedException(message + ". " + remedy, cause);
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
            bury(policy.deadLetterTopic(), origin, cause);
        }
    }

    private String failure(String what, @Nullable ConsumerRecord<byte[], byte[]> origin, Exception cause) {
        ConsumerRecord<byte[], byte[]> read = origin instanceof LocalRecord local ? local.input : origin;
        String position = read == null
                ? "task=" + taskId + " between its input records"
                : "topic=" + read.topic() + " partition=" + read.partition() + " offset=" + read.offset();
        boolean explained = cause instanceof UnfitValueException || cause instanceof NotJsonException;
        return what + ", " + position + ": " + (explained ? cause.getMessage() : cause);
    }

    private void bury(String topic, ConsumerRecord<byte[], byte[]> current, Exception cause) {
        var headers = new RecordHeaders(current.headers());
        header(headers, "exception", cause.getClass().getName());
        header(headers, "message", String.valueOf(cause.getMessage()));
        header(headers, "stacktrace", stackTrace(cause));
        header(headers, "topic", current.topic());
        header(headers, "partition", Integer.toString(current.partition()));
        header(headers, "offset", Long.toString(current.offset()));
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
