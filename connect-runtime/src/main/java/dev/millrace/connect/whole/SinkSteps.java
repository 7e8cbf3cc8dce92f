package dev.millrace.connect.whole;

import dev.millrace.connect.mirror.Scratch;
import dev.millrace.connect.whole.StepGoals.Goal;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.position.Positions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a sink's records in steps. A step is one transaction that takes the target from one position to a later one. A position is a state that the source
 * really had, given as an end offset for each partition.
 *
 * <p>Each step goes to the newest position, so a whole backlog is written in one step. A large step, such as a first load, begins even before the position at
 * which it ends is announced. Topics without positions, called plain topics, are delivered between the steps by {@link WholeTransactions}. Task's thread only.
 */
public final class SinkSteps {
    /** The operations of the sink task that the steps need. */
    public interface Host {
        /** Seeks back in a partition, and drops its records that are buffered but not delivered. */
        void seek(TopicPartition partition, long offset);

        /** Pauses these partitions while the step is open. Partitions that an earlier call has paused are released if they are not in this set. */
        void hold(Set<TopicPartition> partitions);

        /** Returns whether the task has all partitions of the matching topics that it expects; false while it still waits for some to be assigned. */
        boolean hasAll(Predicate<String> topics);
    }

    private enum Phase {
        /** No records are due. */
        IDLE,
        /**
         * The step's first batch is being read. That batch must have a record for each new table, so that the writer can create all tables at the start. In
         * some databases, creating a table later would end the step's transaction.
         */
        GATHERING,
        /**
         * The step is being written before its end is known. Once the newest position covers the records delivered so far, that position as a rule becomes the
         * step's end; see {@link #followStream}.
         */
        STREAMING,
        WRITING,
        /** The writer can't write the step as one transaction, so it gets the step's records in ordinary batches, outside a step. */
        IN_PARTS
    }

    /**
     * The longest time for one wait or one poll while the task has records that it can't commit until a new position is announced. The time is short because
     * waiting delays the records of other topics.
     */
    private static final long WAIT_MS_MAX = 10;

    /**
     * After this many consecutive waits for a position, the task waits inside the consumer's poll instead. While the task waits for positions, it polls with a
     * timeout of 0, and a consumer that gets no longer timeout may never finish a rebalance.
     */
    private static final int WAITS_MAX = 50;

    /** A step that gets no records for this long is rolled back. Otherwise a task that has lost its brokers would keep rows locked that its successor needs. */
    private static final long SILENCE_MS_MAX = 30_000;

    /**
     * After this time without records, a step counts as stalled. A stalled step in the phase {@code STREAMING} is rolled back if the records of other tables
     * are waiting for it to end. In the other phases, a stalled step checks that its end offsets still exist in their partitions.
     */
    private static final long STALL_MS = 2_000;

    /** After this time without records, a task may {@linkplain #rest rest} between its polls. */
    private static final long QUIET_MS = 3_000;

    private static final long REST_MS_PER_PARTITION = 2;
    private static final long REST_MS_MAX = 3_000;

    private static final long PLAIN_CHECK_MS = 500;
    private static final long PAUSE_MS_MAX = 30_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final WholeTransactions whole;
    private final SinkBuffers buffers;
    private final StepGoals goals;
    private final ReplacedTopics replaced;
    private final Scratch scratch;
    private final Host host;

    private Phase phase = Phase.IDLE;
    private @Nullable OpenStep step;

    /** The goal at which the step ends. In the phase {@code STREAMING}, the end is not known yet, and this field holds the goal that the step started from. */
    private Goal goal = Goal.NONE;

    /** The end offsets up to which buffered records go to the writer. */
    private Map<TopicPartition, Long> ends = Map.of();

    /** The offset of the open step's first record in each partition. */
    private final Map<TopicPartition, Long> starts = new HashMap<>();

    /** The offsets that the open step has reached in the phase {@code STREAMING}. */
    private final Map<TopicPartition, Long> streamed = new HashMap<>();

    /** The offsets that the last streaming step had reached when it was given up. No step streams again until a position covers these offsets. */
    private Map<TopicPartition, Long> givenUp = Map.of();

    private @Nullable Map<TopicPartition, Long> failedEnds;

    /** Whether the writer may still hold records from outside a step. An empty batch makes it write them before the next step opens. */
    private boolean needsFlush;

    /**
     * The end offsets of the plain topics, which are paused during a step. After a large or failed step, the next step waits until those topics are read up to
     * these offsets, but at most until {@link #plainUntilMs}.
     */
    private Map<TopicPartition, Long> plainEnds = Map.of();

    private long plainUntilMs;
    private boolean hasMore;
    private long waits;
    private long openedMs;
    private long progressMs;
    private long silentSinceMs = NEVER;
    private long othersWaitSinceMs = NEVER;

    public SinkSteps(
            SinkBuffers buffers, @Nullable Positions positions, ReplacedTopics replaced, Scratch scratch, Host host) {
        this.whole = new WholeTransactions(buffers);
        this.buffers = buffers;
        this.goals = new StepGoals(buffers, positions, replaced, host);
        this.replaced = replaced;
        this.scratch = scratch;
        this.host = host;
    }

    public @Nullable OpenStep step() {
        return step;
    }

    /** Returns the {@linkplain ReplacedTopics replaced topics} whose new rows are all in the target once the current step is committed. */
    public Set<String> completed() {
        return goal.completed();
    }

    /** Returns whether any of the task's topics is delivered in steps, or is being replaced. */
    public boolean hasTopics() {
        return !goals.topics().isEmpty() || !replaced.names().isEmpty();
    }

    /** Sets the topics whose old rows the writer is replacing. */
    public void replace(Set<String> topics) {
        if (!replaced.names().equals(topics)) {
            replaced.set(topics);
            if (step == null) {
                beforeSeek();
            }
        }
    }

    /** Returns the first offsets of the open step. The task must not commit beyond them, since the step may be rolled back. */
    public Map<TopicPartition, Long> starts() {
        return starts;
    }

    /** Returns the offsets at which the open step ends, during its last batch; none at other times. */
    public Map<TopicPartition, Long> endsOfLastBatch() {
        return step != null && step.isLastBatch() ? ends : Map.of();
    }

    /** Returns whether {@link #next} must be called without a poll. */
    public boolean hasMore() {
        return hasMore || (step == null && whole.hasMore());
    }

    /**
     * Waits for the next position instead of polling, if the task is idle and no record can become due without a new position. Each poll costs the consumer and
     * its brokers some work for every partition, so the more partitions the task has, the longer it waits.
     */
    public void rest(long nowMs) {
        boolean isIdle = phase == Phase.IDLE && !buffers.hasSteppedRecords() && nowMs - QUIET_MS >= silentSinceMs;
        if (isIdle
                && !goals.topics().isEmpty()
                && buffers.plainPartitions().isEmpty()
                && replaced.names().isEmpty()) {
            goals.awaitChange(Math.min(REST_MS_MAX, buffers.steppedPartitions().size() * REST_MS_PER_PARTITION));
        }
    }

    /** Waits briefly for a new position if buffered records can't be written without one. Returns how long the next poll may wait. */
    public long awaitPosition(long timeoutMs) {
        long waitMs = Math.min(timeoutMs, WAIT_MS_MAX);
        if (phase != Phase.IDLE || !buffers.hasSteppedRecords()) {
            waits = 0;
            return phase == Phase.STREAMING ? waitMs : timeoutMs;
        }
        if (++waits > WAITS_MAX) {
            return waitMs;
        }
        boolean mayHavePlainRecords =
                silentSinceMs == NEVER && !buffers.plainPartitions().isEmpty();
        goals.awaitChange(mayHavePlainRecords ? 0 : waitMs);
        return 0;
    }

    /** Takes the records of a poll, and returns the next batch; null if the writer is not to be called. */
    public @Nullable ConsumerRecords<byte[], byte[]> next(ConsumerRecords<byte[], byte[]> polled, long nowMs) {
        boolean isQuiet = polled.isEmpty() && !hasMore();
        hasMore = false;
        silentSinceMs = isQuiet ? Math.min(silentSinceMs, nowMs) : NEVER;
        if (!goals.sync(polled.partitions())) {
            buffers.unread(polled);
            return null;
        }
        boolean isSilent = isQuiet && nowMs - silentSinceMs > SILENCE_MS_MAX;
        boolean goesOn = phase == Phase.STREAMING ? followStream(nowMs) : renewGoal(nowMs);
        if (!goesOn || (step != null && isSilent)) {
            buffers.unread(polled);
            giveUp();
            return ConsumerRecords.empty();
        }
        boolean hasNews = step == null && goals.refresh();
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch = new LinkedHashMap<>();
        ConsumerRecords<byte[], byte[]> plain =
                hasTopics() ? buffers.take(polled, step == null ? Map.of() : ends, batch) : polled;
        if (step == null) {
            openedMs = nowMs;
            ConsumerRecords<byte[], byte[]> released = whole.next(plain);
            released.partitions().forEach(partition -> batch.put(partition, released.records(partition)));
            needsFlush |= !batch.isEmpty();
        }
        if (phase == Phase.IDLE && hasTopics() && (hasNews || !polled.isEmpty())) {
            choose(nowMs);
        }
        boolean isDue = phase != Phase.IDLE && release(batch, nowMs);
        boolean awaitsOtherPartitions =
                phase == Phase.GATHERING && buffers.bytesBefore(ends) >= SinkBuffers.BATCH_BYTES;
        buffers.steer(awaitsOtherPartitions ? Map.of() : ends);
        if (batch.isEmpty() && !isDue && !isQuiet) {
            return null;
        }
        needsFlush = step == null && !batch.isEmpty();
        return new ConsumerRecords<>(batch, Map.of());
    }

    private void choose(long nowMs) {
        // Topics without positions get their turn, or one large step after another would starve them.
        boolean isTurnOfPlainTopics = nowMs < plainUntilMs && buffers.isPlainBefore(plainEnds);
        Goal newest = isTurnOfPlainTopics ? null : goals.newest(nowMs);
        progressMs = nowMs;
        if (newest == null) {
            goals.invalidate();
        } else if (!buffers.areReleased(newest.ends()) || !newest.completed().isEmpty()) {
            enter(Phase.GATHERING, newest);
        } else {
            failedEnds = null;
            boolean mayStream =
                    buffers.steppedBytes() >= SinkBuffers.BATCH_BYTES && !needsFlush && newest.covers(givenUp);
            Map<TopicPartition, Long> open = mayStream ? goals.openEnds(newest) : Map.of();
            if (mayStream && buffers.bytesBefore(open) >= SinkBuffers.BATCH_BYTES) {
                enter(Phase.STREAMING, newest);
                ends = open;
                othersWaitSinceMs = NEVER;
                plainUntilMs = 0;
            }
        }
    }

    private void enter(Phase next, Goal chosen) {
        phase = next;
        goal = chosen;
        ends = chosen.ends();
    }

    /**
     * Ends the phase {@code STREAMING} if a position now covers the records that the step has delivered. Returns false if the step must be rolled back, mainly
     * because the records of tables outside the step have waited too long for it to end.
     *
     * <p>A rollback loses the step's work, so the longer the step has run, the longer those tables must wait. For example, if they begin to wait 5 seconds into
     * the step, the step gets 5 more seconds. It gets at most {@link #PAUSE_MS_MAX}, and no more time at all once it is stalled (see {@link #STALL_MS}).
     */
    private boolean followStream(long nowMs) {
        Set<String> topics = goals.topics();
        Goal newest = goals.refresh() ? goals.newest(nowMs) : null;
        if (newest != null && newest.covers(streamed) && newest.completed().isEmpty()) {
            enter(Phase.WRITING, newest);
        } else if (newest != null) {
            ends = goals.openEnds(newest);
        }
        if (nowMs >= plainUntilMs) {
            plainEnds = buffers.plainEnds();
            plainUntilMs = nowMs + PLAIN_CHECK_MS;
        }
        if ((newest != null && !goal.covers(newest.ends())) || buffers.isPlainBefore(plainEnds)) {
            othersWaitSinceMs = Math.min(othersWaitSinceMs, nowMs);
        }
        long patienceMs = nowMs - progressMs >= STALL_MS ? 0 : Math.min(othersWaitSinceMs - openedMs, PAUSE_MS_MAX);
        return goals.topics().containsAll(topics) && (phase == Phase.WRITING || nowMs - patienceMs < othersWaitSinceMs);
    }

    /**
     * Updates the step's goal if it may have become unreachable. A stalled step drops the end offsets that lie beyond the ends of their partitions. A goal
     * whose position is no longer valid is replaced with the newest goal. Returns false if the step must start over.
     */
    private boolean renewGoal(long nowMs) {
        if (phase == Phase.IDLE) {
            return true;
        }
        if (nowMs - progressMs >= STALL_MS) {
            progressMs = nowMs;
            enter(phase, goals.reachable(goal));
        }
        Goal newest = goals.positions().holds(goal.position()) ? goal : goals.newest(nowMs);
        if (newest == null || newest.ends().equals(ends)) {
            return newest != null;
        }
        boolean goesOn = step != null
                && step.restarts() == 0
                && newest.covers(starts)
                && newest.completed().equals(completed());
        enter(phase, newest);
        return goesOn;
    }

    /** Adds the records that are due to a batch. Returns whether the writer needs that batch even if it is empty. */
    private boolean release(Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch, long nowMs) {
        boolean isFirst = step == null;
        long bytes = buffers.bytesBefore(ends);
        boolean isFull =
                bytes >= SinkBuffers.BATCH_BYTES && !(phase == Phase.GATHERING && buffers.lacksFirstRecord(ends));
        if (isFirst && !isFull && !buffers.areRead(ends)) {
            return false;
        }
        if (isFirst && phase != Phase.IN_PARTS && (bytes > 0 || !completed().isEmpty())) {
            if (needsFlush) {
                hasMore = true;
                return true;
            }
            phase = phase == Phase.GATHERING ? Phase.WRITING : phase;
            open(0);
        }
        buffers.release(ends, batch, isFirst);
        progressMs = batch.isEmpty() ? progressMs : nowMs;
        hasMore = buffers.bytesBefore(ends) > 0;
        boolean isLast = phase != Phase.STREAMING && !hasMore && buffers.areRead(ends);
        if (step != null) {
            batch.forEach(this::noteOffsets);
            step.onBatch(isLast, phase == Phase.STREAMING);
        } else if (isLast) {
            finish();
        }
        return isLast && step != null;
    }

    private void noteOffsets(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        starts.putIfAbsent(partition, records.get(0).offset());
        if (phase == Phase.STREAMING) {
            streamed.put(partition, records.get(records.size() - 1).offset() + 1);
        }
    }

    private OpenStep open(int restarts) {
        scratch.close();
        step = new OpenStep(restarts, !buffers.plainPartitions().isEmpty(), scratch, starts.keySet());
        return step;
    }

    /** Carries out the writer's request after a batch: split, restart, another pass, or finish. Returns whether the writer gets the same batch again. */
    public boolean onWritten(OpenStep written, long nowMs) {
        if ((written.splitReason != null || written.wantsRestart) && !streamed.isEmpty()) {
            giveUp();
        } else if (written.splitReason != null) {
            Code.INCOMPLETE_TARGET.warn(
                    "Readers of the target may see a transaction arrive in parts, since {}.", written.splitReason);
            Goal kept = goal;
            abandon();
            enter(Phase.IN_PARTS, kept);
        } else if (written.wantsRestart) {
            OpenStep again = open(written.restarts() + 1);
            if (written.isLastBatch() && written.batches == 1) {
                again.onBatch(true, false);
                return true;
            }
            starts.forEach(host::seek);
        } else if (written.isLastBatch()) {
            Set<String> repeated = written.nextPass();
            starts.entrySet().stream()
                    .filter(start -> repeated.contains(start.getKey().topic()))
                    .forEach(start -> host.seek(start.getKey(), start.getValue()));
            if (repeated.isEmpty()) {
                replaced.onCompleted(completed());
                finish();
            }
        }
        if (step == null && written.batches > 1) {
            yieldToPlainTopics(nowMs + Math.min(nowMs - openedMs, PAUSE_MS_MAX));
        }
        host.hold(step == null ? Set.of() : buffers.plainPartitions());
        return false;
    }

    private void yieldToPlainTopics(long untilMs) {
        plainEnds = buffers.plainEnds();
        plainUntilMs = untilMs;
    }

    private void finish() {
        starts.clear();
        failedEnds = null;
        abandon();
    }

    /** Abandons the step. If the step was streaming, its records are not streamed a second time: they are delivered again only when a position covers them. */
    private void giveUp() {
        givenUp = streamed.isEmpty() ? givenUp : Map.copyOf(streamed);
        abandon();
    }

    /** Goes back to the start of the open step, and chooses the next position again. */
    public void abandon() {
        starts.forEach(host::seek);
        starts.clear();
        streamed.clear();
        host.hold(Set.of());
        scratch.close();
        step = null;
        waits = 0;
        enter(Phase.IDLE, Goal.NONE);
        goals.invalidate();
        hasMore = buffers.hasSteppedRecords();
    }

    /** Abandons the open step before a seek that this class has not asked for. A step in the phase {@code IN_PARTS} goes on. */
    public void beforeSeek() {
        if (phase != Phase.IN_PARTS) {
            abandon();
        }
    }

    public void onRebalance() {
        abandon();
        givenUp = Map.of();
        goals.onRebalance();
    }

    /**
     * Gives the step up after the writer has thrown an exception. Returns the least pause before a retry, in milliseconds. The pause grows with the time that
     * the step has run, so that a large step that keeps failing does not keep the target busy.
     */
    public long onFailure(long nowMs) {
        if (step != null || phase == Phase.IN_PARTS) {
            // Let the next attempt include newer records: they may correct the refused row, or bring its parent.
            replaced.lookAgain();
        }
        if (step == null) {
            return 0;
        }
        failedEnds = goal.position().ends();
        yieldToPlainTopics(nowMs + 2 * PAUSE_MS_MAX);
        giveUp();
        return Math.min(nowMs - openedMs, PAUSE_MS_MAX);
    }

    /**
     * Returns the offset up to which {@link Corrections} may search a partition; negative if that offset is not known yet.
     *
     * <p>In a stepped partition, the search stops where the next step would end. The sink skips each row for which the search has seen a later version, so that
     * version must be in the same step. Otherwise the step would commit without the row.
     */
    public long searchEnd(TopicPartition partition, long nowMs) {
        Map<TopicPartition, Long> watermarks = buffers.input.highWatermarks(Set.of(partition));
        long watermark = watermarks == null ? -1 : watermarks.getOrDefault(partition, 0L);
        if (!buffers.steppedPartitions().contains(partition)) {
            return watermark;
        }
        Goal newest = goals.newest(nowMs);
        return newest == null ? -1 : Math.min(watermark, newest.ends().getOrDefault(partition, 0L));
    }

    /** Returns whether a step has failed and its retry is still outstanding. */
    public boolean isRetrying() {
        return failedEnds != null;
    }

    /** Returns whether a step has failed, and its goal is still the newest position. A retry would then get no newer records that could fix the failure. */
    public boolean hasFailedAtNewest() {
        return failedEnds != null
                && failedEnds.equals(goals.positions().newest(goals.topics()).ends());
    }
}
