package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.Fold;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.KeyScan;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.PendingChanges;
import dev.millrace.streams.operator.SideOutput;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.state.StoreReader;
import dev.millrace.streams.state.segment.SegmentLayout;
import dev.millrace.streams.state.segment.SegmentedStore;
import dev.millrace.streams.state.segment.TimedCursor;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An aggregate whose windows depend on the records of their key, and are found by a search of its store. */
abstract class SegmentedAggregate extends TableOperator implements WindowAggregate, WindowQueries {

    protected final SegmentedStore store;
    protected final Fold fold;
    protected final WindowClock clock;
    protected final TimedWindowRows rows;
    private final SideOutput late;
    private final RowChanges changes;
    private final String storeName;
    private final StoreReader.Kind kind;
    private final boolean finalOnly;
    private final long keptMs;
    private final long graceMs;
    private boolean sendsOldValues;
    private boolean lookedUp;

    /**
     * Opens the store.
     *
     * @param lengthMs the distance from a row's time to the end of its window
     * @param keptMs how long a row is needed after its window has closed
     */
    SegmentedAggregate(
            OperatorSetup setup, WindowStep.Aggregate step, SegmentLayout layout, long lengthMs, long keptMs) {
        super(setup);
        long closingOffsetMs = step.windowing().closingMs(lengthMs);
        long retentionMs =
                Millis.sum(Millis.sum(closingOffsetMs, keptMs), step.windowing().graceMs());
        this.store = setup.openStore(step.store(), opened -> SegmentedStore.openIndexed(opened, layout, retentionMs));
        this.fold = Fold.of(step.folding());
        this.rows = new TimedWindowRows(store, closingOffsetMs, this::sendFinal);
        this.clock = new WindowClock(setup, step, rows);
        this.late = setup.sideOutput(Side.LATE);
        this.changes = new RowChanges(store, step.store().cached() ? setup.dirtyKeysMax() : 0, this::sendUpdate);
        this.storeName = step.store().name();
        this.kind = layout == SegmentLayout.SESSIONS ? StoreReader.Kind.SESSION : StoreReader.Kind.WINDOW;
        this.finalOnly = step.finalOnly();
        this.keptMs = keptMs;
        this.graceMs = step.windowing().graceMs();
    }

    /** Adds a record to its open windows. Returns false if one of its windows is closed. */
    abstract boolean add(Object key, Object value, long timestampMs);

    abstract Window windowOf(long timeMs, long qualifier);

    abstract RowChanges.Id idOf(byte[] key, Window window);

    @Override
    public void process(@Nullable Object key, Object value, long timestampMs) {
        if (key == null) {
            context.droppedInvalid();
            return;
        }
        clock.observe(timestampMs);
        boolean inTime = add(key, value, timestampMs);
        changes.afterRecord();
        if (!inTime && clock.isClosedEarly(rows.closingMs(timestampMs))) {
            late.processAfterEnd(key, value, timestampMs);
        } else if (!inTime) {
            late.process(key, value, timestampMs);
        }
    }

    final boolean isClosed(long rowTimeMs) {
        return clock.isClosed(rows.closingMs(rowTimeMs));
    }

    final boolean isLate(long rowTimeMs) {
        return clock.isLate(rows.closingMs(rowTimeMs));
    }

    /** Returns the change that gives a row a new value. Null deletes the row. */
    final RowChanges.Change change(
            RowChanges.Id id, @Nullable TimedRow before, @Nullable Object value, long timestampMs) {
        TimedRow after = store.row(id.key().get(), id.timeMs(), id.qualifier(), value, timestampMs);
        return new RowChanges.Change(id, before, after, timestampMs);
    }

    final void apply(RowChanges.Change change) {
        clock.onRow(rows.closingMs(change.id().timeMs()));
        changes.apply(change);
    }

    final @Nullable Object valueOf(@Nullable TimedRow row) {
        return row == null ? null : store.value(row);
    }

    private void sendUpdate(RowChanges.Change change) {
        if (!finalOnly) {
            Object before = sendsOldValues ? valueOf(change.before()) : null;
            forwardChange(keyOf(change.id()), valueOf(change.after()), before, change.timestampMs());
        }
    }

    private void sendFinal(TimedRow row) {
        forwardChange(keyOf(RowChanges.Id.of(row)), store.value(row), null, row.timestampMs());
    }

    private Windowed<Object> keyOf(RowChanges.Id id) {
        return new Windowed<>(store.readKey(id.key().get()), windowOf(id.timeMs(), id.qualifier()));
    }

    @Override
    public final WindowClock clock() {
        return clock;
    }

    @Override
    public final void onIdle(Idleness idleness) {
        clock.onIdle(idleness);
    }

    @Override
    public final boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        return clock.onWatermark(watermarkMs, timeIsUp);
    }

    @Override
    public final long earliestHeldMs(long timeMs) {
        return clock.earliestHeldMs(timeMs);
    }

    @Override
    public final long closeTimeMs() {
        return clock.closedEndMs();
    }

    @Override
    public final List<KeyScan> keyScans() {
        return List.of(rows.keyScan(row -> keyOf(RowChanges.Id.of(row))));
    }

    @Override
    public final boolean flush(BooleanSupplier timeIsUp) {
        return changes.flush(timeIsUp);
    }

    /** Idle input closes the two sides of a join in different transactions, so a table that is looked up keeps its rows until records close them. */
    @Override
    public final void expire() {
        store.expireBefore(firstNeededMs(lookedUp ? clock.timeMs() - graceMs : clock.closeTimeMs()));
    }

    /** Returns the earliest time of a row that records still need at a close time. */
    final long firstNeededMs(long closeTimeMs) {
        return Math.max(0, rows.lastRowTimeBy(closeTimeMs)) - keptMs;
    }

    @Override
    public final boolean sendOldValues(boolean required) {
        sendsOldValues = true;
        return true;
    }

    @Override
    public final TableLookup lookup() {
        lookedUp = true;
        return key -> {
            RowChanges.Id id = identityOf(key);
            TimedRow row = clock.isPublished(rows.closingMs(id.timeMs()))
                    ? store.get(id.key().get(), id.timeMs(), id.qualifier())
                    : null;
            return row == null ? null : new TableLookup.Found(store.value(row), row.timestampMs());
        };
    }

    @Override
    protected final PendingChanges.@Nullable Pending cachedChange(Object key) {
        RowChanges.Change change = finalOnly ? null : changes.unsent(identityOf(key));
        return change == null ? null : new PendingChanges.Pending(valueOf(change.before()), change.timestampMs(), true);
    }

    @Override
    protected final RowChanges.Id identityOf(Object key) {
        var windowed = (Windowed<?>) key;
        return idOf(store.keyBytes(windowed.key()), windowed.window());
    }

    @Override
    public final StoreReader reader() {
        return new SegmentedReader(storeName, kind, store, row -> windowOf(row.timeMs(), row.qualifier()));
    }

    @Override
    public final String storeName() {
        return storeName;
    }

    @Override
    public final List<KeyValue<Windowed<Object>, Object>> rows(@Nullable Object key) {
        var found = new ArrayList<KeyValue<Windowed<Object>, Object>>();
        try (TimedCursor stored =
                key == null ? store.all() : store.ofKey(store.keyBytes(key), 0, Long.MAX_VALUE, true)) {
            for (TimedRow row = stored.next(); row != null; row = stored.next()) {
                found.add(KeyValue.pair(keyOf(RowChanges.Id.of(row)), store.value(row)));
            }
        }
        return found;
    }
}
