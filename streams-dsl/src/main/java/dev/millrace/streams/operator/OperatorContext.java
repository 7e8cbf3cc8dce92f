package dev.millrace.streams.operator;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** The task of an operator, while it runs. The task's thread only. */
public interface OperatorContext {

    /** A key that is deserialized only if it is shown. */
    @FunctionalInterface
    interface Unread {
        Object read();
    }

    /** Counts the current record as late or unmatched, and keeps it as a sample. */
    default void dropped(
            String operator, boolean late, @Nullable Object key, @Nullable Object value, long timestampMs) {
        if (late) {
            droppedLate();
        } else {
            droppedUnmatched();
        }
    }

    /** Counts a record that a join has held back as unmatched, and keeps its key as a sample. */
    default void droppedUnmatched(String operator, Unread key, long timestampMs) {
        droppedUnmatched();
    }

    /** Counts a record that is dropped because its window was closed. */
    void droppedLate();

    /** Notes that the end of an earlier input has closed the window of a record that is counted as late. */
    void droppedAfterEnd();

    /** Counts a record that is dropped because a join found no partner for it. */
    void droppedUnmatched();

    /** Counts a record that is dropped for a null key or value. */
    void droppedInvalid();

    /** Returns the record that the task has read for the current one, which may have bypassed a repartition topic; null between records. */
    @Nullable
    ConsumerRecord<byte[], byte[]> inputRecord();

    /** Applies the failure policy: throws, or counts the record and returns. A failure of the task itself is thrown as it is. */
    void processingFailed(String operator, @Nullable Object key, @Nullable Object value, Exception cause);

    /** Applies the policy to a function that has had the value before. The current record is not at fault, so the failure is only logged. */
    void processingFailedAgain(String operator, Object key, @Nullable Object value, Exception cause);

    long wallClockMs();

    /** Returns {@code now()} of a query. It changes only before a flush. */
    long queryTimeMs();

    /** Returns the time of a query's last tick. It changes only before a flush. */
    long queryTickMs();

    Stepping stepping();

    /** Returns the origin of the record that is being processed. */
    Origin origin();

    /** Sets the origin of the records that follow. The caller sets the earlier one again when it has forwarded them. */
    void setOrigin(Origin origin);

    /** Makes a commit due. */
    void requestCommit();

    /** Returns the account of the task's thread. */
    MemoryAccount memory();

    FirstLoad firstLoad();
}
