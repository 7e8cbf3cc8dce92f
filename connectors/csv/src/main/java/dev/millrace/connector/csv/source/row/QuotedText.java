package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.format.CsvDialect;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits rows in which only quoted text counts. Characters outside quotes are dropped, and separators split the row. */
final class QuotedText {

    private QuotedText() {}

    /** Returns the columns. One without quotes is null, also where it has text. */
    static @Nullable String[] columns(String row, CsvDialect dialect) {
        List<@Nullable String> columns = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        boolean hasQuotes = false;
        boolean isQuoted = false;
        for (int i = 0; i < row.length(); i++) {
            char c = row.charAt(i);
            boolean hasNext = i + 1 < row.length();
            if (isQuoted && hasNext && (c == dialect.escape() || (c == dialect.quote() && row.charAt(i + 1) == c))) {
                text.append(row.charAt(++i));
            } else if (c == dialect.quote()) {
                isQuoted = !isQuoted;
                hasQuotes = true;
            } else if (isQuoted) {
                text.append(c);
            } else if (c == dialect.separator()) {
                columns.add(hasQuotes ? text.toString() : null);
                text.setLength(0);
                hasQuotes = false;
            }
        }
        columns.add(hasQuotes ? text.toString() : null);
        return columns.toArray(new String[0]);
    }
}
