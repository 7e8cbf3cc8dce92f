package dev.millrace.connector.csv.sink.row;

import dev.millrace.connector.csv.format.Formulas;
import dev.millrace.connector.csv.sink.row.RowFormat.Quotes;
import dev.millrace.connector.storage.sink.row.Columns;
import dev.millrace.connector.storage.sink.row.Placeholders;
import dev.millrace.connector.storage.sink.row.Row;
import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Cells;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows as RFC 4180 describes them. Unlike Commons CSV's printer, it distinguishes null from empty text: empty text has
 * quotes. Not thread-safe.
 */
public final class RowPrinter {

    /** A reader that detects the separator must not find these in unquoted text. */
    private static final String SEPARATORS = ",;\t|";

    private static final int ASCII = 128;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    /** A longer buffer is released after its row. */
    private static final int KEPT_LENGTH_MAX = 1 << 20;

    private static final int WARNINGS_MAX = 100;

    private enum Kind {
        TEXT,
        NUMBER,
        /** Times, bytes and JSON, whose forms have nothing that a spreadsheet could run. */
        OTHER
    }

    private final RowFormat format;
    private final ValueText values;
    private final Consumer<Problem> warnings;
    private final Set<List<String>> warned = new HashSet<>();

    /** Characters above may be missing in the charset; in Unicode, only halves of surrogate pairs are. */
    private final int encodableMax;

    private final boolean[] needsQuotes = new boolean[ASCII];
    private StringBuilder text = new StringBuilder();

    /** @param warnings takes one line for each column and cause, when cells will not be read as their values were */
    public RowPrinter(RowFormat format, Consumer<Problem> warnings) {
        this.format = format;
        this.values = ValueText.plain(format.zone());
        this.warnings = warnings;
        this.encodableMax = format.charset().name().startsWith("UTF-") ? Character.MIN_SURROGATE - 1 : ASCII - 1;
        for (char c : (SEPARATORS + "\r\n" + format.separator() + format.quote()).toCharArray()) {
            needsQuotes[c] = true;
        }
    }

    /** Returns the header. Its names are distinct: a second {@code name} becomes {@code name_2}. */
    public byte[] header(Columns columns) throws BadRowException {
        text.setLength(0);
        List<String> names = ColumnNames.of(columns.names()).names();
        for (int i = 0; i < names.size(); i++) {
            separate(i);
            try {
                appendCell(names.get(i), Kind.TEXT, names.get(i));
            } catch (ValueException e) {
                throw new BadRowException(e.in(names.get(i)));
            }
        }
        return encoded();
    }

    /** Returns a row with its line end. */
    public byte[] row(Row row) throws BadRowException {
        text.setLength(0);
        List<String> names = row.columns().names();
        for (int i = 0; i < names.size(); i++) {
            separate(i);
            try {
                appendValue(row.schema(i), row.value(i), names.get(i));
            } catch (ValueException e) {
                throw new BadRowException(e.in(names.get(i)));
            }
        }
        if (text.length() == names.size() - 1) {
            // Readers ignore lines without any text.
            text.insert(0, format.quote()).insert(0, format.quote());
            warnOnce(
                    names.get(0),
                    "is written as empty text in rows that have only nulls; {csv.null.value=\\N} keeps null");
        }
        return encoded();
    }

    /** Returns a row that was read, with these columns. */
    public byte[] row(Cells cells, List<String> names) throws ValueException {
        text.setLength(0);
        for (int i = 0; i < names.size(); i++) {
            separate(i);
            appendValue(null, cells.get(names.get(i)), names.get(i));
        }
        return encoded();
    }

    /** Returns a row with further cells for null. */
    public byte[] padded(byte[] row, int cells) {
        if (cells == 0) {
            return row;
        }
        String printed = new String(row, format.charset());
        text.setLength(0);
        text.append(printed, 0, printed.length() - format.lineEnd().length());
        text.append((format.separator() + format.nullText()).repeat(cells));
        return encoded();
    }

    private void separate(int index) {
        if (index > 0) {
            text.append(format.separator());
        }
    }

    private byte[] encoded() {
        String row = text.append(format.lineEnd()).toString();
        if (text.capacity() > KEPT_LENGTH_MAX) {
            text = new StringBuilder();
        }
        return row.getBytes(format.charset());
    }

    private void appendValue(@Nullable Schema schema, @Nullable Object value, String column) throws ValueException {
        if (value == null) {
            text.append(format.nullText());
            return;
        }
        Kind kind = kind(schema, value);
        if (kind != Kind.NUMBER && !(value instanceof Date)) {
            Placeholders.requireNone(value);
        }
        String cell = values.of(schema, value);
        if (cell.length() > JsonWriter.LENGTH_MAX - text.length()) {
            throw new ValueException("makes its row too long for the memory; give Java a larger heap");
        }
        if (!cell.isEmpty() && cell.equals(format.nullText())) {
            // Null as 0 or NaN is a choice to treat both alike.
            if (kind != Kind.NUMBER) {
                throw ValueException.of("has the text that stands for null; set another {csv.null.value}");
            }
            warnOnce(column, "has the number that stands for null; another {csv.null.value} keeps them apart");
        }
        appendCell(cell, kind, column);
    }

    private static Kind kind(@Nullable Schema schema, Object value) {
        if (value instanceof String) {
            return Kind.TEXT;
        }
        if (schema == null || schema.name() == null) {
            return value instanceof Number ? Kind.NUMBER : Kind.OTHER;
        }
        return switch (ConnectTypes.valueType(schema)) {
            case INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, DECIMAL -> Kind.NUMBER;
            default -> Kind.OTHER;
        };
    }

    private void appendCell(String cell, Kind kind, String column) throws ValueException {
        int length = cell.length();
        boolean quoted = length == 0
                || cell.charAt(0) <= ' '
                || cell.charAt(0) == BYTE_ORDER_MARK
                || cell.charAt(length - 1) <= ' '
                || format.quotes() == Quotes.ALL_NON_NULL
                || (format.quotes() == Quotes.NON_NUMERIC && kind != Kind.NUMBER);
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
        if (!isEncodable) {
            requireEncodable(cell);
        }
        String guarded = cell;
        if (kind == Kind.TEXT && !format.keepsFormulas() && Formulas.needsGuard(cell)) {
            warnOnce(
                    column,
                    "has text that a spreadsheet would run as a formula, which is written with an apostrophe before it;"
                            + " {csv.keep.formulas=true} writes it as it is");
            guarded = Formulas.GUARD + cell;
            hasQuote |= format.quote() == Formulas.GUARD;
            quoted |= needsQuotes[Formulas.GUARD];
        }
        if (quoted) {
            text.append(format.quote());
        }
        if (hasQuote) {
            appendDoublingQuotes(guarded);
        } else {
            text.append(guarded);
        }
        if (quoted) {
            text.append(format.quote());
        }
    }

    private void requireEncodable(String cell) throws ValueException {
        if (!survives(cell, format.charset())) {
            throw new ValueException(
                    survives(cell, StandardCharsets.UTF_8)
                            ? Text.format("has a character that {} lacks; see {csv.file.charset}", format.charset())
                            : "has half of a surrogate pair, which is no character");
        }
    }

    /** An encoder's own check is not enough: that of Shift_JIS takes the yen sign, and writes a backslash. */
    public static boolean survives(String text, Charset charset) {
        return new String(text.getBytes(charset), charset).equals(text);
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

    private void warnOnce(String column, String template) {
        if (warned.size() < WARNINGS_MAX && warned.add(List.of(column, template))) {
            warnings.accept(Code.CHANGED_VALUE.of(
                    "Column '{}' {}", Term.column(Printable.line(column)), Text.format(template)));
        }
    }
}
