package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Fold;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.state.StateEntry;
import org.jspecify.annotations.Nullable;

/** Aggregates by key and window, for each window that covers the record's time. */
final class WindowAggregateOperator extends StoredTable {

    private final Fold fold;
    private final TimeWindows windows;
    private final EventClock clock;

    WindowAggregateOperator(OperatorSetup setup, WindowStep.Aggregate step) {
        super(setup, step.store());
        this.fold = Fold.of(step.folding());
        this.windows = step.windows();
        this.clock = setup.clock(step.store(), windows.graceMs());
    }

    @Override
    public void process(@Nullable Object key, Object value, long timestampMs) {
        if (key == null) {
            context.droppedInvalid();
            return;
        }
        clock.observe(timestampMs);
        long closeTimeMs = clock.closeTimeMs();
        for (long start = windows.earliestStart(timestampMs); start <= timestampMs; start += windows.advanceMs()) {
            if (start + windows.sizeMs() > closeTimeMs) {
                fold(fold, store.findOrAdd(key, start), key, value, timestampMs);
            } else {
                context.droppedLate();
            }
        }
    }

    @Override
    public long closeTimeMs() {
        return clock.closeTimeMs();
    }

    @Override
    public void expire() {
        store.expire(windows, clock.timeMs());
    }

    @Override
    protected Object keyOf(StateEntry entry) {
        var window = new Window(entry.windowStartMs, entry.windowStartMs + windows.sizeMs());
        return new Windowed<>(store.key(entry), window);
    }

    @Override
    protected @Nullable StateEntry entryOf(Object key) {
        var windowed = (Windowed<?>) key;
        return store.find(windowed.key(), windowed.window().start());
    }
}
