package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.contract.problem.Text;

/** A row of a file. */
public sealed interface CsvRow {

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
