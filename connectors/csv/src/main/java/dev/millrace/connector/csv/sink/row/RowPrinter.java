package dev.millrace.connector.csv.sink.row;

import dev.millrace.connector.csv.format.ColumnNames;
import dev.millrace.connector.csv.format.Formulas;
import dev.millrace.connector.csv.sink.row.RowFormat.Quotes;
import java.nio.charset.CharsetEncoder;
import java.util.List;

/**
 * Writes rows as RFC 4180 describes them. Unlike Commons CSV's printer, it distinguishes null from empty text: empty text has
 * quotes. Not thread-safe.
 */
public final class RowPrinter {

    /** A reader that detects the separator must not find these in unquoted text. */
    private static final String SEPARATORS = ",;\t|";

    private static final int ASCII = 128;

    private final RowFormat format;
    private final ValueText values;
    private final CharsetEncoder encoder;
    /** Characters above may be missing in the charset; in Unicode, only halves of surrogate pairs are. */
    private final int encodableMax;

    private final boolean[] needsQuotes = new boolean[ASCII];
    private final StringBuilder text = new StringBuilder();

    public RowPrinter(RowFormat format) {
        this.format = format;
        this.values = new ValueText(format.zone());
        this.encoder = format.charset().newEncoder();
        this.encodableMax = format.charset().name().startsWith("UTF-") ? Character.MIN_SURROGATE - 1 : ASCII - 1;
        for (char c : (SEPARATORS + "\r\n" + format.separator() + format.quote()).toCharArray()) {
            needsQuotes[c] = true;
        }
    }

    /** Returns the header. Its names are distinct: a second {@code name} becomes {@code name_2}. */
    public byte[] header(Columns columns) throws RecordException {
        text.setLength(0);
        List<String> names = ColumnNames.of(columns.names()).names();
        for (int i = 0; i < names.size(); i++) {
            separate(i);
            appendText(names.get(i), false, names.get(i));
        }
        return encoded();
    }

    /** Returns a row with its line end. */
    public byte[] row(Row row) throws RecordException {
        text.setLength(0);
        int count = row.columns().count();
        for (int i = 0; i < count; i++) {
            separate(i);
            Object value = row.value(i);
            if (value == null) {
                text.append(format.nullText());
            } else if (value instanceof String string) {
                appendText(string, false, row.columns().names().get(i));
            } else {
                boolean isNumber = value instanceof Number;
                appendText(
                        values.of(row.schema(i), value),
                        isNumber,
                        row.columns().names().get(i));
            }
        }
        if (text.length() == count - 1) {
            // Readers ignore lines without any text.
            text.insert(0, format.quote()).insert(0, format.quote());
        }
        return encoded();
    }

    private void separate(int index) {
        if (index > 0) {
            text.append(format.separator());
        }
    }

    private byte[] encoded() {
        return text.append(format.lineEnd()).toString().getBytes(format.charset());
    }

    private void appendText(String cell, boolean isNumber, String column) throws RecordException {
        int length = cell.length();
        boolean quoted = length == 0
                || cell.charAt(0) <= ' '
                || cell.charAt(length - 1) <= ' '
                || format.quotes() == Quotes.ALL_NON_NULL
                || (format.quotes() == Quotes.NON_NUMERIC && !isNumber);
        boolean hasQuote = false;
        boolean isEncodable = true;
        for (int i = 0; i < length; i++) {
            char c = cell.charAt(i);
            if (c < ASCII) {
                quoted |= needsQuotes[c];
                hasQuote |= c == format.quote();
            }
            isEncodable &= c <= encodableMax;
        }
        if (!isEncodable && !encoder.canEncode(cell)) {
            throw new RecordException(
                    "field '" + column + "' has a character that " + format.charset() + " lacks; see csv.file.charset");
        }
        if (quoted) {
            text.append(format.quote());
        }
        if (!isNumber && !format.keepsFormulas() && Formulas.isFormula(cell)) {
            text.append('\'');
        }
        if (hasQuote) {
            appendDoublingQuotes(cell);
        } else {
            text.append(cell);
        }
        if (quoted) {
            text.append(format.quote());
        }
    }

    private void appendDoublingQuotes(String cell) {
        for (int i = 0; i < cell.length(); i++) {
            char c = cell.charAt(i);
            if (c == format.quote()) {
                text.append(c);
            }
            text.append(c);
        }
    }
}
