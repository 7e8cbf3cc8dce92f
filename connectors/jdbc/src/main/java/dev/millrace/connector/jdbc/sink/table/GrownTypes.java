package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.infer.TypeBounds;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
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
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Chooses the type to which a column grows, so that the column holds both its present values and a new value. */
final class GrownTypes {
    private static final Set<Kind> NUMBERS =
            EnumSet.of(Kind.BOOLEAN, Kind.WHOLE_NUMBER, Kind.DECIMAL, Kind.FLOAT32, Kind.FLOAT64);
    private static final Schema ANY_DECIMAL = TypeNames.builder("decimal").build();

    private final SqlTypes types;
    private final boolean mixesTypes;

    GrownTypes(Dialect dialect) {
        this.types = dialect.types();
        this.mixesTypes = dialect.mixesTypes();
    }

    /**
     * Returns whether a value does not fit a column: a whole number is out of range, an enum lacks the label, or a text is no valid date or time. The sink's
     * conversion of values does not detect these cases, since it leaves them to the database.
     */
    boolean isBeyond(ColumnType column, Object value) {
        if (column.kind() == Kind.ENUM && column.name().regionMatches(true, 0, "ENUM", 0, 4)) {
            return !column.name().contains("'" + value.toString().replace("'", "''") + "'");
        }
        if (column.isTemporal()) {
            return value instanceof String text && !Times.isInfinite(text) && TimeText.parseIfValid(text) == null;
        }
        BigDecimal number = decimal(value);
        if (number == null || (column.kind() != Kind.WHOLE_NUMBER && column.kind() != Kind.BOOLEAN)) {
            return false;
        }
        return number.toBigInteger().bitLength() > valueBits(column) || (number.signum() < 0 && column.isUnsigned());
    }

    /**
     * Returns the SQL of a wider type that holds both the column's present values and {@code value}; null if no suitable type is found.
     *
     * @param field the column that the sink would create for the value's field in a new table
     * @param value the value as a Java object
     */
    @Nullable
    String of(ColumnType column, Column field, List<Column> keys, Object value) {
        List<Schema> candidates = new ArrayList<>();
        BigDecimal number = decimal(value);
        boolean isNumbers = NUMBERS.contains(column.kind());
        if (isNumbers && number != null) {
            candidates.add(forNumber(column, field.type(), value, number));
        } else if (!isNumbers
                && !Set.of(Kind.JSON, Kind.UUID, Kind.OTHER, Kind.INTERVAL).contains(column.kind())) {
            candidates.add(field.type());
        }
        // If no other type fits, a JSON or numeric column becomes text. In a history table, a column of any type may
        // become text, since the column must hold the values of old versions as well as values of the new type.
        boolean isOfHistory = keys.stream().anyMatch(key -> key.name().equals(History.KEY_HASH));
        if (isOfHistory || column.kind() == Kind.JSON || (isNumbers && (number != null || value instanceof String))) {
            candidates.add(Schema.STRING_SCHEMA);
        }
        if (column.kind() == Kind.ARRAY && column.single().scale() == ColumnType.UNDECLARED_SCALE) {
            candidates.add(SchemaBuilder.array(Schema.OPTIONAL_STRING_SCHEMA).build());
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

    /**
     * Returns whether changing a column to the type {@code wider} would gain nothing, because the column already holds all values of that type.
     *
     * <p>In SQLite, the two types must also have the same name, since {@link #holds} can't tell some of its types apart. For example, DECIMAL BLOB keeps all
     * digits of a long decimal, while NUMERIC does not.
     */
    private boolean isSame(ColumnType wider, ColumnType column) {
        return holds(column, wider) && (!mixesTypes || wider.name().equalsIgnoreCase(column.name()));
    }

    /**
     * Returns a type that holds both the values of a numeric column and a new number. The result is a 64-bit float, a 64-bit integer or a decimal of fixed
     * scale if one of them is suitable, and otherwise a decimal without a fixed scale. For a decimal column, the result is a decimal even if the new number is
     * a float.
     */
    private static Schema forNumber(ColumnType column, Schema field, Object value, BigDecimal number) {
        boolean isWhole = column.kind() == Kind.WHOLE_NUMBER || column.kind() == Kind.BOOLEAN;
        if (value instanceof Double || value instanceof Float) {
            boolean fits = column.kind() == Kind.FLOAT32
                    || (isWhole && TypeBounds.of(ValueType.FLOAT64).holds(boundsOf(column)));
            return fits ? Schema.FLOAT64_SCHEMA : ANY_DECIMAL;
        }
        if (isWhole && !(value instanceof BigDecimal) && valueBits(column) < Long.SIZE) {
            return Schema.INT64_SCHEMA;
        }
        TypeBounds wider = boundsOf(column).join(TypeBounds.decimal(number.precision(), number.scale()));
        boolean hasFixedScale = ConnectTypes.logicalType(field) != LogicalType.VARIABLE_SCALE_DECIMAL;
        return hasFixedScale && wider.storedType() == ValueType.DECIMAL && wider.precision() > 0
                ? ConnectTypes.decimal(wider.precision(), wider.scale()).build()
                : ANY_DECIMAL;
    }

    private static @Nullable BigDecimal decimal(Object value) {
        return value instanceof Number && Numbers.notFinite(value) == null ? new BigDecimal(value.toString()) : null;
    }

    /**
     * Returns whether the type {@code wide} can store all values of the type {@code narrow} unchanged. Lengths are not compared if both types are binary, or if
     * {@code wide} is text and {@code narrow} is not. In those cases, the sink relies on the database to refuse a change that would cut a value.
     */
    boolean holds(ColumnType wide, ColumnType narrow) {
        Kind kind = narrow.kind();
        boolean isWhole = kind == Kind.WHOLE_NUMBER || kind == Kind.BOOLEAN;
        boolean isAnyScale = kind == Kind.DECIMAL && narrow.scale() == ColumnType.ANY_SCALE;
        boolean isWithin = boundsOf(wide).holds(boundsOf(narrow));
        return switch (wide.kind()) {
            case WHOLE_NUMBER ->
                isWhole && valueBits(wide) >= valueBits(narrow) && (!wide.isUnsigned() || narrow.isUnsigned());
            case DECIMAL ->
                NUMBERS.contains(kind)
                        && (wide.scale() == ColumnType.ANY_SCALE
                                ? wide.size() == 0 || (isAnyScale && narrow.size() > 0 && wide.size() >= narrow.size())
                                : isWithin);
            case FLOAT64 -> wide.scale() == ColumnType.ANY_SCALE && kind != Kind.DECIMAL && isWithin;
            case TEXT, PADDED_TEXT ->
                (kind == wide.kind() || kind == Kind.PADDED_TEXT)
                        ? wide.size() == 0 || (narrow.size() > 0 && wide.size() >= narrow.size())
                        : wide.kind() == Kind.TEXT && holdsAsText(narrow);
            case ENUM -> kind == Kind.ENUM && labels(wide).containsAll(labels(narrow));
            case TIME, TIME_WITH_ZONE, TIMESTAMP, TIMESTAMP_WITH_ZONE -> isWithin;
            case ARRAY ->
                kind == Kind.ARRAY
                        && holds(Objects.requireNonNull(wide.element()), Objects.requireNonNull(narrow.element()));
            case BYTES -> kind == Kind.BYTES;
            default -> wide.equals(narrow);
        };
    }

    /**
     * Returns whether the text type {@code limited} is worth trying after the database has refused to change a column to the text type {@code wanted}. The
     * refusal may come from an index, which needs text of limited length. The try is worthwhile if {@code limited} is wider than the column's present type.
     */
    boolean isTextBetween(ColumnType column, String limited, String wanted) {
        ColumnType step = types.existing(limited);
        return types.existing(wanted).kind() == Kind.TEXT && holds(step, column) && !holds(column, step);
    }

    boolean holdsAsText(ColumnType type) {
        return !Set.of(Kind.BYTES, Kind.PADDED_BYTES, Kind.BITS, Kind.ARRAY).contains(type.kind());
    }

    /**
     * Returns an enum's labels in lower case, so that {@link #holds} ignores their case. Thus {@code holds} accepts a change from {@code ENUM('A')} to
     * {@code ENUM('a')} even in a column that is case-sensitive. No value is lost by that, since the database refuses the change if a row has the label
     * {@code 'A'}.
     */
    private static List<String> labels(ColumnType type) {
        return List.of(type.name()
                .toLowerCase(Locale.ROOT)
                .replaceAll("^\\w+\\('|'\\)$", "")
                .split("', ?'", -1));
    }

    /**
     * Returns the range of a column's values. Whole numbers and booleans are described as decimals with enough digits. Any other type that is not a number,
     * date or time is described as text.
     */
    private static TypeBounds boundsOf(ColumnType column) {
        return switch (column.kind()) {
            case BOOLEAN, WHOLE_NUMBER ->
                TypeBounds.decimal(
                        BigInteger.TWO.pow(valueBits(column)).toString().length(), 0);
            case DECIMAL ->
                TypeBounds.decimal(
                        column.size(), column.scale() == ColumnType.ANY_SCALE ? TypeBounds.ANY : column.scale());
            case FLOAT32, FLOAT64 -> TypeBounds.of(ValueType.FLOAT64);
            case DATE -> TypeBounds.of(ValueType.DATE);
            case TIME -> TypeBounds.time(ValueType.TIME, column.scale());
            case TIME_WITH_ZONE -> TypeBounds.time(ValueType.TIME_WITH_ZONE, column.scale());
            case TIMESTAMP -> TypeBounds.time(ValueType.LOCAL_TIMESTAMP, column.scale());
            case TIMESTAMP_WITH_ZONE -> TypeBounds.time(ValueType.TIMESTAMP, column.scale());
            default -> TypeBounds.of(ValueType.STRING);
        };
    }

    /** Returns the number of bits in a whole number type, without the sign bit. A boolean counts as a signed byte. */
    private static int valueBits(ColumnType type) {
        return (type.kind() == Kind.WHOLE_NUMBER ? type.size() : Byte.SIZE) - 1;
    }
}
