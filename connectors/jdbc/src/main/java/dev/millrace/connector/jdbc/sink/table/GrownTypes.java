package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.TimeText;
import dev.millrace.rows.value.Times;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Chooses the type to which a column grows. It holds the column's values and a new one. */
final class GrownTypes {
    private static final Set<Kind> NUMBERS =
            EnumSet.of(Kind.BOOLEAN, Kind.WHOLE_NUMBER, Kind.DECIMAL, Kind.FLOAT32, Kind.FLOAT64);
    private static final int FLOAT64_DIGITS = 15;
    private static final int BOOLEAN_DIGITS = 3;

    private final SqlTypes types;

    GrownTypes(Dialect dialect) {
        this.types = dialect.types();
    }

    /** Returns whether the database would refuse a value that the sink leaves to it. */
    boolean isBeyond(ColumnType column, Object value) {
        if (column.kind() == Kind.ENUM && column.name().regionMatches(true, 0, "ENUM", 0, 4)) {
            return !column.name().contains("'" + value.toString().replace("'", "''") + "'");
        }
        if (column.isTemporal()) {
            return value instanceof String text && !Times.isInfinite(text) && !isTime(text);
        }
        BigDecimal number = decimal(value);
        if (number == null || (column.kind() != Kind.WHOLE_NUMBER && column.kind() != Kind.BOOLEAN)) {
            return false;
        }
        return number.toBigInteger().bitLength() > valueBits(column) || (number.signum() < 0 && column.isUnsigned());
    }

    private static boolean isTime(String text) {
        try {
            return TimeText.parse(text) != null;
        } catch (ValueException e) {
            return false;
        }
    }

    /**
     * Returns the declaration; null if no wider type helps.
     *
     * @param field the column as the record would make it
     * @param value in Java's class
     */
    @Nullable
    String of(ColumnType column, Column field, List<Column> keys, Object value) {
        List<Schema> candidates = new ArrayList<>();
        BigDecimal number = decimal(value);
        boolean isNumbers = NUMBERS.contains(column.kind());
        if (isNumbers && number != null) {
            candidates.add(forNumber(column, field.type(), value, number));
        } else if (!isNumbers && !Set.of(Kind.JSON, Kind.OTHER, Kind.INTERVAL).contains(column.kind())) {
            candidates.add(field.type());
        }
        if (column.kind() == Kind.JSON || (isNumbers && (number != null || value instanceof String))) {
            candidates.add(Schema.STRING_SCHEMA);
        }
        for (Schema candidate : candidates) {
            Column wider = new Column(field.name(), candidate, field.key());
            String declaration = types.declaration(
                    wider,
                    keys.stream()
                            .map(key -> key.name().equals(field.name()) ? wider : key)
                            .toList());
            ColumnType type = types.existing(declaration);
            if (holds(type, column) && !isSame(type, column)) {
                return declaration;
            }
        }
        return null;
    }

    /** SQLite's NUMERIC and its DECIMAL BLOB differ only in their names. */
    private boolean isSame(ColumnType wider, ColumnType column) {
        return holds(column, wider) && (types.enforcesTypes() || wider.name().equalsIgnoreCase(column.name()));
    }

    private Schema forNumber(ColumnType column, Schema field, Object value, BigDecimal number) {
        boolean isWhole = column.kind() == Kind.WHOLE_NUMBER || column.kind() == Kind.BOOLEAN;
        if (value instanceof Double || value instanceof Float) {
            return column.kind() == Kind.FLOAT32 || (isWhole && digits(column) <= FLOAT64_DIGITS)
                    ? Schema.FLOAT64_SCHEMA
                    : anyScale();
        }
        if (isWhole && !(value instanceof BigDecimal) && valueBits(column) < Long.SIZE) {
            return Schema.INT64_SCHEMA;
        }
        if (ConnectTypes.logicalType(field) == LogicalType.VARIABLE_SCALE_DECIMAL || (!isWhole && column.size() == 0)) {
            return anyScale();
        }
        int scale = Math.max(isWhole ? 0 : column.scale(), number.scale());
        int digits = Math.max(digits(column), number.precision() - number.scale());
        return Decimal.builder(scale)
                .parameter("connect.decimal.precision", String.valueOf(digits + scale))
                .build();
    }

    private static Schema anyScale() {
        return ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build();
    }

    private static @Nullable BigDecimal decimal(Object value) {
        return value instanceof Number && Numbers.notFinite(value) == null ? new BigDecimal(value.toString()) : null;
    }

    /** Returns whether one type takes all values of another unchanged. The database itself refuses to cut long text or bytes. */
    boolean holds(ColumnType wide, ColumnType narrow) {
        Kind kind = narrow.kind();
        boolean isWhole = kind == Kind.WHOLE_NUMBER || kind == Kind.BOOLEAN;
        return switch (wide.kind()) {
            case WHOLE_NUMBER ->
                isWhole && valueBits(wide) >= valueBits(narrow) && (!wide.isUnsigned() || narrow.isUnsigned());
            case DECIMAL ->
                NUMBERS.contains(kind)
                        && ((wide.size() == 0 && wide.scale() == ColumnType.ANY_SCALE)
                                || ((isWhole || (kind == Kind.DECIMAL && wide.scale() >= narrow.scale()))
                                        && digits(wide) >= digits(narrow)));
            case FLOAT64 ->
                wide.scale() == ColumnType.ANY_SCALE
                        && (kind == Kind.FLOAT32
                                || kind == Kind.FLOAT64
                                || (isWhole && digits(narrow) <= FLOAT64_DIGITS));
            case TEXT, PADDED_TEXT ->
                (kind == wide.kind() || kind == Kind.PADDED_TEXT)
                        ? wide.size() == 0 || (narrow.size() > 0 && wide.size() >= narrow.size())
                        : wide.kind() == Kind.TEXT && holdsAsText(narrow);
            case ENUM -> kind == Kind.ENUM && labels(wide).containsAll(labels(narrow));
            case TIME, TIME_WITH_ZONE -> kind == wide.kind() && wide.scale() >= narrow.scale();
            case TIMESTAMP, TIMESTAMP_WITH_ZONE ->
                kind == Kind.DATE
                        || ((kind == wide.kind() || kind == Kind.TIMESTAMP) && wide.scale() >= narrow.scale());
            case ARRAY ->
                kind == Kind.ARRAY
                        && holds(Objects.requireNonNull(wide.element()), Objects.requireNonNull(narrow.element()));
            case BYTES -> kind == Kind.BYTES;
            default -> wide.equals(narrow);
        };
    }

    /** Returns whether a limited text is a step from a column to the text that it should have. */
    boolean isTextBetween(ColumnType column, String limited, String wanted) {
        ColumnType step = types.existing(limited);
        return types.existing(wanted).kind() == Kind.TEXT && holds(step, column) && !holds(column, step);
    }

    boolean holdsAsText(ColumnType type) {
        return !Set.of(Kind.BYTES, Kind.PADDED_BYTES, Kind.BITS, Kind.ARRAY).contains(type.kind());
    }

    /** A database that tells two spellings apart refuses the change. */
    private static List<String> labels(ColumnType type) {
        return List.of(type.name()
                .toLowerCase(Locale.ROOT)
                .replaceAll("^\\w+\\('|'\\)$", "")
                .split("', ?'", -1));
    }

    /** Returns the most digits before the decimal point. */
    private int digits(ColumnType type) {
        if (type.kind() == Kind.DECIMAL) {
            return type.size() == 0 ? Integer.MAX_VALUE / 2 : type.size() - type.scale();
        }
        return type.kind() == Kind.BOOLEAN
                ? BOOLEAN_DIGITS
                : BigInteger.ONE.shiftLeft(valueBits(type)).toString().length();
    }

    /** Returns the bits of a whole number without its sign. */
    private static int valueBits(ColumnType type) {
        return (type.kind() == Kind.WHOLE_NUMBER ? type.size() : Byte.SIZE) - 1;
    }
}
