package dev.millrace.connector.jdbc.sink.row.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.NearestType;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of records for their columns. It refuses a value that the database would change silently, except for the changes that it reports as a
 * {@link Loss}. The database may still refuse a value that passes here.
 */
public final class ColumnValues {

    private static final JsonWriter JSON = new JsonWriter(ValueText.COMPACT);
    private static final int LONG_DIGITS = 18;
    private static final Pattern BITS = Pattern.compile("[01]+");
    private static final Pattern CODE = Pattern.compile("\\s*(\\+|-?0)\\d");
    private static final Pattern EXPONENT = Pattern.compile("\\d+[eE]\\d+");
    private static final Pattern POSITION = Pattern.compile("\\s*\\+?\\d+\\s*");

    /** Matches the start of a JSON list, but not of a PostgreSQL array with explicit bounds, such as {@code [0:1]={1,2}}. */
    private static final Pattern JSON_LIST = Pattern.compile("\\s*\\[(?!-?\\d+:)");

    /**
     * Holds the conversion from a schema to a column's type, so that the conversion is chosen once and reused for many values.
     *
     * @param schema null for values without one
     */
    public record Fitting(ColumnType column, @Nullable Schema schema, Conversion toJava) {
        public Fitting(ColumnType column, @Nullable Schema schema) {
            this(column, schema, ConnectValues.toJava(keepsCarrier(column, schema) ? null : schema));
        }
    }

    private final SqlTypes types;
    private final boolean mixesTypes;
    private final TimeValues times;
    private @Nullable Loss loss;

    public ColumnValues(SqlTypes types, boolean mixesTypes, ZoneId zone, ZoneId dateZone) {
        this.mixesTypes = mixesTypes;
        this.types = types;
        this.times = new TimeValues(zone, dateZone, types.otherTimeText(), noted -> loss = noted);
    }

    /**
     * Returns the driver's value.
     *
     * @param schema null for a value without one
     * @throws ValueException when the column can't hold it
     */
    public @Nullable Object fit(ColumnType column, @Nullable Schema schema, @Nullable Object value)
            throws ValueException {
        return fit(new Fitting(column, schema), value);
    }

    public @Nullable Object fit(Fitting fitting, @Nullable Object value) throws ValueException {
        loss = null;
        Object fitted = value == null ? null : driverValue(fitting, value);
        if (fitting.column().kind() == Kind.JSON
                && fitted instanceof String document
                && types.roundsNumbersIn(document)) {
            loss = Loss.JSON_NUMBER;
        } else if (fitted instanceof String text && text.startsWith("\"") && isDocumentAsText(fitting)) {
            loss = Loss.QUOTED_TEXT;
        }
        return fitted;
    }

    private boolean isDocumentAsText(Fitting fitting) {
        return ConnectTypes.logicalType(fitting.schema()) == LogicalType.JSON
                && fitting.column().kind() == Kind.TEXT
                && !types.holdsDocuments(fitting.column());
    }

    /** Returns how the last call of {@link #fit} has changed the value that it was given; null if the conversion was exact. */
    public @Nullable Loss loss() {
        return loss;
    }

    private Object driverValue(Fitting fitting, Object given) throws ValueException {
        ColumnType column = fitting.column();
        Schema schema = fitting.schema();
        if (ValueText.isNested(given)) {
            return types.driverValue(column, nested(column, schema, given));
        }
        Object value = fitting.toJava().apply(given);
        if (schema == null && column.isTemporal()) {
            value = times.fit(column, value instanceof Number ? TimeValues.ofCount(column, value) : value);
        } else if (!types.takes(column, value) && !(mixesTypes && keepsType(column, schema, value))) {
            value = converted(column, schema, value);
        }
        return types.driverValue(column, value);
    }

    /**
     * Returns whether a value may keep its own type in a column of another type, as SQLite allows. A value of a logical type, such as a date, may not. Neither
     * may a number in a text or float column, since SQLite would convert that number itself, and might lose digits.
     */
    private static boolean keepsType(ColumnType column, @Nullable Schema schema, Object value) {
        boolean convertsNumbers = column.kind() == Kind.TEXT || column.kind() == Kind.FLOAT64;
        return ConnectTypes.logicalType(schema) == null && !(value instanceof Number && convertsNumbers);
    }

    /** Returns whether a value of a logical type is written as its underlying number, text or bytes. For example, a timestamp goes to a BIGINT as a number. */
    private static boolean keepsCarrier(ColumnType column, @Nullable Schema schema) {
        LogicalType logical = column.isTemporal() ? null : ConnectTypes.logicalType(schema);
        if (schema == null || logical == null) {
            return false;
        }
        return switch (logical) {
            case MICRO_DURATION, NANO_DURATION ->
                column.kind() != Kind.INTERVAL && !(column.kind() == Kind.TEXT && NearestType.isWanted(schema));
            case BITS -> column.kind() != Kind.BITS;
            // A date or time goes to a column of whole numbers as its underlying number. An existing table may have
            // such a column because it was created by another sink that doesn't know Debezium's time types.
            case DATE,
                    TIME,
                    MICRO_TIME,
                    NANO_TIME,
                    TIMESTAMP,
                    MICRO_TIMESTAMP,
                    NANO_TIMESTAMP,
                    LOCAL_TIMESTAMP,
                    LOCAL_MICRO_TIMESTAMP,
                    LOCAL_NANO_TIMESTAMP -> column.kind() == Kind.WHOLE_NUMBER;
            default -> schema.type() == Schema.Type.STRING;
        };
    }

    private Object nested(ColumnType column, @Nullable Schema schema, Object value) throws ValueException {
        if (types.holdsDocuments(column)) {
            return JSON.text(schema, value);
        }
        if (!(value instanceof Collection<?> list)) {
            throw new ValueException("has fields of its own, which a column of type " + column.name()
                    + " can't hold; use a JSON column, or the Flatten transform");
        }
        ColumnType element = column.element();
        if (element == null) {
            throw new ValueException("is a list, which a column of type " + column.name() + " can't hold");
        }
        return elements(element, schema, list);
    }

    private List<@Nullable Object> elements(ColumnType type, @Nullable Schema listSchema, Collection<?> list)
            throws ValueException {
        Schema schema = listSchema != null && listSchema.type() == Schema.Type.ARRAY ? listSchema.valueSchema() : null;
        var fitting = new Fitting(type, schema);
        List<@Nullable Object> elements = new ArrayList<>(list.size());
        for (Object element : list) {
            // A list inside a list becomes a further dimension, since a PostgreSQL array may have any number of them.
            if (element instanceof Collection<?> inner && type.kind() != Kind.JSON && type.kind() != Kind.ARRAY) {
                elements.add(elements(type, schema, inner));
            } else {
                elements.add(element == null ? null : driverValue(fitting, element));
            }
        }
        return elements;
    }

    /** Converts a value to its column's kind. A boolean field for a text column stays as it is, so that the database writes its own text for it. */
    private Object converted(ColumnType column, @Nullable Schema schema, Object value) throws ValueException {
        return switch (column.kind()) {
            case WHOLE_NUMBER -> whole(number(column, value));
            case DECIMAL -> decimal(column, number(column, value), schema != null);
            case FLOAT32 -> signed(Numbers.toFloat32(number(column, value)));
            case FLOAT64 -> signed(Numbers.toFloat64(number(column, value)));
            case BOOLEAN -> Boolean.valueOf(Conversions.toBoolean(value));
            case TEXT, PADDED_TEXT ->
                value instanceof Boolean && schema != null ? value : text(column, trimmed(column, schema, value));
            case BYTES, PADDED_BYTES -> bytes(column, schema, value);
            case BITS -> bits(column, value);
            case DATE, TIME, TIME_WITH_ZONE, TIMESTAMP, TIMESTAMP_WITH_ZONE -> times.fit(column, value);
            case INTERVAL ->
                Intervals.fit(
                        column,
                        value instanceof Duration length && NearestType.isWanted(schema)
                                ? types.interval(length)
                                : value);
            case ENUM -> member(column, text(value));
            case JSON -> value instanceof String || value instanceof byte[] ? text(value) : JSON.text(null, value);
            case ARRAY ->
                value instanceof String text && JSON_LIST.matcher(text).lookingAt()
                        ? nested(column, null, Conversions.toList(text))
                        : value;
            case UUID, OTHER -> value instanceof byte[] || value instanceof Boolean ? value : text(value);
        };
    }

    private Object trimmed(ColumnType column, @Nullable Schema schema, Object value) {
        if (!(value instanceof BigDecimal number) || !types.trimsDecimalText(column)) {
            return value;
        }
        boolean isVariable = ConnectTypes.logicalType(schema) == LogicalType.VARIABLE_SCALE_DECIMAL;
        return isVariable || number.scale() >= ColumnType.UNDECLARED_SCALE ? number.stripTrailingZeros() : number;
    }

    /** Checks text that goes to a column of numbers. Refuses codes that would read differently as a number, such as 01067, +4930 or 12e3. */
    private Object number(ColumnType column, Object value) throws ValueException {
        if (value instanceof String text && Numbers.notFinite(text) == null) {
            if (isCode(column, text)) {
                throw new ValueException(
                        "is text that would read differently as a number; use a text column, or convert it before");
            }
            loss = Loss.TEXT_AS_NUMBER;
        }
        return value;
    }

    /**
     * Returns whether text looks like a code that would read differently as a number: it has a leading zero (01067) or plus sign (+4930), or it has an exponent
     * (12e3) and goes to a column of whole numbers. Cheap tests of single characters come first, so that most numbers need no regular expression.
     */
    private static boolean isCode(ColumnType column, String text) {
        if (!text.isEmpty() && text.charAt(0) <= '0' && CODE.matcher(text).lookingAt()) {
            return true;
        }
        return column.kind() == Kind.WHOLE_NUMBER
                && (text.indexOf('e') > 0 || text.indexOf('E') > 0)
                && EXPONENT.matcher(text).matches();
    }

    private static Object whole(Object value) throws ValueException {
        if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return value;
        }
        BigDecimal number = Numbers.toDecimal(value, 0);
        boolean isLong =
                number.precision() <= LONG_DIGITS || number.unscaledValue().bitLength() < Long.SIZE;
        return isLong ? (Object) number.longValue() : number;
    }

    /**
     * Converts a number to a column's scale, and refuses it if it has too many digits before or after the decimal point. As an exception, a float or double
     * that has a schema is rounded to the scale, since a binary fraction seldom has an exact short decimal form.
     */
    private BigDecimal decimal(ColumnType column, Object value, boolean typed) throws ValueException {
        BigDecimal number = Numbers.toDecimal(value);
        if (column.scale() == ColumnType.ANY_SCALE || mixesTypes) {
            if (column.size() > 0 && number.stripTrailingZeros().precision() > column.size()) {
                throw new ValueException("has more than the " + column.size() + " digits that the column holds");
            }
            return number;
        }
        BigDecimal scaled = number.setScale(column.scale(), RoundingMode.HALF_UP);
        if (scaled.compareTo(number) != 0) {
            if (!typed || !(value instanceof Double || value instanceof Float)) {
                throw new ValueException(
                        "has more than the " + column.scale()
                                + " digits after the decimal point that the column holds; round it before, or widen the column");
            }
            loss = Loss.ROUNDING;
        }
        if (column.size() > 0 && scaled.signum() != 0 && scaled.precision() > column.size()) {
            throw new ValueException("has more than the " + (column.size() - column.scale())
                    + " digits before the decimal point that the column holds");
        }
        return scaled;
    }

    private Number signed(Number number) {
        if (Double.compare(number.doubleValue(), -0.0) == 0 && !types.keepsNegativeZero()) {
            loss = Loss.NEGATIVE_ZERO;
        }
        return number;
    }

    /**
     * Converts a value for a text column. It refuses text that is too long, and text whose trailing blanks a CHAR column could not tell from its padding. These
     * checks can't be left to the database, which would cut or drop trailing blanks without an error.
     */
    private Object text(ColumnType column, Object value) throws ValueException {
        String text = text(value);
        int size = column.size();
        if (size > 0 && text.length() > size && text.codePointCount(0, text.length()) > size) {
            throw new ValueException("is longer than the " + size + " characters that the column holds");
        }
        // Text that fills the column gets no padding, so it may end in a blank. The length is counted in UTF-16 units,
        // since H2 pads by that measure, although the other databases count code points.
        if (column.kind() == Kind.PADDED_TEXT && text.endsWith(" ") && text.length() < size) {
            throw new ValueException("ends in a blank, which a column of type " + column.name()
                    + " can't tell from its padding; use VARCHAR");
        }
        return value instanceof byte[] ? value : text;
    }

    private String text(Object value) throws ValueException {
        if (value instanceof String text) {
            return text;
        }
        if (value instanceof byte[] bytes) {
            try {
                return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            } catch (CharacterCodingException e) {
                throw new ValueException("is bytes that are no text in UTF-8");
            }
        }
        if (value instanceof Temporal time) {
            return times.text(time);
        }
        return value instanceof BigDecimal ? ConnectValues.toText(value) : value.toString();
    }

    /**
     * Converts a value for a column of bytes. If it decodes text as Base64, and the text has a schema, it reports {@link Loss#BASE64}, which causes a warning.
     * Text without a schema causes no warning, since Base64 text is the only way in which plain JSON can carry bytes.
     */
    private byte[] bytes(ColumnType column, @Nullable Schema schema, Object value) throws ValueException {
        byte[] bytes = Conversions.toBytes(value);
        if (schema != null && value instanceof String text && !text.isEmpty() && !text.startsWith("\\x")) {
            loss = Loss.BASE64;
        }
        if (column.kind() == Kind.PADDED_BYTES && bytes.length != column.size()) {
            throw new ValueException("does not have the " + column.size() + " bytes of the column; use VARBINARY");
        }
        return bytes;
    }

    /** Converts a text of 0 and 1, a number, or big-endian bytes to the digits for a column of bits. */
    private static String bits(ColumnType column, Object value) throws ValueException {
        BigInteger number;
        if (value instanceof String text && BITS.matcher(text).matches()) {
            number = new BigInteger(text, 2);
        } else if (value instanceof Number || value instanceof Boolean) {
            number = Numbers.toDecimal(value, 0).toBigInteger();
        } else if (value instanceof String && column.size() == 1) {
            number = Conversions.toBoolean(value) ? BigInteger.ONE : BigInteger.ZERO;
        } else {
            number = new BigInteger(1, Conversions.toBytes(value));
        }
        if (number.signum() < 0 || number.bitLength() > column.size()) {
            throw new ValueException("does not fit the " + column.size() + " bits of the column");
        }
        String digits = number.toString(2);
        return "0".repeat(column.size() - digits.length()) + digits;
    }

    private static String member(ColumnType column, String text) throws ValueException {
        if (POSITION.matcher(text).matches() && !column.name().contains("'" + text + "'")) {
            throw new ValueException("is none of the column's values, and the database would take it for a position");
        }
        return text;
    }
}
