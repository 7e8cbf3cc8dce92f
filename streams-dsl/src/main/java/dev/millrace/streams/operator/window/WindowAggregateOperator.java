package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.CalendarWindows;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.kstream.Windows;
import dev.millrace.streams.operator.Fold;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.PendingChanges;
import dev.millrace.streams.operator.SideOutput;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.state.StateEntry;
import dev.millrace.streams.state.StoreReader;
import dev.millrace.streams.state.StoredWindows;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates by key and window, for each tumbling, hopping or calendar window that covers the record's time. A calendar's window that begins
 * before 1970 is stored as if it began then.
 */
final class WindowAggregateOperator extends StoredTable implements WindowAggregate, WindowRows, WindowQueries {

    private final Fold fold;
    private final Windows windows;
    private final StoredWindows stored;
    private final WindowClock clock;
    private final SideOutput late;
    private boolean lookedUp;

    WindowAggregateOperator(OperatorSetup setup, WindowStep.Aggregate step, Windows windows) {
        super(setup, step.store());
        this.fold = Fold.of(step.folding());
        this.windows = windows instanceof CalendarWindows calendar ? new RecentWindows(calendar) : windows;
        this.stored = store.byWindow();
        this.clock = new WindowClock(setup, step, this);
        this.late = setup.sideOutput(Side.LATE);
        store.skipNeedlessDeletions(setup.replayCheck());
        if (step.finalOnly()) {
            store.feed((entry, value, before) -> {});
        }
    }

    @Override
    public void process(@Nullable Object key, Object value, long timestampMs) {
        if (key == null) {
            context.droppedInvalid();
            return;
        }
        clock.observe(timestampMs);
        int closed = 0;
        int closedEarly = 0;
        long lastStartMs = Math.min(timestampMs, Long.MAX_VALUE - 1);
        for (long startMs = windows.earliestStart(lastStartMs);
                startMs <= lastStartMs;
                startMs = windows.nextStart(startMs)) {
            long endMs = windows.endOf(startMs);
            if (clock.isLate(endMs)) {
                closed++;
                closedEarly += clock.isClosedEarly(endMs) ? 1 : 0;
            } else {
                fold(fold, store.findOrAdd(key, Math.max(0, startMs)), key, value, timestampMs);
                clock.onRow(endMs);
            }
        }
        // A stream has the record once. Without one, it is counted for each window.
        for (int left = late.isRead() ? Math.min(closed, 1) : closed; left > 0; left--) {
            if (left <= closedEarly) {
                late.processAfterEnd(key, value, timestampMs);
            } else {
                late.process(key, value, timestampMs);
            }
        }
    }

    @Override
    public WindowClock clock() {
        return clock;
    }

    @Override
    public void onIdle(Idleness idleness) {
        clock.onIdle(idleness);
    }

    @Override
    public boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        return clock.onWatermark(watermarkMs, timeIsUp);
    }

    @Override
    public long earliestHeldMs(long timeMs) {
        return clock.earliestHeldMs(timeMs);
    }

    @Override
    public long closeTimeMs() {
        return clock.closedEndMs();
    }

    /** A table that is looked up keeps its windows until the next one begins after their grace period, as in Kafka Streams. */
    @Override
    public void expire() {
        long expiryMs = clock.closeTimeMs();
        if (lookedUp) {
            expiryMs = Math.min(
                    expiryMs, Math.max(0, windows.latestStart(Math.max(0, clock.timeMs()))) - windows.graceMs());
        }
        store.expireBefore(firstOpenStartMs(expiryMs));
    }

    @Override
    public long firstClosingAfter(long timeMs) {
        long startMs = stored.firstFrom(firstOpenStartMs(timeMs));
        return startMs == StoredWindows.NONE ? Long.MAX_VALUE : windows.endOf(startMs);
    }

    @Override
    public long lastClosingBy(long timeMs) {
        long startMs = stored.lastBefore(firstOpenStartMs(timeMs));
        return startMs == StoredWindows.NONE ? Long.MIN_VALUE : windows.endOf(startMs);
    }

    @Override
    public void sendFinal(long afterMs, long untilMs) {
        stored.read(
                firstOpenStartMs(afterMs),
                firstOpenStartMs(untilMs),
                (key, startMs, value, timestampMs) -> forwardChange(windowed(key, startMs), value, null, timestampMs));
    }

    private long firstOpenStartMs(long closeTimeMs) {
        return closeTimeMs == Long.MAX_VALUE
                ? closeTimeMs
                : Math.max(0, windows.earliestStart(Math.max(0, closeTimeMs)));
    }

    private Windowed<Object> windowed(Object key, long storedStartMs) {
        return new Windowed<>(key, window(storedStartMs));
    }

    private Window window(long storedStartMs) {
        long startMs = storedStartMs == 0 ? windows.earliestStart(0) : storedStartMs;
        return new Window(startMs, windows.endOf(startMs));
    }

    @Override
    protected Windowed<Object> keyOf(StateEntry entry) {
        return windowed(store.key(entry), entry.windowStartMs);
    }

    @Override
    protected @Nullable StateEntry entryOf(Object key) {
        var windowed = (Windowed<?>) key;
        long startMs = windowed.window().start();
        return clock.isPublished(windows.endOf(startMs)) ? store.find(windowed.key(), Math.max(0, startMs)) : null;
    }

    @Override
    public TableLookup lookup() {
        lookedUp = true;
        return super.lookup();
    }

    @Override
    protected PendingChanges.@Nullable Pending cachedChange(Object key) {
        return clock.sendsFinalOnly() ? null : super.cachedChange(key);
    }

    @Override
    public StoreReader reader() {
        return new WindowReader(store, this::window);
    }

    @Override
    public String storeName() {
        return store.spec().name();
    }

    @Override
    public List<KeyValue<Windowed<Object>, Object>> rows(@Nullable Object key) {
        var found = new ArrayList<KeyValue<Windowed<Object>, Object>>();
        if (key == null) {
            stored.read(
                    0,
                    Long.MAX_VALUE,
                    (each, startMs, value, timestampMs) -> found.add(KeyValue.pair(windowed(each, startMs), value)));
            return found;
        }
        for (long startMs = stored.firstFrom(0);
                startMs != StoredWindows.NONE;
                startMs = stored.firstFrom(startMs + 1)) {
            StateEntry entry = store.find(key, startMs);
            Object value = entry == null ? null : store.value(entry);
            if (value != null) {
                found.add(KeyValue.pair(windowed(key, startMs), value));
            }
        }
        return found;
    }
}
