package dev.millrace.streams.operator;

import dev.millrace.streams.plan.BackfillMark;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Sends a table's existing rows to an added or changed operator. Each commit includes one step, and the task reads no input until the last one. A
 * task that restarts before the end begins again, so the operator must accept a row twice.
 */
public final class Backfill {

    private static final int KEYS_PER_STEP = 10_000;

    private final Queue<KeyScan> scans = new ArrayDeque<>();
    private final String operator;
    private final OperatorContext context;
    private final TableOperator table;
    private final CommittedLong sentForVersion;
    private final int version;
    private final Receiver receiver;

    /** Accepts an existing row. */
    @FunctionalInterface
    public interface Receiver {
        void accept(Object key, Object value, long timestampMs);
    }

    /** Implements {@link OperatorSetup#backfill}. */
    public Backfill(OperatorSetup setup, BackfillMark mark, Receiver receiver) {
        this.operator = setup.name();
        this.context = setup.context();
        this.table = setup.parentTable(0);
        this.sentForVersion = setup.committedLong(mark.store(), BackfillMark.TAG, 0);
        this.version = mark.version();
        this.receiver = receiver;
    }

    /** Decides whether there are rows to send. Call it when the stores are restored, before any of them changes. */
    public void start() {
        if (sentForVersion.get() != version && hasKeys()) {
            scans.addAll(table.keyScans());
        }
        sentForVersion.set(isDone() ? version : 0);
    }

    private boolean hasKeys() {
        var first = new ArrayList<Object>();
        table.keyScans().forEach(scan -> scan.advance(1, first::add));
        return !first.isEmpty();
    }

    public boolean isDone() {
        return scans.isEmpty();
    }

    /** Sends the next rows. The table must be flushed, so that its next change has the sent value as the old one. */
    public void step() {
        if (isDone()) {
            return;
        }
        TableLookup rows = table.lookup();
        while (!scans.isEmpty()) {
            if (scans.element().advance(KEYS_PER_STEP, key -> send(key, rows.find(key)))) {
                return;
            }
            scans.remove();
        }
        sentForVersion.set(version);
    }

    private void send(Object key, TableLookup.@Nullable Found row) {
        if (row == null) {
            return;
        }
        try {
            receiver.accept(key, row.value(), Math.max(0, row.timestampMs()));
        } catch (RuntimeException e) {
            context.processingFailed(operator, key, row.value(), e);
        }
    }
}
