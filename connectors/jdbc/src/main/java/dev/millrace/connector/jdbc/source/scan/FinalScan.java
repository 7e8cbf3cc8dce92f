package dev.millrace.connector.jdbc.source.scan;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a table once by a timestamp. Rows of today's date, of the last second and of the future are beyond the watermark: other
 * rows may still come before them, so the position must not pass them. They are read without moving it, or a warning says so.
 */
public final class FinalScan implements Scan {

    private final Term name;
    private final Scan settled;
    private final Cursor cursor;
    private final @Nullable Function<Position, Scan> scanAfter;
    private @Nullable Scan rest;

    /**
     * Creates the scan.
     *
     * @param settled reads up to the watermark with the cursor, in one round
     * @param scanAfter reads the rows after a position, which the next run reads again; null if they must not be repeated
     */
    public FinalScan(Term name, Scan settled, Cursor cursor, @Nullable Function<Position, Scan> scanAfter) {
        this.name = name;
        this.settled = settled;
        this.cursor = cursor;
        this.scanAfter = scanAfter;
    }

    @Override
    public long dueAtMs() {
        if (rest != null) {
            return rest.dueAtMs();
        }
        return settled.isCaughtUp() ? 0 : settled.dueAtMs();
    }

    @Override
    public void step() {
        if (rest != null) {
            rest.step();
        } else if (!settled.isCaughtUp()) {
            settled.step();
        } else if (scanAfter != null) {
            rest = scanAfter.apply(cursor.position());
        } else {
            if (cursor.hasLaterRows()) {
                Code.LEFT_OUT.warn(
                        "Rows of {} with today's date, or with a time of the last seconds or in the future, are not read yet; a"
                                + " later run reads them. For local times, set {db.timezone} to their zone",
                        name);
            }
            rest = settled;
        }
    }

    @Override
    public boolean isCaughtUp() {
        return rest != null && rest.isCaughtUp();
    }
}
