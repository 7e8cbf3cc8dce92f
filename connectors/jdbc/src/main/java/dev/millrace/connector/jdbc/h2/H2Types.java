package dev.millrace.connector.jdbc.h2;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.DeclaredType;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of H2, whose driver takes the classes of {@code java.time}. */
final class H2Types implements SqlTypes {

    static final SqlTypes INSTANCE = new H2Types();

    private static final int MICROS = 6;
    private static final int FLOAT32_BITS = 24;
    private static final Pattern ARRAY = Pattern.compile("(?s)(.*) ARRAY(\\[\\d+])?");
    private static final Pattern INTERVAL_FRACTION = Pattern.compile("(?:TO SECOND\\(|, )(\\d)\\)$");

    @Override
    public ColumnType existing(String declaration) {
        Matcher array = ARRAY.matcher(declaration);
        if (array.matches()) {
            return ColumnType.arrayOf(existing(array.group(1)), declaration);
        }
        if (declaration.startsWith("ENUM(")) {
            return ColumnType.of(Kind.ENUM, declaration);
        }
        DeclaredType type = DeclaredType.of(declaration);
        if (type.isInterval()) {
            Matcher fraction = INTERVAL_FRACTION.matcher(declaration);
            return type.interval(fraction.find() ? Integer.parseInt(fraction.group(1)) : MICROS);
        }
        return switch (type.words()) {
            case "TINYINT" -> type.as(Kind.WHOLE_NUMBER);
            case "DECFLOAT" -> ColumnType.of(Kind.DECIMAL, declaration, type.number(0, 0), ColumnType.ANY_SCALE);
            case "FLOAT" -> type.as(type.number(0, Double.SIZE) <= FLOAT32_BITS ? Kind.FLOAT32 : Kind.FLOAT64);
            case "VARCHAR_IGNORECASE" -> type.withLength(Kind.TEXT, 0);
            case "JAVA_OBJECT" -> type.as(Kind.BYTES);
            default -> type.standard();
        };
    }

    @Override
    public String declaration(Column column, List<Column> keys) {
        return switch (column.valueType()) {
            case INT8 -> "TINYINT";
            case INT16 -> "SMALLINT";
            case INT32 -> "INTEGER";
            case INT64 -> "BIGINT";
            case DURATION -> column.wantsNearestType() ? "INTERVAL DAY(18) TO SECOND(9)" : "BIGINT";
            case UUID -> column.wantsNearestType() ? "UUID" : "CHARACTER VARYING";
            case FLOAT32 -> "REAL";
            case FLOAT64 -> "DOUBLE PRECISION";
            case BOOLEAN -> "BOOLEAN";
            // The large object types can't be compared.
            case STRING, INTERVAL -> "CHARACTER VARYING";
            case BYTES -> "BINARY VARYING";
            case DECIMAL ->
                column.hasAnyScale() ? "DECFLOAT" : "DECIMAL(" + column.precision() + ", " + column.scale() + ")";
            case DATE -> "DATE";
            case TIME -> "TIME(9)";
            case TIME_WITH_ZONE -> "TIME(9) WITH TIME ZONE";
            case TIMESTAMP, LOCAL_TIMESTAMP -> column.isZoned() ? "TIMESTAMP(9) WITH TIME ZONE" : "TIMESTAMP(9)";
            // The type JSON does not keep the text of a document.
            case JSON -> column.wantsNearestType() ? declaration(column.asText(), keys) : "JSON";
            case ARRAY, MAP, STRUCT -> "JSON";
        };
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
