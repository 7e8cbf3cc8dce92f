package dev.millrace.streams.operator;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;

/**
 * Sends the rows that a table had before an operator was added to it, or was changed. Each commit includes one step. A task that
 * restarts before the end begins again, which does no harm: a row replaces itself.
 */
public final class Backfill {

    private static final int KEYS_PER_STEP = 10_000;

    private final Queue<KeyScan> scans = new ArrayDeque<>();
    private final TableLookup rows;
    private final CommittedLong sentForVersion;
    private final int version;
    private final BiConsumer<Object, TableLookup.Found> receiver;

    /**
     * Creates the backfill of one task.
     *
     * @param sentForVersion the version that has received all rows; 0 for none
     * @param version of the operator, such as the size of a ranking; positive
     */
    public Backfill(
            TableOperator table,
            CommittedLong sentForVersion,
            int version,
            BiConsumer<Object, TableLookup.Found> receiver) {
        this.rows = table.lookup();
        this.sentForVersion = sentForVersion;
        this.version = version;
        this.receiver = receiver;
        if (sentForVersion.get() != version) {
            sentForVersion.set(0);
            scans.addAll(table.keyScans());
        }
    }

    public boolean isDone() {
        return scans.isEmpty();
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
        TableLookup.Found row = rows.find(key);
        if (row != null) {
            receiver.accept(key, row);
        }
    }
}
