package dev.millrace.streams.operator.rank;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.KeyScan;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;

/**
 * Sends the rows that a table had before its {@code topN} was added, or got its present size. Each commit includes one step. A task that
 * restarts before the end begins again, which does no harm: a row replaces itself.
 */
final class Backfill {

    private static final int KEYS_PER_STEP = 10_000;

    private final Queue<KeyScan> scans = new ArrayDeque<>();
    private final TableLookup rows;
    private final CommittedLong sentForSize;
    private final int size;
    private final BiConsumer<Object, TableLookup.Found> receiver;

    /**
     * Creates the backfill of one task.
     *
     * @param sentForSize the size of the ranking that has received all rows; 0 for none
     */
    Backfill(TableOperator table, CommittedLong sentForSize, int size, BiConsumer<Object, TableLookup.Found> receiver) {
        this.rows = table.lookup();
        this.sentForSize = sentForSize;
        this.size = size;
        this.receiver = receiver;
        if (sentForSize.get() != size) {
            sentForSize.set(0);
            scans.addAll(table.keyScans());
        }
    }

    boolean isDone() {
        return scans.isEmpty();
    }

    /** Sends the next rows. The table must be flushed, so that its next change has the sent value as the old one. */
    void step() {
        while (!scans.isEmpty()) {
            if (scans.element().advance(KEYS_PER_STEP, this::send)) {
                return;
            }
            scans.remove();
        }
        sentForSize.set(size);
    }

    private void send(Object key) {
        TableLookup.Found row = rows.find(key);
        if (row != null) {
            receiver.accept(key, row);
        }
    }
}
