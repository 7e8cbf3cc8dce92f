package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.state.segment.SegmentLayout;
import dev.millrace.streams.state.segment.SegmentedStore;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest value of each key and window, and sends it once when the window closes. A row's time in the buffer is its closing time.
 *
 * <p>As in Kafka Streams, the changes that arrive here move the clock. But a window stays open while an aggregate upstream in this task has it
 * open or a suppression holds its change, and caches upstream are flushed before it is sent. A change that arrives later all the same is dropped and counted.
 */
final class SuppressUntilClosedOperator extends TableOperator {

    private final WindowStep.SuppressUntilClosed step;
    private final TableOperator parent;
    private final List<WindowClock> upstream;
    private final List<SuppressUntilLimitOperator> limits;
    private final SegmentedStore buffer;
    private final BufferUse use;
    private final TimedWindowRows rows;
    private final EventClock clock;
    private final FinalResults finals;
    private final long closingDelayMs;
    private final boolean waitsForFlush;

    /** Whether only the end of an input sends windows that its clock has not closed. */
    private final boolean isAheadOnlyAtEnd;

    SuppressUntilClosedOperator(OperatorSetup setup, WindowStep.SuppressUntilClosed step) {
        super(setup);
        this.step = step;
        this.parent = setup.parentTable(0);
        this.upstream = step.localAggregates().stream()
                .map(node -> ((WindowAggregate) setup.table(node)).clock())
                .toList();
        this.limits = step.localLimits().stream()
                .map(node -> (SuppressUntilLimitOperator) setup.table(node))
                .toList();
        long retentionMs = Millis.sum(step.lastClosingMs(0), step.graceMs());
        this.buffer = setup.openStore(
                step.store(), opened -> SegmentedStore.openIndexed(opened, SegmentLayout.WINDOWS, retentionMs));
        this.use = new BufferUse(name, step.buffer());
        this.rows = new TimedWindowRows(buffer, 0, this::send);
        EventClock own = setup.clock(step.store(), step.graceMs());
        // The aggregates limit the jumps of their clocks. A second limit would only delay the results.
        this.clock = upstream.isEmpty() ? own : own.withoutJumpLimit();
        this.finals = new FinalResults(setup, step.store(), rows, rows::sendFinal, Long.MIN_VALUE);
        this.closingDelayMs = step.closingDelayMs();
        this.waitsForFlush = (step.followsCache() && setup.dirtyKeysMax() > 0)
                || upstream.stream().anyMatch(WindowClock::sendsFinalOnly);
        this.isAheadOnlyAtEnd = upstream.isEmpty() && !setup.closesWindowsWhenIdle();
        upstream.forEach(WindowClock::closeAtEndOfInput);
        parent.sendOldValues(true);
    }

    @Override
    public void start() {
        use.count(buffer, row -> !finals.isSent(row.timeMs()));
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        clock.observe(timestampMs);
        long closingMs = closingMs(key);
        if (finals.isSent(closingMs)) {
            if (isAheadOnlyAtEnd && closingMs > clock.closeTimeMs()) {
                context.droppedAfterEnd();
            }
            context.dropped(name, true, key, value, timestampMs);
        } else {
            hold(buffer.keyBytes(key), closingMs, value, timestampMs);
        }
        if (!waitsForFlush) {
            sendClosed();
        }
    }

    private void hold(byte[] key, long closingMs, @Nullable Object value, long timestampMs) {
        TimedRow held = buffer.get(key, closingMs, 0);
        TimedRow row = buffer.row(key, closingMs, 0, value, timestampMs);
        if (row != null) {
            buffer.put(row);
            finals.onRow(closingMs);
        } else if (held != null) {
            buffer.remove(held);
        }
        use.replace(held, row);
    }

    private void sendClosed() {
        long closeTimeMs = clock.closeTimeMs();
        for (int index = 0; index < upstream.size(); index++) {
            closeTimeMs = Math.min(closeTimeMs, upstream.get(index).closeTimeMs());
        }
        finals.sendUntil(beforeHeldChanges(closeTimeMs));
        use.check();
    }

    /** Lowers a close time so that it closes no window of which a suppression upstream may hold a change. */
    private long beforeHeldChanges(long closeTimeMs) {
        long lowestMs = closeTimeMs;
        for (int index = 0; index < limits.size(); index++) {
            lowestMs = Math.min(lowestMs, Millis.sum(limits.get(index).sentEndMs(), closingDelayMs));
        }
        return lowestMs;
    }

    private void send(TimedRow row) {
        use.replace(row, null);
        forwardChange(buffer.key(row), buffer.value(row), null, row.timestampMs());
    }

    private long closingMs(Object key) {
        return Millis.sum(((Windowed<?>) key).window().end(), closingDelayMs);
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        sendClosed();
        return true;
    }

    @Override
    public boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        return clock.advanceInSteps(watermarkMs, rows::firstClosingAfter, this::sendClosed, timeIsUp);
    }

    @Override
    public long earliestHeldMs(long timeMs) {
        long closingMs = rows.firstClosingAfter(Math.max(finals.sentUntilMs(), timeMs - step.graceMs()));
        return closingMs == Long.MAX_VALUE ? closingMs : step.earliestResultMs(closingMs);
    }

    @Override
    public void onIdle(Idleness idleness) {
        long plausibleMs;
        long dueMs;
        if (upstream.isEmpty()) {
            plausibleMs = step.lastClosingMs(Math.max(clock.highestMs(), context.wallClockMs()));
            finals.sendUntil(beforeHeldChanges(clock.closeTimeMs()));
            dueMs = rows.lastClosingBy(Math.min(plausibleMs, clock.dueTimeMs(idleness)));
        } else {
            plausibleMs =
                    upstream.stream().mapToLong(WindowClock::closeTimeMs).max().orElseThrow();
            dueMs = plausibleMs;
        }
        if (finals.sendInSteps(beforeHeldChanges(dueMs), idleness.timeIsUp()) && idleness.isEndOfInput()) {
            finals.sendAll(plausibleMs, idleness.timeIsUp());
        }
    }

    @Override
    public void expire() {
        buffer.expireBefore(finals.sentUntilMs());
    }

    @Override
    public long closeTimeMs() {
        return Math.max(finals.sentUntilMs(), EventClock.UNKNOWN) - closingDelayMs;
    }

    /** A final result is the first value of its row. */
    @Override
    public boolean sendOldValues(boolean required) {
        return true;
    }

    @Override
    public TableLookup lookup() {
        TableLookup earlier = parent.lookup();
        return key -> {
            long closingMs = closingMs(key);
            if (!finals.isSent(closingMs)) {
                return null;
            }
            TimedRow row = buffer.get(buffer.keyBytes(key), closingMs, 0);
            return row == null ? earlier.find(key) : new TableLookup.Found(buffer.value(row), row.timestampMs());
        };
    }

    @Override
    protected Object identityOf(Object key) {
        return Bytes.wrap(buffer.keyBytes(key));
    }
}
