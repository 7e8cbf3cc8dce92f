package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.format.CsvDialect;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits rows whose columns are unchanged parts of their text. Most rows are like that, and Commons CSV would copy them character
 * by character. One thread.
 */
final class SimpleRows {

    private final char separator;
    private final char quote;
    /** Most rows have as many columns as the row before. */
    private int lastCount = 1;

    private SimpleRows(char separator, char quote) {
        this.separator = separator;
        this.quote = quote;
    }

    /** Returns null for a dialect with other rules than those of RFC 4180. */
    static @Nullable SimpleRows of(CsvDialect dialect) {
        boolean isStandard = dialect.quote() != CsvDialect.NONE
                && dialect.escape() == CsvDialect.NONE
                && Set.of(CsvDialect.Leniency.RESTORE_FORMULAS, CsvDialect.Leniency.SKIP_NULL_ROWS)
                        .containsAll(dialect.leniencies());
        return isStandard ? new SimpleRows(dialect.separator(), (char) dialect.quote()) : null;
    }

    /** Returns the columns, with null for an empty one without quotes; null for a row with a doubled quote or with text after a closing quote. */
    String @Nullable [] split(String row) {
        String[] columns = new String[lastCount];
        int count = 0;
        int length = row.length();
        for (int start = 0, end; start <= length; start = end + 1, count++) {
            if (count == columns.length) {
                columns = Arrays.copyOf(columns, 2 * count);
            }
            if (start < length && row.charAt(start) == quote) {
                int closing = row.indexOf(quote, start + 1);
                end = closing + 1;
                if (closing < 0 || (end < length && row.charAt(end) != separator)) {
                    return null;
                }
                columns[count] = row.substring(start + 1, closing);
            } else {
                int next = row.indexOf(separator, start);
                end = next < 0 ? length : next;
                if (start < end) {
                    columns[count] = row.substring(start, end);
                }
            }
        }
        lastCount = count;
        return count == columns.length ? columns : Arrays.copyOf(columns, count);
    }
}
