package dev.millrace.streams.operator;

import dev.millrace.streams.plan.BackfillMark;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;

/**
 * Sends a table's existing rows to an added or changed operator. Each commit includes one step. A task that
 * restarts before the end begins again, which does no harm: a row replaces itself.
 */
public final class Backfill {

    private static final int KEYS_PER_STEP = 10_000;

    private final Queue<KeyScan> scans = new ArrayDeque<>();
    private final String operator;
    private final OperatorContext context;
    private final TableLookup rows;
    private final CommittedLong sentForVersion;
    private final int version;
    private final BiConsumer<Object, TableLookup.Found> receiver;

    /** Creates the backfill of an operator from its first parent. */
    public Backfill(OperatorSetup setup, BackfillMark mark, BiConsumer<Object, TableLookup.Found> receiver) {
        TableOperator table = setup.parentTable(0);
        this.operator = setup.name();
        this.context = setup.context();
        this.rows = table.lookup();
        this.sentForVersion = setup.committedLong(mark.store(), BackfillMark.TAG, 0);
        this.version = mark.version();
        this.receiver = receiver;
        if (sentForVersion.get() != version) {
            sentForVersion.set(0);
            scans.addAll(table.keyScans());
        }
    }

    public boolean isDone() {
        return scans.isEmpty();
    }

    /** Asks for a commit while rows are left, so that the next step does not wait for the commit interval. */
    public void maybeRequestCommit() {
        if (!isDone()) {
            context.requestCommit();
        }
    }

    /** Sends the next rows. The table must be flushed, so that its next change has the sent value as the old one. */
    public void step() {
        while (!scans.isEmpty()) {
            if (scans.element().advance(KEYS_PER_STEP, this::send)) {
                return;
            }
            scans.remove();
        }
        sentForVersion.set(version);
    }

    private void send(Object key) {
        TableLookup.Found row = null;
        try {
            row = rows.find(key);
            if (row != null) {
                receiver.accept(key, row);
            }
        } catch (RuntimeException e) {
            context.processingFailed(operator, key, row == null ? null : row.value(), e);
        }
    }
}
