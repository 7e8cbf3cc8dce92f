package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.contract.problem.Text;
import java.io.IOException;

/** A copy of the row at which a reader stands, for assertions. */
sealed interface CsvRow {

    /** Moves a reader to its next row, and returns that; null when there is no complete row now. */
    static CsvRow next(RowReader reader, boolean endIsFinal) throws IOException {
        return reader.advance(endIsFinal) ? of(reader) : null;
    }

    static CsvRow of(RowReader reader) {
        return reader.cells() == null
                ? new Malformed(reader.start(), reader.line(), reader.text(), reader.problem())
                : new Parsed(
                        reader.start(),
                        reader.line(),
                        reader.text(),
                        reader.cells().texts());
    }

    /** Returns the position of its first byte in the file. */
    long offset();

    /** Returns its first line, counted from 1. */
    long line();

    /** Returns its text without the line end. */
    String text();

    /** A row with columns. {@link RowShape} checks their values. */
    record Parsed(long offset, long line, String text, String[] columns) implements CsvRow {}

    /**
     * A row that can't be split into columns.
     *
     * @param text the printable part: invalid bytes are replaced, and long lines are cut
     */
    record Malformed(long offset, long line, String text, Text reason) implements CsvRow {}
}
