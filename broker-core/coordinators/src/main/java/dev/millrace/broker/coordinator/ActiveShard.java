package dev.millrace.broker.coordinator;

import dev.millrace.broker.statemachine.Answer;
import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.Decision;
import dev.millrace.broker.statemachine.Effect;
import dev.millrace.broker.statemachine.EventCodec;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.statemachine.Shard;
import dev.millrace.broker.statemachine.ShardRecord;
import dev.millrace.broker.statemachine.TimerChange;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a loaded shard: decides a command, appends the events, applies them, and answers when they are committed. Loop
 * only.
 *
 * <p>The append comes first, so that a refused write leaves the shard unchanged and equal to its log. Append and apply
 * are in the same turn of the loop, so no other task sees the state in between.
 */
final class ActiveShard<C, E> implements ShardHandle<C> {

    /**
     * The delay before a command without a callback is decided again after a refused append. No client repeats a timer
     * or the result of an effect.
     */
    static final long REFUSED_APPEND_RETRY_MS = 500;

    private static final Logger log = LoggerFactory.getLogger(ActiveShard.class);

    /** Answers and effects that wait for the high watermark to reach {@code endOffset}. */
    private record Uncommitted(long endOffset, long deadlineMs, List<Answer<?>> answers, List<Effect> effects) {}

    private final ShardPartition partition;
    private final Shard<C, E> shard;
    private final EventCodec<E> codec;
    private final EffectHandler<C> effectHandler;
    private final Consumer<Throwable> onBroken;
    private final long timeoutMs;
    private final ShardTimers timers;
    private final ArrayDeque<Uncommitted> uncommitted = new ArrayDeque<>();

    /** The effects of decisions whose answers have timed out. Their events may still be committed. */
    private final ArrayDeque<Uncommitted> overdue = new ArrayDeque<>();

    /** Commands from {@link TimerChange.AtOnce}, to be decided next. Empty between two turns of the loop. */
    private final ArrayDeque<TimerChange.AtOnce> nextCommands = new ArrayDeque<>();

    private Loop.@Nullable Timer expiry;
    private boolean deciding;
    private boolean stopped;

    /**
     * @param onBroken called when the shard may differ from its log and has to be loaded again
     * @param timeoutMs how long an answer may wait for the high watermark
     */
    ActiveShard(
            ShardPartition partition,
            Shard<C, E> shard,
            EventCodec<E> codec,
            EffectHandler<C> effectHandler,
            Consumer<Throwable> onBroken,
            long timeoutMs) {
        this.partition = partition;
        this.shard = shard;
        this.codec = codec;
        this.effectHandler = effectHandler;
        this.onBroken = onBroken;
        this.timeoutMs = timeoutMs;
        this.timers = new ShardTimers(partition.loop(), this::onTimer);
    }

    void start() {
        shard.onLoaded(partition.loop().nowMs()).forEach(timers::change);
    }

    void stop() {
        stopped = true;
        timers.cancelAll();
        uncommitted.clear();
        overdue.clear();
        if (expiry != null) {
            expiry.cancel();
        }
        nextCommands.clear();
    }

    @Override
    public void tell(C command) {
        partition.loop().execute(() -> {
            if (!stopped) {
                decide(command, null);
            }
        });
    }

    /** @param callback of the client that sent the command; null for a timer or the result of an effect */
    void decide(C command, @Nullable ResponseCallback<?> callback) {
        deciding = true;
        try {
            decideAndAppend(command, callback);
            for (TimerChange.AtOnce then = nextCommands.poll(); then != null; then = nextCommands.poll()) {
                decideNext(then);
            }
        } finally {
            deciding = false;
        }
        release();
    }

    @SuppressWarnings("unchecked") // a shard schedules its own commands
    private void decideNext(TimerChange.AtOnce then) {
        decideAndAppend((C) then.command(), then.callback());
    }

    /** Applies an event that is already in the log and was not decided here. */
    void apply(E event) {
        shard.apply(event);
    }

    void onHighWatermark() {
        // An append can move the high watermark. Its answers are released after the decision is complete.
        if (!deciding) {
            release();
        }
    }

    private void decideAndAppend(C command, @Nullable ResponseCallback<?> callback) {
        Decision<E> decision;
        List<ShardRecord> records;
        try {
            decision = shard.decide(command, partition.loop().nowMs());
            records = encode(decision.events());
        } catch (RuntimeException defect) {
            log.error("command failed topic={} partition={}", partition.topic(), partition.partition(), defect);
            if (callback != null) {
                callback.fail(CoordinatorErrors.unknown());
            }
            return;
        }

        long endOffset;
        try {
            endOffset = records.isEmpty() ? partition.logEndOffset() : partition.append(records);
        } catch (ApiException refusal) {
            // The append may have ended the leadership.
            if (!stopped) {
                onRefused(command, callback, refusal);
            }
            return;
        } catch (IOException | RuntimeException failure) {
            onBroken.accept(failure);
            return;
        }

        try {
            decision.events().forEach(shard::apply);
        } catch (RuntimeException defect) {
            onBroken.accept(defect);
            return;
        }
        for (TimerChange change : decision.timers()) {
            if (change instanceof TimerChange.AtOnce atOnce) {
                nextCommands.add(atOnce);
            } else {
                timers.change(change);
            }
        }
        if (!decision.answers().isEmpty() || !decision.effects().isEmpty()) {
            long deadlineMs =
                    Deadline.after(partition.loop().nowMs(), timeoutMs).atMs();
            uncommitted.add(new Uncommitted(endOffset, deadlineMs, decision.answers(), decision.effects()));
        }
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<ShardRecord> encode(List<E> events) {
        if (events.isEmpty()) {
            return List.of();
        }
        List<ShardRecord> records = new ArrayList<>(events.size());
        for (E event : events) {
            ShardRecord record = codec.encode(event);
            if (record != null) {
                records.add(record);
            }
        }
        return records;
    }

    private void onRefused(C command, @Nullable ResponseCallback<?> callback, ApiException refusal) {
        log.debug(
                "append refused topic={} partition={} error={}",
                partition.topic(),
                partition.partition(),
                refusal.toString());
        if (callback != null) {
            callback.fail(CoordinatorErrors.ofAppend(refusal));
        } else {
            timers.scheduleIfAbsent(command, partition.loop().nowMs() + REFUSED_APPEND_RETRY_MS);
        }
    }

    @SuppressWarnings("unchecked") // a shard schedules its own commands
    private void onTimer(Object command) {
        decide((C) command, null);
    }

    private void release() {
        long highWatermark = partition.highWatermark();
        release(overdue, highWatermark);
        release(uncommitted, highWatermark);
        maybeScheduleExpiry();
    }

    private void maybeScheduleExpiry() {
        if (expiry == null && !uncommitted.isEmpty()) {
            expiry = partition.loop().schedule(uncommitted.element().deadlineMs(), this::expire);
        }
    }

    /** Fails the answers that have waited too long, for example while the ISR is below its minimum. */
    private void expire() {
        expiry = null;
        long nowMs = partition.loop().nowMs();
        while (!uncommitted.isEmpty() && uncommitted.element().deadlineMs() <= nowMs) {
            Uncommitted late = uncommitted.remove();
            if (!late.effects().isEmpty()) {
                overdue.add(new Uncommitted(late.endOffset(), late.deadlineMs(), List.of(), late.effects()));
            }
            late.answers().forEach(answer -> answer.callback().fail(CoordinatorErrors.notAvailable()));
        }
        maybeScheduleExpiry();
    }

    private void release(ArrayDeque<Uncommitted> waiting, long highWatermark) {
        for (Uncommitted next = waiting.peek();
                next != null && next.endOffset() <= highWatermark;
                next = waiting.peek()) {
            waiting.remove();
            next.answers().forEach(ActiveShard::release);
            next.effects().forEach(effect -> effectHandler.perform(effect, this));
        }
    }

    private static <R> void release(Answer<R> answer) {
        answer.callback().answer(answer.value());
    }
}
