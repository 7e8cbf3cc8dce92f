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
    void onRecord(long timestampMs) {
        if (clock != null) {
            clock.observe(timestampMs);
            endLimitMs.set(EventClock.UNKNOWN);
            fireOnEventTime();
        }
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
            fire(onEventTime, Math.min(latestMs(), idleness.eventTimeMs(clock.timeMs())), idleness.timeIsUp());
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
        for (StoredTimers due = earliest(stores, timeMs); due != null; due = earliest(stores, timeMs)) {
            runner.accept(due::fireFirst);
            if (timeIsUp.getAsBoolean()) {
                return;
            }
        }
    }

    /** Returns the store with the earliest timer up to the time, or null. */
    private static @Nullable StoredTimers earliest(List<StoredTimers> stores, long timeMs) {
        StoredTimers earliest = null;
        long limitMs = timeMs;
        for (StoredTimers timers : stores) {
            Deadline first = timers.deadlines.first();
            if (first != null && first.timeMs() <= limitMs) {
                earliest = timers;
                limitMs = first.timeMs() - 1;
            }
        }
        return earliest;
    }
}
