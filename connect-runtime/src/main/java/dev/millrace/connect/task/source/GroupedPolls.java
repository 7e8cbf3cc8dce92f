package dev.millrace.connect.task.source;

import dev.millrace.connect.task.TaskClock;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.producer.RecordBlock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * Lets the polls of a source with a backlog share a transaction. Each poll stays atomic. A poll that is empty or had to wait
 * ends the transaction, so a trickle is committed poll by poll. An alarm ends it if a poll blocks.
 *
 * <p>A slow poll may only have waited for a core, and each needless transaction costs more CPU.
 * So a task that declares its unread records has a backlog at any pace, and the size of its transactions counts beside their age.
 *
 * <p>Only for tasks without commit methods: others may wait for those calls, or take them as a word on all that they have
 * polled. Task's thread only, except {@link #abandon} and the reader of offsets.
 */
public final class GroupedPolls implements SourceDelivery {

    /** A slower poll has waited for its records. */
    static final int RECORDS_PER_MS_MIN = 20;

    /** The records in quick polls that show a backlog. */
    static final int BACKLOG_RECORDS_MIN = 1_000;

    /** A transaction of this age takes no further poll. */
    public static final long TRANSACTION_MS_MAX = 200;

    /** With a declared backlog, a transaction of fewer records takes polls until {@link #SMALL_TRANSACTION_MS_MAX}. */
    static final int SMALL_TRANSACTION_RECORDS = 20_000;

    static final long SMALL_TRANSACTION_MS_MAX = 1_000;

    /** A poll that is under way at two alarms in a row counts as blocked. */
    static final long ALARM_MS_MIN = 20;

    /** Alarms come later in a long backlog, whose source may pause to read its next page. */
    static final long ALARM_MS_MAX = TRANSACTION_MS_MAX / 2;

    private static final int RECORDS_PER_ALARM_MS = 200;

    private final ExactlyOnceDelivery delivery;
    private final TaskClock clock;
    private final Alarm alarm;
    private final LongSupplier remaining;

    private long quickRecords;
    private boolean hasBacklog;
    private boolean declaresBacklog;
    private long transactionStartMs;
    private long batches;
    private boolean alarmSet;

    /** Whether the transaction is open between two batches. Only then may another thread use the delivery. */
    private boolean held;

    private volatile @Nullable RuntimeException failure;

    /**
     * Wraps a delivery whose boundary is {@link TransactionBoundary.Poll}.
     *
     * @param remaining the task's estimate of its unread records; negative without one
     */
    public GroupedPolls(ExactlyOnceDelivery delivery, TaskClock clock, Alarm alarm, LongSupplier remaining) {
        this.delivery = delivery;
        this.clock = clock;
        this.alarm = alarm;
        this.remaining = remaining;
    }

    @Override
    public void prepare() {
        delivery.prepare();
    }

    @Override
    public synchronized void batchBegan(long pollStartMs, int records) {
        throwIfFailed();
        long nowMs = clock.nowMs();
        if (!held) {
            transactionStartMs = nowMs;
        }
        held = false;
        batches++;
        declaresBacklog = remaining.getAsLong() >= BACKLOG_RECORDS_MIN;
        boolean quick = declaresBacklog || (nowMs - pollStartMs) * RECORDS_PER_MS_MIN <= records;
        hasBacklog = quick && quickRecords >= BACKLOG_RECORDS_MIN;
        quickRecords = quick ? quickRecords + records : 0;
    }

    @Override
    public void send(SourceRecord original, ProducerRecord<byte[], byte[]> record) {
        delivery.send(original, record);
    }

    @Override
    public boolean takesBlocks() {
        return delivery.takesBlocks();
    }

    @Override
    public void sendBlock(List<SourceRecord> originals, RecordBlock block) {
        delivery.sendBlock(originals, block);
    }

    @Override
    public void sendDeadLetter(SourceRecord original, ProducerRecord<byte[], byte[]> letter) {
        delivery.sendDeadLetter(original, letter);
    }

    @Override
    public void drop(SourceRecord original) {
        delivery.drop(original);
    }

    @Override
    public void store(SourceEvent.Offset offset) {
        delivery.store(offset);
    }

    @Override
    public synchronized void batchEnded(long nowMs) {
        throwIfFailed();
        long ageMs = clock.nowMs() - transactionStartMs;
        boolean hold = hasBacklog && ageMs >= 0 && ageMs < ageMsMax();
        hasBacklog = false;
        held = false;
        if (hold) {
            delivery.hold();
            held = true;
            maybeSetAlarm();
        } else {
            delivery.batchEnded(nowMs);
        }
    }

    private long ageMsMax() {
        return declaresBacklog && delivery.uncommitted() < SMALL_TRANSACTION_RECORDS
                ? SMALL_TRANSACTION_MS_MAX
                : TRANSACTION_MS_MAX;
    }

    private void maybeSetAlarm() {
        if (!alarmSet) {
            alarmSet = true;
            long batchesBefore = batches;
            long delayMs = declaresBacklog
                    ? SMALL_TRANSACTION_MS_MAX / 2
                    : Math.max(ALARM_MS_MIN, Math.min(quickRecords / RECORDS_PER_ALARM_MS, ALARM_MS_MAX));
            alarm.after(delayMs, () -> onAlarm(batchesBefore));
        }
    }

    private synchronized void onAlarm(long batchesBefore) {
        alarmSet = false;
        if (batches == batchesBefore) {
            commitHeld();
        } else if (held) {
            maybeSetAlarm();
        }
    }

    /** Returns the reader for the connector. Some look up their offset in each poll, and would return records again. */
    public OffsetStorageReader committingBefore(OffsetStorageReader reader) {
        return new OffsetStorageReader() {
            @Override
            public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
                return offsets(List.of(partition)).get(partition);
            }

            @Override
            public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
                commitHeld();
                throwIfFailed();
                return reader.offsets(partitions);
            }
        };
    }

    /** Commits the earlier polls, unless a batch is being sent. {@link #throwIfFailed} reports an error. Any thread. */
    private synchronized void commitHeld() {
        if (held) {
            held = false;
            try {
                delivery.batchEnded(clock.nowMs());
            } catch (RuntimeException e) {
                failure = e;
            }
        }
    }

    @Override
    public synchronized void idle(long nowMs) {
        endBacklog();
        delivery.idle(nowMs);
    }

    @Override
    public synchronized void pause(long nowMs) {
        endBacklog();
        delivery.pause(nowMs);
    }

    private void endBacklog() {
        quickRecords = 0;
        commitHeld();
        throwIfFailed();
    }

    @Override
    public synchronized long uncommitted() {
        return delivery.uncommitted();
    }

    @Override
    public void throwIfFailed() {
        RuntimeException failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    @Override
    public void abandon() {
        delivery.abandon();
    }

    @Override
    public synchronized void close(boolean failed) {
        commitHeld(); // A failed poll leaves the earlier polls whole.
        delivery.close(failed || failure != null);
        if (!failed) {
            throwIfFailed();
        }
    }
}
