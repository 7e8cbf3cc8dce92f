package dev.millrace.streams.operator.processor;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.processor.TimerCallback;
import dev.millrace.streams.processor.TimerStore;
import dev.millrace.streams.state.DeadlineStore.Deadline;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Owns the timers of one processor, and fires those of each kind of time in the order of their times. */
final class TimerService {

    /** The longest time for the timers on the wall clock in one step. After a long pause, all of them are due. */
    private static final long FIRING_MS_MAX = 100;

    private final String operator;
    private final OperatorContext context;
    /** Runs a callback of the program, and handles its failure. */
    private final Consumer<Runnable> runner;

    private final Map<String, StoredTimers> byName = new LinkedHashMap<>();
    private final List<StoredTimers> onEventTime = new ArrayList<>();
    private final List<StoredTimers> onWallClock = new ArrayList<>();
    /** Null without timers on event time. */
    private @Nullable EventClock clock;
    /** The time of the latest timer when the input ended; unknown while records arrive. The task may announce the end many times. */
    private CommittedLong endLimitMs = new CommittedLong(EventClock.UNKNOWN);

    TimerService(OperatorSetup setup, List<StreamStep.TimerSpec> specs, Consumer<Runnable> runner) {
        this.operator = setup.name();
        this.context = setup.context();
        this.runner = runner;
        EventClock streamTime = setup.taskTime().streamTime();
        for (StreamStep.TimerSpec spec : specs) {
            var timers = new StoredTimers(setup, spec.store(), () -> Math.max(0, streamTime.timeMs()));
            byName.put(timers.name(), timers);
            (spec.wallClock() ? onWallClock : onEventTime).add(timers);
            if (!spec.wallClock() && clock == null) {
                clock = setup.clock(spec.store(), 0);
                endLimitMs = setup.committedLong(spec.store(), 'e', EventClock.UNKNOWN);
            }
        }
    }

    TimerStore<Object> connect(String name, TimerCallback<Object> callback) {
        StoredTimers timers = byName.get(name);
        if (timers == null) {
            throw new TopologyException("Processor '" + operator + "' has no timers '" + name + "', only "
                    + byName.keySet() + ": pass Timers.onEventTime(\"" + name + "\") to process.");
        }
        timers.setCallback(callback);
        return timers;
    }

    void requireCallbacks() {
        for (StoredTimers timers : byName.values()) {
            if (!timers.hasCallback()) {
                throw new TopologyException("Timers '" + timers.name() + "' of processor '" + operator
                        + "' have no callback: call getTimerStore in init.");
            }
        }
    }

    /** Moves the event time, and fires the timers that precede the record. */
    void onRecord(@Nullable Object key, long timestampMs) {
        if (clock != null) {
            clock.observe(timestampMs);
            endLimitMs.set(EventClock.UNKNOWN);
            fireOnEventTime();
            if (key != null && clock.recordTimeMs() > clock.timeMs()) {
                fireOwn(key, clock.recordTimeMs());
            }
        }
    }

    /** Fires the timers of a record's own key up to its time. Those of other keys wait for the watermark. */
    private void fireOwn(Object key, long timeMs) {
        Function<StoredTimers, @Nullable Deadline> own = timers -> timers.dueOf(key, timeMs);
        fire(onEventTime, own, timeMs, () -> false);
    }

    boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        return clock == null
                || clock.advanceInSteps(watermarkMs, this::earliestHeldMs, this::fireOnEventTime, timeIsUp);
    }

    /** Returns the time of the first timer on event time after the given time, or the greatest time. */
    long earliestHeldMs(long timeMs) {
        return onEventTime.stream()
                .mapToLong(timers -> timers.firstAfter(timeMs))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    void fireOnEventTime() {
        if (clock != null) {
            fire(onEventTime, clock.timeMs(), () -> false);
        }
    }

    void fireOnWallClock() {
        if (!onWallClock.isEmpty()) {
            long nowMs = context.wallClockMs();
            fire(onWallClock, nowMs, () -> context.wallClockMs() - nowMs >= FIRING_MS_MAX);
        }
    }

    /** Fires up to the latest timer, so that a callback which sets its timer again comes to an end. Event time does not move. */
    void onIdle(Idleness idleness) {
        if (clock == null) {
            return;
        }
        if (!idleness.isEndOfInput()) {
            fire(onEventTime, Math.min(latestMs(), idleness.eventTimeMs(clock.highestMs())), idleness.timeIsUp());
            return;
        }
        if (endLimitMs.get() == EventClock.UNKNOWN) {
            endLimitMs.set(latestMs());
        }
        fire(onEventTime, endLimitMs.get(), idleness.timeIsUp());
    }

    private long latestMs() {
        long latestMs = EventClock.UNKNOWN;
        for (StoredTimers timers : onEventTime) {
            Deadline last = timers.deadlines.last();
            latestMs = last == null ? latestMs : Math.max(latestMs, last.timeMs());
        }
        return latestMs;
    }

    void flush() {
        byName.values().forEach(timers -> timers.deadlines.flush());
    }

    private void fire(List<StoredTimers> stores, long timeMs, BooleanSupplier timeIsUp) {
        fire(stores, timers -> timers.deadlines.first(), timeMs, timeIsUp);
    }

    /** Fires timers up to the time, earliest first. The function returns the next one of a store. */
    private void fire(
            List<StoredTimers> stores,
            Function<StoredTimers, @Nullable Deadline> next,
            long timeMs,
            BooleanSupplier timeIsUp) {
        do {
            StoredTimers store = null;
            Deadline due = null;
            for (StoredTimers timers : stores) {
                Deadline timer = next.apply(timers);
                if (timer != null && timer.timeMs() <= (due == null ? timeMs : due.timeMs() - 1)) {
                    store = timers;
                    due = timer;
                }
            }
            if (store == null || due == null) {
                return;
            }
            runner.accept(store.firing(due));
        } while (!timeIsUp.getAsBoolean());
    }
}
