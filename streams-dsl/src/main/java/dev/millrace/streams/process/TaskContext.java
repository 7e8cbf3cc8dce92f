package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.FirstLoad;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.operator.TaskTime;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.process.progress.QueryClock;
import java.time.InstantSource;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Shared by the operators of a task: the current record, the output, and the counts of dropped records. */
final class TaskContext implements OperatorContext {

    final TaskId taskId;
    final RecordCollector collector;
    final LocalExchange exchange;
    final HeldChanges changes;
    final WatermarkPlan watermarks;
    final Counters counters;
    final DropReport drops = new DropReport();
    final RecentDrops recentDrops;
    private final MemoryAccount memory;
    private final FirstLoad firstLoad = new FirstLoad();
    private final FailurePolicy policy;
    private final FailedRecords failures;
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
    Stepping stepping = Stepping.NONE;

    /** Null unless an operator reads it. */
    @Nullable
    QueryClock queryClock;

    TaskContext(TaskSetup task, TaskBlueprint blueprint) {
        this.taskId = task.id();
        this.collector = task.collector();
        this.exchange = task.exchange();
        this.memory = task.memory();
        this.watermarks = task.watermarks();
        this.sourceTimes = new SourceTimes(watermarks);
        this.changes = new HeldChanges(collector, taskId.partition());
        this.policy = blueprint.failurePolicy();
        this.counters = blueprint.counters();
        this.recentDrops = new RecentDrops(counters.dropped);
        this.failures = new FailedRecords(taskId, policy, collector, counters, drops);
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

    /** Notes that a batch comes. Its rows have no origin, since none of them fails or is written. */
    void atBatch() {
        betweenRecords();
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

    boolean hasRecord() {
        return record != null;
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
    public long queryTimeMs() {
        return Objects.requireNonNull(queryClock).nowMs();
    }

    @Override
    public long queryTickMs() {
        return Objects.requireNonNull(queryClock).tickMs();
    }

    @Override
    public Stepping stepping() {
        return stepping;
    }

    @Override
    public void requestCommit() {
        commitRequested = true;
    }

    @Override
    public MemoryAccount memory() {
        return memory;
    }

    @Override
    public FirstLoad firstLoad() {
        return firstLoad;
    }

    /** Returns the headers of the current record, or null. */
    @Nullable
    Headers headers() {
        return headers == null || !headers.iterator().hasNext() ? null : headers;
    }

    /** Returns the headers of a sink's record, with its source time if a reader needs that. The given ones may be changed. */
    @Nullable
    Headers withSourceTime(@Nullable Headers given, String topic, long timestampMs) {
        long sourceMs = sourceTimeMs(timestampMs);
        return sourceMs > timestampMs ? sourceTimes.addTo(given, topic, timestampMs, sourceMs) : given;
    }

    /** Sends a record of a sink. Only these may be left out: a refused change of a store or dead letter fails the task. */
    void write(
            String topic, byte @Nullable [] key, byte @Nullable [] value, long timestampMs, @Nullable Headers headers) {
        ConsumerRecord<byte[], byte[]> origin = record;
        if (policy.production() == FailureResponse.FAIL) {
            collector.send(topic, RecordCollector.BY_KEY, key, value, timestampMs, headers);
            return;
        }
        collector.send(
                new ProducerRecord<>(topic, null, timestampMs, key, value, headers),
                refusal -> failures.onRefusal(origin, topic, refusal));
    }

    @Override
    public long wallClockMs() {
        return wallClock.millis();
    }

    @Override
    public void dropped(String operator, boolean late, @Nullable Object key, @Nullable Object value, long timestampMs) {
        OperatorContext.super.dropped(operator, late, key, value, timestampMs);
        recentDrops.add(operator, late, new RecentDrops.Drop(key, value, timestampMs, record));
    }

    @Override
    public void droppedUnmatched(String operator, Unread key, long timestampMs) {
        droppedUnmatched();
        recentDrops.add(operator, false, new RecentDrops.Drop(key, null, timestampMs, null));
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
    public void droppedAfterEnd() {
        counters.droppedAfterEnd.increment();
    }

    @Override
    public void droppedInvalid() {
        counters.droppedInvalid.increment();
        drops.invalid++;
    }

    void deserializationFailed(
            ConsumerRecord<byte[], byte[]> failed, SerdeUse serde, byte[] given, RuntimeException cause) {
        record = failed;
        failures.onDeserialization(failed, serde, given, cause);
    }

    /** Handles a failure of the timestamp extractor. */
    void extractionFailed(
            ConsumerRecord<byte[], byte[]> failed,
            String operator,
            @Nullable Object key,
            @Nullable Object value,
            RuntimeException cause) {
        record = failed;
        failures.onExtraction(failed, operator, key, value, cause);
    }

    @Override
    public @Nullable ConsumerRecord<byte[], byte[]> inputRecord() {
        return record instanceof LocalRecord local ? local.input : record;
    }

    @Override
    public void processingFailed(String operator, @Nullable Object key, @Nullable Object value, Exception cause) {
        failures.onProcessing(record, operator, key, value, cause);
    }

    @Override
    public void processingFailedAgain(String operator, Object key, @Nullable Object value, Exception cause) {
        failures.onProcessingAgain(record, operator, key, value, cause);
    }

    void serializationFailed(SerdeUse serde, @Nullable Object given, RuntimeException cause) {
        failures.onSerialization(record, serde, given, cause);
    }
}
