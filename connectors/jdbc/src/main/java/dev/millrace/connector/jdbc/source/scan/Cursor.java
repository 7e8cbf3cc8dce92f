package dev.millrace.connector.jdbc.source.scan;

import java.time.InstantSource;
import java.util.List;

/** Reads a range page by page and owns the position in it. A failed call can be repeated. */
public final class Cursor {

    /** Pages grow to this multiple of the first one, since each costs a pass over a table without a fitting index. */
    private static final int GROWTH_MAX = 32;

    /** With an index a page is cheap, and the rows of a large one outlive the young generation. */
    private static final int INDEXED_GROWTH_MAX = 6;

    /** Takes the rows that were read. */
    public interface Output {

        /** Takes rows that lead from one position to another; to the same one if their group goes on. */
        void accept(List<ScannedRow> rows, Position before, Position after);

        /** Announces that the next rows begin a group that may come in parts. After a failure it begins again. */
        default void beginGroup() {}
    }

    enum Progress {
        MORE,
        /** The next row must wait for an earlier one. */
        BLOCKED,
        END
    }

    private final SortedRows rows;
    private final Output output;
    private final int firstPageRows;
    private int pageRowsMin;
    private int pageRows;
    private Position position;

    public Cursor(SortedRows rows, Position start, int firstPageRows, Output output) {
        this.rows = rows;
        this.position = start;
        this.firstPageRows = firstPageRows;
        this.pageRowsMin = firstPageRows;
        this.pageRows = firstPageRows;
        this.output = output;
    }

    public Position position() {
        return position;
    }

    boolean hasLaterRows() {
        return rows.lastKey(Range.from(position.key())) != null;
    }

    /** Reads a page of a range to which no statement will add rows. Stops before a row that is not committed yet. */
    Progress readSettled(Range range) {
        Page written = rows.showsUncommitted() ? rows.writtenKeys(range, pageRows + 1) : null;
        Page page = page(range);
        Page whole = page.wholeGroups();
        if (whole.rows().isEmpty() && page.hasMore()) {
            Key key = page.rows().get(0).key();
            Range group = new Range(range.after(), key, true);
            // An earlier row may have been committed between the page and the count.
            if (written != null
                    && (rows.hasUncommitted(group) || rows.lastKey(new Range(range.after(), key, false)) != null)) {
                return Progress.BLOCKED;
            }
            readGroup(key, Position.after(key));
            return Progress.MORE;
        }
        return advance(written == null ? whole : whole.beforeUncommitted(written));
    }

    /** Reads a page as far as its numbers have no gap. */
    Progress readConsecutive(Range range) {
        return advance(page(range).wholeGroups().beforeGap(position.key()));
    }

    /** Reads a page of the whole table. The position after the last one is completed. */
    Progress readAll(boolean hasKey, InstantSource clock) {
        position = Position.after(position.key());
        if (!hasKey) {
            readGroup(Key.NONE, new Position(Key.NONE, clock.millis()));
            return Progress.END;
        }
        Page page = page(Range.from(position.key()));
        if (!page.hasMore()) {
            moveTo(new Position(Key.NONE, clock.millis()), page.rows());
            return Progress.END;
        }
        if (advance(page.wholeGroups()) == Progress.BLOCKED) {
            Key key = page.rows().get(0).key();
            readGroup(key, Position.after(key));
        }
        return Progress.MORE;
    }

    /** Asks for fewer rows after a page that was full in bytes, since a database may send all that it was asked for. */
    private Page page(Range range) {
        Page page = rows.page(range, pageRows + 1);
        if (page.hasMore() && page.rows().size() <= pageRows) {
            pageRows = page.rows().size();
            pageRowsMin = 1;
        } else {
            pageRowsMin = Math.min(2 * pageRowsMin, firstPageRows);
            pageRows = Math.max(pageRows, pageRowsMin);
        }
        return page;
    }

    private void readGroup(Key key, Position after) {
        output.beginGroup();
        rows.group(key, part -> moveTo(part.hasMore() ? position : after, part.rows()));
    }

    private Progress advance(Page page) {
        List<ScannedRow> read = page.rows();
        int growthMax = rows.isIndexed() ? INDEXED_GROWTH_MAX : GROWTH_MAX;
        pageRows = Math.max(pageRowsMin, Math.min(2 * read.size(), growthMax * firstPageRows));
        if (read.isEmpty()) {
            return page.hasMore() ? Progress.BLOCKED : Progress.END;
        }
        moveTo(Position.after(read.get(read.size() - 1).key()), read);
        return page.hasMore() ? Progress.MORE : Progress.END;
    }

    private void moveTo(Position next, List<ScannedRow> read) {
        output.accept(read, position, next);
        position = next;
    }
}
