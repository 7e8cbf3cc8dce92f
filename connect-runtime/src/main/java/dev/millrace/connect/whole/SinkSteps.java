package dev.millrace.connect.whole;

import dev.millrace.connect.mirror.Scratch;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads a sink from position to position. Each step goes to the newest one, so a backlog is one step. Topics without positions pass through
 * {@link WholeTransactions} between the steps. A mirror's first load and a step that the writer has split are delivered outside any step.
 * Task's thread only.
 */
public final class SinkSteps {
    private static final Logger LOG = LoggerFactory.getLogger(SinkSteps.class);

    /** Limits the delay of other topics while records wait for their position. */
    private static final long WAIT_MS_MAX = 10;

    /** A step that gets no records for this long is rolled back, since a task that has lost its brokers keeps its successor's rows locked. */
    private static final long SILENCE_MS_MAX = 30_000;

    /** Ends that come no nearer for this long are compared with their partitions. */
    private static final long END_CHECK_MS = 2_000;

    private static final long PAUSE_MS_MAX = 30_000;

    private final WholeTransactions whole;
    private final SteppedLanes lanes;
    private final @Nullable Positions positions;
    private final Scratch scratch;
    private final BiConsumer<TopicPartition, Long> seek;
    private final Consumer<Set<TopicPartition>> hold;

    private final Set<String> syncedTopics = new HashSet<>();
    private Set<String> topics = Set.of();
    private Set<Problem> warnings = Set.of();
    private @Nullable Long version;

    /** The ends up to which records are released; empty while there are none. */
    private Map<TopicPartition, Long> ends = Map.of();

    /** Whether the records up to the ends are delivered outside any step. */
    private boolean isInParts;

    private @Nullable Position position;
    private @Nullable OpenStep step;

    /** The first offsets of the step. */
    private final Map<TopicPartition, Long> starts = new HashMap<>();

    private @Nullable Map<TopicPartition, Long> failedEnds;

    /** Whether the first batch for these ends is released. That one is gathered, so that a small step has no other. */
    private boolean isFlowing;

    /** Whether the writer may hold records of no step. An empty batch has them written. */
    private boolean needsFlush;

    /** The ends of the plain topics after a step that has paused them, and the time that they get to reach those. */
    private Map<TopicPartition, Long> plainEnds = Map.of();

    private long plainUntilMs;
    private boolean hasMore;
    private long openedMs;
    private long progressMs;
    private boolean hasLostEnds;
    private long silentSinceMs = Long.MAX_VALUE;

    /**
     * @param seek goes back in a partition, and drops its records that are not delivered
     * @param hold pauses partitions, and resumes those of the call before
     */
    public SinkSteps(
            WholeTransactions whole,
            @Nullable Positions positions,
            Scratch scratch,
            BiConsumer<TopicPartition, Long> seek,
            Consumer<Set<TopicPartition>> hold) {
        this.whole = whole;
        this.lanes = new SteppedLanes(whole);
        this.positions = positions;
        this.scratch = scratch;
        this.seek = seek;
        this.hold = hold;
    }

    private Positions positions() {
        return Objects.requireNonNull(positions, "no topic is synced or stepped without them");
    }

    public @Nullable OpenStep step() {
        return step;
    }

    /** Returns the offsets that no commit may pass. */
    public Map<TopicPartition, Long> starts() {
        return starts;
    }

    /** Returns whether {@link #next} must be called without a poll. */
    public boolean hasMore() {
        return hasMore || (step == null && whole.hasMore());
    }

    /** Waits if records lack only their position, and returns how long the next poll may wait. */
    public long awaitPosition(long timeoutMs) {
        if (!ends.isEmpty() || !whole.holdsStepped() || version == null) {
            return timeoutMs;
        }
        boolean mayHavePlainRecords =
                silentSinceMs == Long.MAX_VALUE && !whole.plainPartitions().isEmpty();
        try {
            positions().awaitChange(version, mayHavePlainRecords ? 0 : Math.min(timeoutMs, WAIT_MS_MAX));
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
        return 0;
    }

    /** Takes the records of a poll, and returns the next batch; null if the writer is not to be called. */
    public @Nullable ConsumerRecords<byte[], byte[]> next(ConsumerRecords<byte[], byte[]> polled, long nowMs) {
        boolean isQuiet = polled.isEmpty() && !hasMore();
        hasMore = false;
        silentSinceMs = isQuiet ? Math.min(silentSinceMs, nowMs) : Long.MAX_VALUE;
        if (step != null && isQuiet && nowMs - silentSinceMs > SILENCE_MS_MAX) {
            abandon();
            return polled;
        }
        if (positions != null && !sync(polled)) {
            return null;
        }
        boolean hasNews = step == null && refresh();
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch = new LinkedHashMap<>();
        ConsumerRecords<byte[], byte[]> plain =
                topics.isEmpty() ? polled : lanes.take(polled, isFlowing ? ends : Map.of(), batch);
        if (step == null) {
            openedMs = nowMs;
            ConsumerRecords<byte[], byte[]> released = whole.step(plain);
            released.partitions().forEach(partition -> batch.put(partition, released.records(partition)));
        }
        if (isTurnOfPlainTopics(nowMs)) {
            version = null;
        } else if (ends.isEmpty() && (hasNews || !polled.isEmpty()) && !topics.isEmpty()) {
            chooseEnds();
            progressMs = nowMs;
        }
        if (ends.isEmpty() || (isFlowing && !batch.isEmpty() && plain.isEmpty())) {
            progressMs = nowMs;
        } else if (nowMs - progressMs >= END_CHECK_MS) {
            progressMs = nowMs;
            Map<TopicPartition, Long> reachable = lanes.reachable(ends);
            hasLostEnds |= !reachable.equals(ends);
            ends = reachable;
        }
        boolean isDue = !ends.isEmpty() && release(batch);
        lanes.steer(ends);
        if (batch.isEmpty() && !isDue && !isQuiet) {
            return null;
        }
        needsFlush = step == null && !batch.isEmpty();
        return new ConsumerRecords<>(batch, Map.of());
    }

    /** Catches up with the positions after a rebalance, and at a topic's first records. Returns false if the polled records have to be read again. */
    private boolean sync(ConsumerRecords<byte[], byte[]> polled) {
        List<String> unknown = polled.partitions().stream()
                .map(TopicPartition::topic)
                .filter(topic -> !syncedTopics.contains(topic))
                .toList();
        try {
            if (!unknown.isEmpty() || (syncedTopics.isEmpty() && !topics.isEmpty())) {
                positions().sync();
                syncedTopics.addAll(unknown);
                syncedTopics.addAll(topics);
            }
            return true;
        } catch (KafkaException e) {
            LOG.warn("The positions are not known yet: error={}", e.toString());
            polled.partitions()
                    .forEach(partition -> whole.input.seek(
                            partition, polled.records(partition).get(0).offset()));
            return false;
        }
    }

    /** Sorts the lanes by the kinds of their topics, and returns whether there may be a new position. */
    private boolean refresh() {
        if (syncedTopics.isEmpty() || (version != null && version == positions().version())) {
            return false;
        }
        version = positions().version();
        topics = whole.sortLanes(topic -> positions().kindOf(topic) == Positions.Kind.STEPPED);
        syncedTopics.addAll(topics);
        Set<Problem> held = new HashSet<>();
        positions()
                .heldBack(topics)
                .forEach((job, tables) -> tables.forEach(table -> held.add(Code.HELD_BACK.of(
                        "Table {} stays behind the others, since job {} is not running; resume or mend that job.",
                        Term.table(table),
                        job))));
        if (!held.equals(warnings)) {
            warnings.forEach(Problem::withdraw);
            held.forEach(Problem::raise);
            warnings = held;
        }
        return true;
    }

    /** Under heavy traffic, one large step would follow another, and leave no time for the other topics. */
    private boolean isTurnOfPlainTopics(long nowMs) {
        return nowMs < plainUntilMs
                && whole.plainPartitions().stream()
                        .anyMatch(partition -> whole.input.position(partition) < plainEnds.getOrDefault(partition, 0L));
    }

    private void chooseEnds() {
        position = positions().newest(topics);
        Map<TopicPartition, Long> loaded = positions().loaded(topics);
        ends = position.ends();
        if (hasLostEnds) {
            loaded = lanes.reachable(loaded);
            ends = lanes.reachable(ends);
            hasLostEnds = !ends.equals(position.ends());
        }
        isInParts = !lanes.areReleased(loaded);
        ends = isInParts ? loaded : ends;
        if (lanes.areReleased(ends)) {
            ends = Map.of();
            failedEnds = null;
        }
    }

    /** Adds the records that are due to a batch. Returns whether the writer needs that batch even if it is empty. */
    private boolean release(Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch) {
        if (step != null) {
            noteStarts(batch);
        }
        if (!renewPosition()) {
            batch.keySet().removeAll(starts.keySet());
            abandon();
            return true;
        }
        long bytes = lanes.bytesBefore(ends);
        if (!isFlowing && bytes < WholeTransactions.BATCH_BYTES && !lanes.areRead(ends)) {
            return false;
        }
        if (!isInParts && step == null && bytes > 0) {
            if (needsFlush || !batch.isEmpty()) {
                hasMore = true;
                return true;
            }
            open(0);
        }
        isFlowing = true;
        lanes.release(ends, batch);
        hasMore = lanes.bytesBefore(ends) > 0;
        boolean isLast = !hasMore && lanes.areRead(ends);
        if (step != null) {
            noteStarts(batch);
            step.isLastBatch = isLast;
            step.batches++;
        } else if (isLast) {
            finish();
        }
        return isLast && step != null;
    }

    private void noteStarts(Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch) {
        batch.forEach((partition, records) ->
                starts.putIfAbsent(partition, records.get(0).offset()));
    }

    /** Goes on to the newest position if the chosen one is void. Returns false if the step has to start over for that. */
    private boolean renewPosition() {
        if (position == null || positions().holds(position)) {
            return true;
        }
        Position newest = positions().newest(topics);
        if (newest.ends().equals(position.ends())) {
            return true;
        }
        position = newest;
        ends = newest.ends();
        return !ends.isEmpty() && step != null && step.restarts() == 0;
    }

    private OpenStep open(int restarts) {
        scratch.close();
        step = new OpenStep(restarts, !whole.plainPartitions().isEmpty(), scratch);
        return step;
    }

    /** Does what the writer has asked for in a batch of the step. Returns whether it is to get the same batch again. */
    public boolean onWritten(OpenStep written, long nowMs) {
        if (written.wantsSplit) {
            Map<TopicPartition, Long> kept = ends;
            abandon();
            ends = kept;
            isInParts = true;
        } else if (written.wantsRestart) {
            OpenStep again = open(written.restarts() + 1);
            if (written.isLastBatch && written.batches == 1) {
                again.isLastBatch = true;
                again.batches = 1;
                return true;
            }
            starts.forEach(seek);
        } else if (written.isLastBatch) {
            Set<String> repeated = written.nextPass();
            starts.entrySet().stream()
                    .filter(start -> repeated.contains(start.getKey().topic()))
                    .forEach(start -> seek.accept(start.getKey(), start.getValue()));
            if (repeated.isEmpty()) {
                finish();
            }
        }
        if (step == null && written.batches > 1 && written.hasPlainInput()) {
            plainEnds = Objects.requireNonNullElse(whole.input.highWatermarks(whole.plainPartitions()), Map.of());
            plainUntilMs = nowMs + Math.min(nowMs - openedMs, PAUSE_MS_MAX);
        }
        hold.accept(step == null ? Set.of() : whole.plainPartitions());
        return false;
    }

    private void finish() {
        starts.clear();
        failedEnds = null;
        abandon();
    }

    /** Goes back to the start of the open step, and chooses the next position again. */
    public void abandon() {
        starts.forEach(seek);
        starts.clear();
        hold.accept(Set.of());
        scratch.close();
        step = null;
        isInParts = false;
        ends = Map.of();
        version = null;
        isFlowing = false;
        hasMore = whole.holdsStepped();
    }

    /** Call it before the task moves in its partitions for another reason. A split step goes on. */
    public void beforeSeek() {
        if (!isInParts) {
            abandon();
        }
    }

    public void onRebalance() {
        abandon();
        syncedTopics.clear();
    }

    /** Notes that the writer has thrown. Returns the least pause, which keeps the attempts at a large step from occupying the target. */
    public long onFailure(long nowMs) {
        if (step == null) {
            return 0;
        }
        failedEnds = Objects.requireNonNull(position).ends();
        abandon();
        return Math.min(nowMs - openedMs, PAUSE_MS_MAX);
    }

    /** Returns whether a step has failed, and none has succeeded since. */
    public boolean isRetrying() {
        return failedEnds != null;
    }

    /** Returns whether the failed step had all records that there are. */
    public boolean hasFailedAtNewest() {
        return failedEnds != null
                && failedEnds.equals(positions().newest(topics).ends());
    }
}
