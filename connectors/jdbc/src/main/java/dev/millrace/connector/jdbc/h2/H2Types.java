package dev.millrace.connector.jdbc.h2;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.TypeTable;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of H2, whose driver takes the classes of {@code java.time}. */
final class H2Types implements SqlTypes {

    static final SqlTypes INSTANCE = new H2Types();

    /** The precision that H2 reports for a decimal without a declared one. */
    private static final int PRECISION_MAX = 100_000;

    private static final int MICROS = 6;
    private static final int FLOAT32_BITS = 24;
    private static final Pattern ARRAY = Pattern.compile("(?s)(.*) ARRAY(\\[\\d+])?");
    private static final Pattern INTERVAL_FRACTION = Pattern.compile("(?:TO SECOND\\(|, )(\\d)\\)$");

    /** New columns get no large objects, which can't be compared. The type JSON does not keep the text of a document. */
    private static final TypeTable TABLE = TypeTable.standard()
            .type("REAL", Kind.FLOAT32, 0, "REAL", ValueType.FLOAT32)
            .type("DOUBLE PRECISION|FLOAT", Kind.FLOAT64, 0, "DOUBLE PRECISION", ValueType.FLOAT64)
            .type("NUMERIC|DECIMAL|DECFLOAT", Kind.DECIMAL, 0, "DECFLOAT", ValueType.DECIMAL)
            .type(
                    "CHARACTER .*",
                    Kind.TEXT,
                    0,
                    "CHARACTER VARYING",
                    ValueType.STRING,
                    ValueType.UUID,
                    ValueType.INTERVAL)
            .type("VARCHAR_IGNORECASE", Kind.TEXT, 0)
            .type("CHARACTER", Kind.PADDED_TEXT, 1)
            .type("BINARY .*|JAVA_OBJECT", Kind.BYTES, 0, "BINARY VARYING", ValueType.BYTES)
            .type("BINARY", Kind.PADDED_BYTES, 1)
            .type("TIME", Kind.TIME, 0, "TIME(9)", ValueType.TIME)
            .type("TIME WITH .*", Kind.TIME_WITH_ZONE, 0, "TIME(9) WITH TIME ZONE", ValueType.TIME_WITH_ZONE)
            .type("TIMESTAMP", Kind.TIMESTAMP, 6, "TIMESTAMP(9)", ValueType.LOCAL_TIMESTAMP)
            .type("TIMESTAMP WITH .*", Kind.TIMESTAMP_WITH_ZONE, 6, "TIMESTAMP(9) WITH TIME ZONE", ValueType.TIMESTAMP)
            .type("INTERVAL .*", Kind.INTERVAL, 6)
            .type("ENUM.*", Kind.ENUM, 0)
            .nearest("INTERVAL DAY(18) TO SECOND(9)", ValueType.DURATION)
            .nearest("UUID", ValueType.UUID)
            .nearest("CHARACTER VARYING", ValueType.JSON);

    @Override
    public TypeTable table() {
        return TABLE;
    }

    @Override
    public ColumnType existing(String declaration) {
        Matcher array = ARRAY.matcher(declaration);
        if (array.matches()) {
            return ColumnType.arrayOf(existing(array.group(1)), declaration);
        }
        ColumnType type = TABLE.existing(declaration);
        if (type.kind() == Kind.INTERVAL) {
            Matcher fraction = INTERVAL_FRACTION.matcher(declaration);
            int digits = fraction.find() ? Integer.parseInt(fraction.group(1)) : MICROS;
            return ColumnType.of(Kind.INTERVAL, declaration, type.size(), digits);
        }
        if (declaration.startsWith("DECFLOAT")) {
            return ColumnType.of(Kind.DECIMAL, declaration, type.size(), ColumnType.ANY_SCALE);
        }
        boolean isShort = type.kind() == Kind.FLOAT64 && TypeTable.number(declaration, 1, Double.SIZE) <= FLOAT32_BITS;
        return isShort ? ColumnType.of(Kind.FLOAT32, declaration) : type;
    }

    @Override
    public ColumnType type(ResultSetMetaData columns, int column) throws SQLException {
        String name = columns.getColumnTypeName(column);
        if (name.endsWith(" ARRAY")) {
            return ColumnType.arrayOf(TABLE.read(name.replace(" ARRAY", ""), 0, 0), "");
        }
        boolean isShort = columns.getColumnClassName(column).equals(Float.class.getName());
        int precision = name.equals("DECFLOAT") ? 0 : columns.getPrecision(column);
        return TABLE.read(isShort ? "REAL" : name, precision < PRECISION_MAX ? precision : 0, columns.getScale(column));
    }

    /** A DECFLOAT may be NaN or infinite. */
    @Override
    public boolean takes(ColumnType column, Object value) {
        return column.kind() == Kind.DECIMAL
                && column.scale() == ColumnType.ANY_SCALE
                && Numbers.notFinite(value) != null;
    }

    /** H2 reads bytes as a document, and text as a JSON string. */
    @Override
    public Object driverValue(ColumnType column, Object value) throws ValueException {
        if (value instanceof String text && column.kind() == Kind.JSON) {
            return Unicode.require(text).getBytes(StandardCharsets.UTF_8);
        }
        return value instanceof List<?> list ? array(list) : value;
    }

    private static Object[] array(List<?> list) {
        return list.stream()
                .map(element -> element instanceof List<?> inner ? array(inner) : element)
                .toArray();
    }
}
