package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.rows.contract.problem.Code;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Detects the separator and the header in a file's first rows, as far as the settings leave them open.
 *
 * @param dialect its separator is used if it is set, or if there is no evidence for another one
 * @param isSeparatorGiven whether the settings name it
 * @param linesAbove physical lines above the header; null to detect titles
 * @param givenColumnCount the number of columns in the settings; 0 if the header names them
 * @param hasHeader whether the first row of the table is a header
 */
public record TableSearch(
        CsvDialect dialect,
        boolean isSeparatorGiven,
        @Nullable Integer linesAbove,
        int givenColumnCount,
        boolean hasHeader) {

    /** Enough rows for a pattern, and few enough to read them twice. */
    public static final int SAMPLE_BYTES_MAX = 64 * 1024;

    private static final int ROWS_MAX = 100;
    private static final char[] SEPARATORS = {',', '\t', ';', '|'};
    /** The first line of Excel's own files, which Excel never displays. */
    private static final Pattern SEPARATOR_LINE =
            Pattern.compile("\"?sep=(?<separator>[\\x01-\\x7E&&[^\\w\"]])\"?[\\r\\n]", Pattern.CASE_INSENSITIVE);

    private static final int SEPARATOR_LINE_BYTES_MAX = 32;

    /**
     * Detects the start of the table.
     *
     * @param sample the file's text from its first byte, at most {@link #SAMPLE_BYTES_MAX}
     * @param endIsFinal whether the sample's end ends the last row
     * @param mayGrow whether to wait for more bytes if the result is not clear
     * @return null when more bytes are needed
     * @throws IllegalArgumentException when the first row could be a title or the header
     */
    public @Nullable TableStart find(byte[] sample, boolean endIsFinal, boolean mayGrow) {
        Optional<Character> announced = announcedSeparator(sample);
        int above = linesAbove == null ? (announced.isPresent() ? 1 : 0) : linesAbove;
        List<TableReading> readings = new ArrayList<>();
        for (char separator : candidates(announced)) {
            readings.add(read(separator, sample, endIsFinal, above));
        }
        TableReading fallback = readings.get(0);
        if (mayGrow && (fallback.values().isEmpty() || readings.stream().anyMatch(TableSearch::lacksValues))) {
            return null;
        }
        TableReading best = fallback;
        for (TableReading reading : readings) {
            if (reading.isTable() && (!best.isTable() || TableReading.BY_EVIDENCE.compare(reading, best) > 0)) {
                best = reading;
            }
        }
        if (best.headerIndex() > 0) {
            above = (int) best.rows().get(best.headerIndex()).line() - 1;
        } else if (looksForTitles() && TitleSearch.isDoubtful(best.rows())) {
            long line = best.rows().get(0).line();
            throw Code.INVALID_SETTING
                    .of(
                            "line {} names only some of the columns: when it is a title, set {csv.skip.lines={}}; when it is the"
                                    + " header, set {csv.skip.lines={}}",
                            line,
                            line,
                            line - 1)
                    .inside(IllegalArgumentException::new);
        }
        return new TableStart(best.separator(), above, best.isPadded());
    }

    /** Returns the start for a file that was read before: the earlier result, unless the settings override it. */
    public TableStart goOn(TableStart found) {
        return new TableStart(
                isSeparatorGiven ? dialect.separator() : found.separator(),
                linesAbove == null ? found.linesAbove() : linesAbove,
                found.isPadded());
    }

    private static boolean lacksValues(TableReading reading) {
        return reading.columnCount() > 1 && reading.values().isEmpty();
    }

    private boolean looksForTitles() {
        return linesAbove == null && hasHeader && givenColumnCount == 0;
    }

    /** Returns the separators to try. The first one wins if there is no evidence for another. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private List<Character> candidates(Optional<Character> announced) {
        if (isSeparatorGiven) {
            return List.of(dialect.separator());
        }
        if (announced.isPresent()) {
            return List.of(announced.get());
        }
        List<Character> candidates = new ArrayList<>();
        for (char separator : SEPARATORS) {
            if (separator != dialect.quote() && separator != dialect.escape()) {
                candidates.add(separator);
            }
        }
        return candidates;
    }

    private Optional<Character> announcedSeparator(byte[] sample) {
        int length = Math.min(sample.length, SEPARATOR_LINE_BYTES_MAX);
        Matcher line = SEPARATOR_LINE.matcher(new String(sample, 0, length, dialect.charset()));
        return line.lookingAt() ? Optional.of(line.group("separator").charAt(0)) : Optional.empty();
    }

    private TableReading read(char separator, byte[] sample, boolean endIsFinal, int above) {
        List<SampleRow> rows = rows(separator, sample, endIsFinal, above);
        int header = looksForTitles() ? TitleSearch.headerIndex(separator, rows) : 0;
        int columnCount = givenColumnCount > 0 || rows.isEmpty()
                ? givenColumnCount
                : rows.get(header).columns().length;
        int firstValue = Math.min(rows.size(), hasHeader ? header + 1 : header);
        return new TableReading(separator, rows, header, columnCount, rows.subList(firstValue, rows.size()));
    }

    private List<SampleRow> rows(char separator, byte[] sample, boolean endIsFinal, int above) {
        CsvDialect lenient = new CsvDialect(
                separator,
                dialect.quote(),
                dialect.escape(),
                dialect.charset(),
                CsvDialect.NullIndicator.NEITHER,
                dialect.ignoresBlanks()
                        ? EnumSet.allOf(CsvDialect.Leniency.class)
                        : Set.of(CsvDialect.Leniency.REPLACE_BAD_BYTES));
        RowReader reader = new RowReader(
                Channels.newChannel(new ByteArrayInputStream(sample)), lenient, sample.length, SAMPLE_BYTES_MAX, 0, 0);
        List<SampleRow> rows = new ArrayList<>();
        try {
            for (int i = 0; i < above; i++) {
                if (!reader.skipLine(endIsFinal)) {
                    return rows;
                }
            }
            while (rows.size() < ROWS_MAX && reader.advance(endIsFinal)) {
                RowCells cells = reader.cells();
                rows.add(new SampleRow(reader.line(), cells == null ? new String[0] : cells.texts()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("reading memory can't fail", e);
        }
        return rows;
    }
}
