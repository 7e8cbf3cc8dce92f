package dev.millrace.streams.operator.processor;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.processor.TimerCallback;
import dev.millrace.streams.processor.TimerStore;
import dev.millrace.streams.state.DeadlineStore;
import dev.millrace.streams.state.DeadlineStore.Deadline;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Implements one store of timers. */
final class StoredTimers implements TimerStore<Object> {

    final DeadlineStore deadlines;

    private final String name;
    private final LongSupplier timestampMs;
    private @Nullable TimerCallback<Object> callback;
    private @Nullable Deadline firing;
    private @Nullable Class<?> keyClass;

    /** Opens the store. The supplier gives the timestamps of the changelog's records. */
    StoredTimers(OperatorSetup setup, StoreSpec spec, LongSupplier timestampMs) {
        this.name = spec.name();
        this.deadlines = setup.openStore(spec, DeadlineStore::new);
        this.timestampMs = timestampMs;
    }

    void setCallback(TimerCallback<Object> given) {
        callback = given;
    }

    boolean hasCallback() {
        return callback != null;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void set(Object key, long timeMs) {
        byte[] bytes = keyBytes(key);
        if (timeMs < 0) {
            throw new IllegalArgumentException("A timer of '" + name + "' is set to " + timeMs + ": choose 0 or more.");
        }
        if (firing != null && timeMs <= firing.timeMs() && Arrays.equals(bytes, firing.key())) {
            throw new IllegalArgumentException("A timer of '" + name + "' that fires for " + firing.timeMs()
                    + " is set again to " + timeMs + ", so it would fire without end: choose a later time.");
        }
        deadlines.put(bytes, timeMs, DeadlineStore.NO_PAYLOAD, timestampMs.getAsLong());
    }

    @Override
    public OptionalLong get(Object key) {
        DeadlineStore.Entry entry = deadlines.get(keyBytes(key));
        return entry == null ? OptionalLong.empty() : OptionalLong.of(entry.deadlineMs());
    }

    @Override
    public void cancel(Object key) {
        deadlines.remove(keyBytes(key), timestampMs.getAsLong());
    }

    /** Returns the timer of a record's key if it is due by the time. The timers may have keys of another class than the records. */
    @Nullable
    Deadline dueOf(Object key, long timeMs) {
        Deadline first = deadlines.first();
        if (first == null || first.timeMs() > timeMs) {
            return null;
        }
        if (keyClass == null) {
            keyClass = deadlines.readKey(first.key()).getClass();
        }
        if (!keyClass.isInstance(key)) {
            return null;
        }
        byte[] bytes = deadlines.keyBytes(key);
        DeadlineStore.Entry entry = deadlines.get(bytes);
        return entry == null ? null : new Deadline(bytes, entry.deadlineMs());
    }

    /** Returns the time of the first timer after the given time, or the greatest time. */
    long firstAfter(long timeMs) {
        Deadline first = deadlines.first();
        if (first != null && first.timeMs() <= timeMs) {
            first = timeMs == Long.MAX_VALUE ? null : deadlines.firstFrom(timeMs + 1);
        }
        return first == null ? Long.MAX_VALUE : first.timeMs();
    }

    /** Returns the action that deletes a timer and runs the callback. */
    Runnable firing(Deadline timer) {
        return () -> fire(timer);
    }

    private void fire(Deadline timer) {
        deadlines.remove(timer.key(), timestampMs.getAsLong());
        firing = timer;
        try {
            requireNonNull(callback).onTimer(deadlines.readKey(timer.key()), timer.timeMs());
        } finally {
            firing = null;
        }
    }

    private byte[] keyBytes(@Nullable Object key) {
        if (key == null) {
            throw new NullPointerException("Timers '" + name + "' were given a null key: skip records without a key.");
        }
        return deadlines.keyBytes(key);
    }
}
