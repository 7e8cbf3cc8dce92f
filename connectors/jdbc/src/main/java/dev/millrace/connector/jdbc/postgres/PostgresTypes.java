package dev.millrace.connector.jdbc.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.DeclaredType;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.NearestType;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The types of PostgreSQL. Text is sent without a type, and the server reads it as a value of the column's type. */
public final class PostgresTypes implements SqlTypes {

    static final SqlTypes INSTANCE = new PostgresTypes();

    private static final int MICROS = 6;
    private static final int PRECISION_MAX = 1000;
    private static final String ARRAY = "[]";

    /** Types that cut longer text silently. */
    private static final Map<String, Integer> BYTES_MAX = Map.of("name", PostgresDialect.NAME_BYTES_MAX, "\"char\"", 1);

    private static final Pattern FRACTION_OF_A_CENT = Pattern.compile("^[^,]*\\.\\d\\d0*[1-9]\\d*$|\\dE-");

    @Override
    public ColumnType existing(String declaration) {
        if (declaration.endsWith(ARRAY)) {
            return ColumnType.arrayOf(
                    existing(declaration.substring(0, declaration.length() - ARRAY.length())), declaration);
        }
        DeclaredType type = DeclaredType.of(declaration);
        if (type.isInterval()) {
            return type.interval(type.number(0, MICROS));
        }
        return switch (type.words()) {
            case "NUMERIC" -> type.numbers().isEmpty() ? type.as(Kind.DECIMAL) : type.decimal();
            case "TEXT" -> type.as(Kind.TEXT);
            case "BYTEA" -> type.as(Kind.BYTES);
            case "BIT" -> type.withLength(Kind.BITS, 1);
            case "TIME WITHOUT TIME ZONE" -> type.withFraction(Kind.TIME, MICROS);
            case "TIME WITH TIME ZONE" -> type.withFraction(Kind.TIME_WITH_ZONE, MICROS);
            case "JSONB" -> type.as(Kind.JSON);
            default -> type.standard();
        };
    }

    @Override
    public String declaration(Column column, List<Column> keys) {
        return switch (column.valueType()) {
            case INT8, INT16 -> "SMALLINT";
            case INT32 -> "INTEGER";
            case INT64 -> "BIGINT";
            case FLOAT32 -> "REAL";
            case FLOAT64 -> "DOUBLE PRECISION";
            case BOOLEAN -> "BOOLEAN";
            case STRING -> "TEXT";
            case UUID -> column.wantsNearestType() ? "UUID" : "TEXT";
            case INTERVAL -> column.wantsNearestType() ? "INTERVAL" : "TEXT";
            case BYTES -> "BYTEA";
            case DECIMAL ->
                column.hasAnyScale() || column.precision() > PRECISION_MAX
                        ? "NUMERIC"
                        : "DECIMAL(" + column.precision() + ", " + column.scale() + ")";
            case DATE -> "DATE";
            case TIME -> "TIME";
            case TIME_WITH_ZONE -> "TIME WITH TIME ZONE";
            case TIMESTAMP, LOCAL_TIMESTAMP -> column.isZoned() ? "TIMESTAMP WITH TIME ZONE" : "TIMESTAMP";
            case DURATION ->
                column.wantsNearestType() || ConnectTypes.logicalType(column.type()) == LogicalType.MICRO_DURATION
                        ? "INTERVAL"
                        : "BIGINT";
            case JSON -> column.wantsNearestType() ? (column.key() ? "TEXT" : "JSON") : "JSONB";
            case ARRAY ->
                NearestType.isWanted(column.type().valueSchema())
                        ? declaration(new Column(column.name(), column.type().valueSchema(), false), keys) + ARRAY
                        : "JSONB";
            case MAP, STRUCT -> "JSONB";
        };
    }

    /** The server keeps days apart from hours, and its own difference of two timestamps has days. */
    @Override
    public Object interval(Duration length) {
        long days = length.dividedBy(Duration.ofDays(1));
        return "P" + days + "D" + length.minusDays(days).toString().substring(1);
    }

    /** Decimals may be NaN or infinite, and the text of bits has several forms. */
    @Override
    public boolean takes(ColumnType column, Object value) {
        return switch (column.kind()) {
            case DECIMAL -> Numbers.notFinite(value) != null;
            case BITS -> value instanceof String;
            default -> false;
        };
    }

    @Override
    public boolean keepsNegativeZero() {
        return true;
    }

    @Override
    public Object driverValue(ColumnType column, Object value) throws ValueException {
        if (value instanceof String text) {
            return checked(column, text);
        }
        if (value instanceof Number) {
            return column.kind() == Kind.DECIMAL && Numbers.notFinite(value) != null ? value.toString() : value;
        }
        if (isDated(value)) {
            return value;
        }
        if (value instanceof Boolean) {
            return column.kind() == Kind.BOOLEAN ? value : value.toString();
        }
        if (value instanceof List<?> list) {
            return array(list, Objects.requireNonNull(column.element()).name().equals("box") ? ';' : ',');
        }
        if (value instanceof byte[] && column.kind() != Kind.BYTES) {
            throw new ValueException("is bytes, which a column of type " + column.name() + " can't hold");
        }
        return value instanceof Temporal || value instanceof Duration ? value.toString() : value;
    }

    /** The driver would send the dates before PostgreSQL's first one as -infinity. */
    @Override
    public @Nullable Object parameter(@Nullable Object value) {
        return value != null && isDated(value) ? SqlText.canonical(value) : value;
    }

    private static boolean isDated(Object value) {
        return value instanceof LocalDateTime || value instanceof OffsetDateTime || value instanceof LocalDate;
    }

    /** Writes a list of the driver's values, or of such lists. */
    public static String array(List<?> elements, char separator) {
        StringBuilder text = new StringBuilder("{");
        for (Object element : elements) {
            if (text.length() > 1) {
                text.append(separator);
            }
            if (element == null) {
                text.append("NULL");
            } else if (element instanceof Number) {
                text.append(element);
            } else if (!(element instanceof String) && element instanceof List<?> list) {
                text.append(array(list, separator));
            } else {
                text.append('"')
                        .append(SqlText.canonical(element).replace("\\", "\\\\").replace("\"", "\\\""))
                        .append('"');
            }
        }
        return text.append('}').toString();
    }

    private static String checked(ColumnType column, String text) throws ValueException {
        if (text.indexOf('\0') >= 0) {
            throw new ValueException("has a NUL character, which PostgreSQL can't store; remove it, or use BYTEA");
        }
        if (column.kind() == Kind.OTHER) {
            Integer bytesMax = BYTES_MAX.get(column.name());
            if (bytesMax != null && text.getBytes(UTF_8).length > bytesMax) {
                throw new ValueException("is longer than the " + bytesMax + " bytes that the column holds");
            }
            if (column.name().equals("money")
                    && FRACTION_OF_A_CENT.matcher(text).find()) {
                throw new ValueException("has more than the 2 digits after the decimal point that the column holds");
            }
        }
        return Unicode.require(text);
    }

    @Override
    public String literal(Object value) {
        return SqlTypes.super.literal(value instanceof byte[] ? SqlText.canonical(value) : value);
    }
}
