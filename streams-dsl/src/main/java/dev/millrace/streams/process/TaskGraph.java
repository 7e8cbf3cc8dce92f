package dev.millrace.streams.process;

import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.streams.operator.Caller;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.plan.time.InputRule;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import dev.millrace.streams.process.progress.OffsetMetadata;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.StoreReader;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The operators and stores that a {@link StreamTask} feeds: those of this library, or of another front end. A failure that a retry
 * can't fix is a {@link dev.millrace.streams.errors.RecordFailedException}. The task's thread only.
 */
public interface TaskGraph extends AutoCloseable {

    /** Reads one input partition. It holds one deserialized record, whose event time decides which partition is next. */
    interface Source {

        /** Deserializes the record and returns its event time; a negative one if the record is dropped. */
        long prepare(ConsumerRecord<byte[], byte[]> record, long partitionTimeMs);

        /** Returns the event time of a later record without any effect; a negative one if it is not known. */
        default long peek(ConsumerRecord<byte[], byte[]> record, long partitionTimeMs) {
            return record.timestamp();
        }

        /** Passes the prepared record through the operators. */
        void process(ConsumerRecord<byte[], byte[]> record, long timestampMs);

        /** Deserializes a {@linkplain FetchedBlock#runEnd run} of records. Returns null if they have to be prepared one by one. */
        default @Nullable RelationBatch prepareAll(FetchedBlock run) {
            return null;
        }

        /** Passes rows through the operators. Returns false, without any effect, if they have to come one by one. */
        default boolean processAll(RelationBatch batch) {
            return false;
        }
    }

    /**
     * The state of one input partition of the task.
     *
     * @param caughtUpMs see {@link CaughtUpTimes}
     * @param hasRecords whether records wait in the task
     */
    record Input(String topic, long caughtUpMs, long eventTimeMs, boolean hasRecords) {}

    /** Returns a new source for a partition of the topic, or null if the graph does not read it. */
    @Nullable
    Source source(String topic);

    default InputRule ruleOf(String topic) {
        return InputRule.BY_TIME;
    }

    /** Returns the stores to restore, by their changelog topics. A changelog may be an input topic of the task. */
    Map<String, RestorableStore> changelogs();

    /** Returns the stores that can be read by key, including the global ones that the task uses. Any thread. */
    default List<StoreReader> storeReaders() {
        return List.of();
    }

    /** Called once, when the stores are restored. */
    default void start() {}

    /** Returns whether the operators wait for {@link #onCaughtUp}, since an earlier task may have processed their records in part. */
    default boolean mayBeReplaying() {
        return false;
    }

    /** Called when the task has processed all records that the brokers have for it. */
    default void onCaughtUp() {}

    /** Called before each step, also when no record waits. */
    default void beforeStep() {}

    default void afterStep(long nowMs) {}

    /** Returns whether an added operator has yet to receive rows of its table. Each flush sends some. */
    default boolean isBackfilling() {
        return false;
    }

    /** Returns whether the next record has to wait for open calls or a commit. Called before each record. */
    default boolean isFull() {
        return false;
    }

    /** Returns how long the thread may wait before the next step or flush looks for the results of calls, or {@link Caller#NO_CALLS}. */
    default long callWaitMs() {
        return Caller.NO_CALLS;
    }

    /** Returns the wall-clock time of the last record, or of the start. A graph that is never idle returns the greatest time. */
    default long lastRecordMs() {
        return Long.MAX_VALUE;
    }

    /** Implements {@link StreamTask#closeWindows}. */
    default boolean closeWindows(List<Input> inputs, long lastRecordMs, BooleanSupplier timeIsUp) {
        return true;
    }

    /**
     * Takes the watermark of an input partition. The next flush passes it through the operators.
     *
     * @param eventTimeMs the highest one of the partition's processed records
     */
    default void onWatermark(String topic, long watermarkMs, long eventTimeMs) {}

    /** Sets whether the input is going to end. If so, the watermarks wait for held results without a time limit. */
    default void setFiniteInput(boolean finite) {}

    /** Sends the updates of all stores. Returns false if the time was up before all were sent, or if calls to a service are open. */
    boolean flush(BooleanSupplier timeIsUp);

    /** Called after the last flush before a commit. */
    default void beforeCommit() {}

    default void setStepping(Stepping stepping) {}

    /** Called when the task has read its input up to a position, before the flush that follows. */
    default void onPositionRead() {}

    /** Sets the time at which the present step began. */
    default void setStepTime(long timeMs) {}

    /** Sets the time of a query's last tick. */
    default void setTick(long timeMs) {}

    /** Returns whether results depend on the time, and are due for a step even without input. */
    default boolean awaitsStepTime() {
        return false;
    }

    /** Returns whether operators have work left for a flush at a position. */
    default boolean awaitsPosition() {
        return changesAwaitingPosition() > 0;
    }

    default long changesAwaitingPosition() {
        return 0;
    }

    /** Returns whether a row fails, and the task is so new that the row's correction may still be on its way. */
    default boolean awaitsCorrection() {
        return false;
    }

    /** Returns whether processed records or existing rows have further results, which come after a commit. */
    default boolean hasDeferredWork() {
        return false;
    }

    /** Returns whether an operator has asked for a commit since the last flush, or a backfill needs one for its next step. */
    default boolean commitRequested() {
        return false;
    }

    /** Returns an estimate of the heap that the next commit frees outside the stores. */
    default long heldBytes() {
        return 0;
    }

    /** Returns the metadata to commit now, as a function of an input partition's time. A large job has hundreds of both partitions and numbers. */
    default LongFunction<String> offsetMetadata() {
        return OffsetMetadata::of;
    }

    /** Releases operators and stores, and drops uncommitted updates without sending them. */
    @Override
    default void close() {}
}
