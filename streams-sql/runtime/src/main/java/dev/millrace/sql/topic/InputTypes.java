package dev.millrace.sql.topic;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import dev.millrace.sql.expression.TextForms;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.Reading;
import dev.millrace.streams.record.json.Documents;
import dev.millrace.streams.record.mapping.JavaTypes;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells the codecs how to read the types of SQL. A value of another type than its column's is converted exactly, or refused. */
final class InputTypes {

    private static final String REMEDY =
            "correct the value; for a column with a new type, run the query again, or recompute its job; in a large file, declare that type";

    private static final Object ABSENT = new Object();

    private InputTypes() {}

    static DeclaredType row(List<Column> columns) {
        return row(columns, false, field -> {});
    }

    /**
     * Returns the type of a topic's rows.
     *
     * @param isWhole whether the columns are all that the topic was known to have
     * @param dropped hears of each further field in a struct, and in a whole row
     */
    static DeclaredType row(List<Column> columns, boolean isWhole, Consumer<String> dropped) {
        return new DeclaredType(
                Object[].class,
                typesOf(columns, dropped),
                new Reading.Columns(
                        namesOf(columns), ABSENT, InputTypes::withAbsences, isWhole ? dropped : field -> {}));
    }

    /** See {@link RowFormat#inputRows}. */
    private static Object withAbsences(@Nullable Object[] row) {
        BitSet absent = null;
        for (int i = 0; i < row.length; i++) {
            if (row[i] == ABSENT) {
                row[i] = null;
                absent = absent == null ? new BitSet() : absent;
                absent.set(i);
            }
        }
        return absent == null ? row : Rows.append(row, absent);
    }

    private static DeclaredType of(SqlType type, Consumer<String> dropped) {
        Conversion whole = JavaTypes.toBasic(Long.class);
        Conversion uuid = JavaTypes.toBasic(UUID.class);
        return switch (type.kind()) {
            case BOOLEAN -> basic(Boolean.class);
            case INT8 -> scalar(Long.class, value -> (long) Numbers.toInt8(whole.apply(value)));
            // MySQL's TINYINT(1) is a boolean in the records from before its first other number.
            case INT16 ->
                scalar(Long.class, value ->
                        (long) Numbers.toInt16(value instanceof Boolean ? value : whole.apply(value)));
            case INT32 ->
                scalar(Long.class, value ->
                        (long) (value instanceof Integer same ? same : Numbers.toInt32(whole.apply(value))));
            case INT64 -> basic(Long.class);
            case FLOAT32 -> basic(Float.class);
            case FLOAT64 -> basic(Double.class);
            case DECIMAL -> type.scale() == SqlType.ANY_SCALE ? basic(BigDecimal.class) : decimal(type);
            case STRING -> DeclaredType.of(String.class);
            case INTERVAL -> interval();
            case JSON ->
                new DeclaredType(
                        String.class, List.of(), new Reading.Scalar(from -> value -> document(value, from), true));
            case UUID -> scalar(UUID.class, value -> uuid.apply(value).toString());
            case BYTES -> basic(byte[].class);
            case DATE -> scalar(LocalDate.class, Infinities.DATES.reading());
            case TIME -> basic(LocalTime.class);
            case TIME_WITH_ZONE -> basic(OffsetTime.class);
            case TIMESTAMP -> scalar(Instant.class, Infinities.TIMESTAMPS.reading());
            case LOCAL_TIMESTAMP -> scalar(LocalDateTime.class, Infinities.LOCAL_TIMESTAMPS.reading());
            case DURATION -> basic(Duration.class);
            case ARRAY -> new DeclaredType(List.class, typesOf(type.members(), dropped));
            case MAP -> new DeclaredType(Map.class, typesOf(type.members(), dropped));
            case STRUCT -> struct(type.members(), dropped);
        };
    }

    /** PostgreSQL writes {@code 1 day 02:00:00}, and results have the form of ISO 8601. */
    private static DeclaredType interval() {
        Conversion toText = JavaTypes.toBasic(String.class);
        return scalar(String.class, value -> {
            String text = (String) toText.apply(value);
            return text.startsWith("P") ? text : TextForms.isoInterval(text);
        });
    }

    /** Reads text, or arrays of it, as PostgreSQL casts {@code char(n)} to text. */
    private static DeclaredType unpadded(SqlType type) {
        if (type.kind() == ValueType.ARRAY) {
            return new DeclaredType(
                    List.class, List.of(unpadded(type.members().get(0).type())));
        } else if (type.kind() != ValueType.STRING) {
            return of(type, field -> {});
        }
        Conversion toText = JavaTypes.toBasic(String.class);
        return scalar(String.class, value -> {
            String text = (String) toText.apply(value);
            int end = text.length();
            while (end > 0 && text.charAt(end - 1) == ' ') {
                end--;
            }
            return text.substring(0, end);
        });
    }

    private static DeclaredType struct(List<Column> fields, Consumer<String> dropped) {
        List<String> names = namesOf(fields);
        return new DeclaredType(
                Object[].class,
                typesOf(fields, dropped),
                new Reading.Columns(
                        names,
                        null,
                        values -> {
                            Map<String, @Nullable Object> struct = new LinkedHashMap<>();
                            for (int i = 0; i < values.length; i++) {
                                struct.put(names.get(i), values[i]);
                            }
                            return struct;
                        },
                        dropped));
    }

    private static DeclaredType decimal(SqlType type) {
        Conversion number = JavaTypes.toBasic(BigDecimal.class);
        return scalar(
                BigDecimal.class, value -> fitted(value instanceof BigDecimal ? value : number.apply(value), type));
    }

    /** Returns a number with the fixed scale of a type. */
    static BigDecimal fitted(Object number, SqlType type) throws ValueException {
        BigDecimal decimal = Numbers.toDecimal(number, type.scale());
        if (type.precision() > 0 && decimal.precision() > type.precision()) {
            throw new ValueException("has more than " + type.precision() + " digits");
        }
        return decimal;
    }

    /** Text without the logical type is a string, unless it holds an object or an array. */
    private static Object document(Object value, @Nullable LogicalType from) {
        return value instanceof String text && (from == LogicalType.JSON || hasParts(text))
                ? text
                : Documents.textOf(value);
    }

    private static boolean hasParts(String text) {
        try {
            return (text.startsWith("{") || text.startsWith("[")) && JsonReader.read(text) != null;
        } catch (ValueException notJson) {
            return false;
        }
    }

    private static DeclaredType basic(Class<?> type) {
        Conversion conversion = JavaTypes.toBasic(type);
        return scalar(type, value -> value.getClass() == type ? value : conversion.apply(value));
    }

    private static DeclaredType scalar(Class<?> type, Conversion conversion) {
        return new DeclaredType(type, List.of(), new Reading.Scalar(from -> value -> {
            try {
                return conversion.apply(value);
            } catch (ValueException e) {
                throw e.withRemedy(REMEDY);
            } catch (DateTimeException | IllegalArgumentException e) { // Its message would quote the value.
                throw new ValueException("does not fit the column's type").withRemedy(REMEDY);
            }
        }));
    }

    private static List<DeclaredType> typesOf(List<Column> columns, Consumer<String> dropped) {
        return columns.stream()
                .map(column -> column.mark() == Column.Mark.PADDED
                        ? unpadded(column.type())
                        : of(column.type(), field -> dropped.accept(column.name() + "." + field)))
                .toList();
    }

    private static List<String> namesOf(List<Column> columns) {
        return columns.stream().map(Column::name).toList();
    }
}
