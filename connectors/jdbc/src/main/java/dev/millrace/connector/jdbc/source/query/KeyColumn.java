package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.Printable;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A column by which a scan sorts. Values other than whole numbers travel as the database's text, which keeps every digit of a
 * moment and can be stored in an offset.
 *
 * @param name for messages and offsets
 * @param expression its SQL
 * @param mixesTypes whether the column may hold values of any type, which sort by their type first
 */
public record KeyColumn(String name, String expression, Kind kind, boolean mixesTypes) {

    /** These begin the text of a value whose type is not that of its column. */
    private static final String MARK = "stored ";

    private static final String TEXT = MARK + "text:";
    private static final String BYTES = MARK + "bytes:";
    private static final String FLOAT = MARK + "float:";

    /** Returns whether values of the type compare as equal after their way through text. */
    public static boolean supports(ColumnType type) {
        return !Set.of(Kind.BOOLEAN, Kind.FLOAT32, Kind.FLOAT64, Kind.JSON, Kind.ARRAY)
                .contains(type.kind());
    }

    String selected(SourceDialect dialect) {
        return mixesTypes || isNumber() || kind == Kind.BYTES ? expression : dialect.asText(expression);
    }

    Object read(ResultSet row, int column) throws SQLException {
        Object value = row.getObject(column);
        if (value == null) {
            throw new ConnectException("a row has no value in the key column " + Printable.line(name)
                    + "; fill it, or choose a column that is NOT NULL");
        }
        if (value instanceof Long || value instanceof Integer) {
            return ((Number) value).longValue();
        }
        if (mixesTypes) {
            return marked(value);
        }
        if (kind == Kind.BYTES) {
            return HexFormat.of().formatHex(row.getBytes(column));
        }
        String text = row.getString(column);
        if (!isNumber()) {
            return text;
        }
        BigDecimal number = number(text).stripTrailingZeros();
        return number.scale() <= 0 && number.toBigInteger().bitLength() < Long.SIZE
                ? (Object) number.longValue()
                : number.toPlainString();
    }

    private String marked(Object value) {
        if (value instanceof byte[] bytes) {
            return (kind == Kind.BYTES ? "" : BYTES) + HexFormat.of().formatHex(bytes);
        }
        if (value instanceof String text) {
            return isNumber() || kind == Kind.BYTES || text.startsWith(MARK) ? TEXT + text : text;
        }
        return FLOAT + value;
    }

    /** Returns the statement's parameter for a value of a key. */
    Object parameter(Object value) {
        if (mixesTypes) {
            if (!(value instanceof String text)) {
                return value;
            }
            if (text.startsWith(TEXT)) {
                return text.substring(TEXT.length());
            }
            if (text.startsWith(BYTES)) {
                return HexFormat.of().parseHex(text.substring(BYTES.length()));
            }
            if (text.startsWith(FLOAT)) {
                return Double.valueOf(text.substring(FLOAT.length()));
            }
        }
        if (isNumber()) {
            return value instanceof String text ? number(text) : value;
        }
        return kind == Kind.BYTES ? HexFormat.of().parseHex(value.toString()) : value.toString();
    }

    private BigDecimal number(String text) {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw new ConnectException(
                    "a row or the offset has no number for the key column " + Printable.line(name) + "; correct it", e);
        }
    }

    private boolean isNumber() {
        return kind == Kind.WHOLE_NUMBER || kind == Kind.DECIMAL;
    }
}
