package dev.millrace.streams.operator.window;

import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.KeyScan;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.operator.PendingChanges;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.state.SizedBytes;
import dev.millrace.streams.state.segment.SegmentLayout;
import dev.millrace.streams.state.segment.SegmentedStore;
import dev.millrace.streams.state.segment.TimedCursor;
import dev.millrace.streams.state.segment.TimedRow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Holds the changes of each key until the event time has passed the first of them by a limit, and then sends them as one. A row's time in the
 * buffer is that of its first change. Its value is the value that was last sent and the latest one, each after its length or -1 for null.
 */
final class SuppressUntilLimitOperator extends TableOperator {

    private final TableOperator parent;
    private final SegmentedStore buffer;
    private final BufferUse use;
    private final EventClock clock;
    private final long limitMs;

    /** No held row has an earlier time. */
    private long earliestMs;

    /** The change that has arrived last. The parent may still be forwarding it to its other children. */
    private @Nullable TimedRow arrived;

    private record Held(byte @Nullable [] sent, byte @Nullable [] latest) {

        static Held of(TimedRow row) {
            var in = ByteBuffer.wrap(row.valueBytes());
            return new Held(SizedBytes.readNullable(in), SizedBytes.readNullable(in));
        }

        byte[] encode() {
            return SizedBytes.pair(sent, latest);
        }
    }

    SuppressUntilLimitOperator(OperatorSetup setup, WindowStep.SuppressUntilLimit step) {
        super(setup);
        this.parent = setup.parentTable(0);
        // Rows are removed one by one, so a single segment does, and a key is found by one search.
        this.buffer = setup.openStore(
                step.store(), opened -> SegmentedStore.openIndexed(opened, SegmentLayout.WINDOWS, Long.MAX_VALUE));
        this.use = new BufferUse(name, step.buffer());
        this.limitMs = step.limitMs();
        this.clock = setup.clock(step.store(), limitMs);
        parent.sendOldValues(true);
    }

    @Override
    public void start() {
        use.count(buffer, row -> true);
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        clock.observe(timestampMs);
        byte[] keyBytes = buffer.keyBytes(key);
        TimedRow held = find(keyBytes);
        var values = new Held(held == null ? bytesOf(before) : Held.of(held).sent, bytesOf(value));
        long sinceMs = held == null ? timestampMs : held.timeMs();
        var row = new TimedRow(keyBytes, sinceMs, 0, TimedRow.content(timestampMs, values.encode()));
        buffer.put(row);
        arrived = row;
        use.replace(held, row);
        earliestMs = Math.min(earliestMs, sinceMs);
        sendUntil(clock.closeTimeMs(), () -> false);
        use.check();
    }

    @Override
    public boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        clock.advance(watermarkMs);
        sendUntil(clock.closeTimeMs(), timeIsUp);
        return earliestMs > clock.closeTimeMs();
    }

    @Override
    public long earliestHeldMs(long timeMs) {
        try (TimedCursor rows = buffer.byTime(Math.max(earliestMs, timeMs - limitMs), Long.MAX_VALUE, true)) {
            TimedRow first = rows.next();
            return first == null ? Long.MAX_VALUE : first.timeMs();
        }
    }

    @Override
    public void onIdle(Idleness idleness) {
        sendUntil(clock.dueTimeMs(idleness), idleness.timeIsUp());
    }

    /** Sends the rows that are held since the time or longer, and further ones while the buffer is full. */
    private void sendUntil(long timeMs, BooleanSupplier timeIsUp) {
        if (earliestMs > timeMs && !use.mustSendEarly()) {
            return;
        }
        try (TimedCursor rows = buffer.byTime(earliestMs, Long.MAX_VALUE, true)) {
            TimedRow row = rows.next();
            for (boolean goOn = true;
                    goOn && row != null && (row.timeMs() <= timeMs || use.mustSendEarly());
                    row = rows.next()) {
                send(row);
                goOn = !timeIsUp.getAsBoolean();
            }
            earliestMs = row == null ? Long.MAX_VALUE : row.timeMs();
        }
    }

    private void send(TimedRow row) {
        Held values = Held.of(row);
        buffer.removeUnlogged(row);
        use.replace(row, null);
        Origin current = context.origin();
        context.setOrigin(Origin.NONE);
        forwardChange(buffer.key(row), valueOf(values.latest), valueOf(values.sent), row.timestampMs());
        context.setOrigin(current);
        buffer.logDeletion(row);
    }

    private @Nullable TimedRow find(byte[] key) {
        try (TimedCursor rows = buffer.ofKey(key, 0, Long.MAX_VALUE, true)) {
            return rows.next();
        }
    }

    private byte @Nullable [] bytesOf(@Nullable Object value) {
        return value == null ? null : buffer.valueBytes(value);
    }

    private @Nullable Object valueOf(byte @Nullable [] bytes) {
        return bytes == null ? null : buffer.readValue(bytes);
    }

    @Override
    public long closeTimeMs() {
        return Math.min(super.closeTimeMs(), sentEndMs());
    }

    /** Returns a time such that no window that ends by then has a held change. A window ends no earlier than its changes. */
    long sentEndMs() {
        return earliestMs - 1;
    }

    /** The parent lacks the rows whose deletion is held. */
    @Override
    public List<KeyScan> keyScans() {
        var scans = new ArrayList<>(super.keyScans());
        scans.add(new TimedWindowRows(buffer, 0, this::send).keyScan(buffer::key));
        return scans;
    }

    @Override
    public boolean sendOldValues(boolean required) {
        return true;
    }

    /** Shows each row as it was last sent. The event time of a row with held changes is unknown. */
    @Override
    public TableLookup lookup() {
        TableLookup rows = parent.lookup();
        PendingChanges changes = parent.pendingChanges();
        return key -> {
            byte[] keyBytes = buffer.keyBytes(key);
            TimedRow held = find(keyBytes);
            if (held != null) {
                return found(valueOf(Held.of(held).sent), EventClock.UNKNOWN);
            }
            PendingChanges.Pending pending = changes.find(key);
            if (pending == null) {
                return rows.find(key);
            }
            TimedRow last = arrived;
            return last != null && Arrays.equals(last.key(), keyBytes)
                    ? found(valueOf(Held.of(last).latest), last.timestampMs())
                    : found(pending.before(), EventClock.UNKNOWN);
        };
    }

    private static TableLookup.@Nullable Found found(@Nullable Object value, long timestampMs) {
        return value == null ? null : new TableLookup.Found(value, timestampMs);
    }

    @Override
    protected Object identityOf(Object key) {
        return Bytes.wrap(buffer.keyBytes(key));
    }
}
