package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.definition.SqlTokens;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Times;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** A list, struct or map as text that DuckDB casts to its column's type. Its own cast from JSON would round numbers and times. */
record NestedLiteral(String text) {
    /** Takes elements that fit their type. */
    static NestedLiteral ofList(List<?> elements) throws ValueException {
        var text = new StringJoiner(", ", "[", "]");
        for (Object element : elements) {
            if (element instanceof List) {
                throw new ValueException("has more dimensions than its column; use a JSON column");
            }
            text.add(quoted(element));
        }
        return new NestedLiteral(text.toString());
    }

    /** A source sends an array as text such as {1.5,NaN} if its field can't hold an element. */
    static NestedLiteral ofText(ColumnType column, String array) throws ValueException {
        if (!column.single().isText() || !array.matches("\\{[-\\w.,]*}")) {
            throw new ValueException("is no list, or has an element that does not fit " + column.name());
        }
        return new NestedLiteral(array.replace('{', '[').replace('}', ']'));
    }

    /** A document tells neither the encoding of bytes nor the type of a variant. */
    static boolean isAmbiguous(String type) {
        return DuckDbTypes.isNested(type) && type.matches("(?s).*\\b(BLOB|UNION|VARIANT|TUPLE)\\b.*");
    }

    static Object ofDocument(ColumnType column, String json) throws ValueException {
        if (isAmbiguous(column.name())) {
            throw new ValueException("can't be written exactly as " + column.name() + "; use a JSON column");
        }
        return Objects.requireNonNullElse(fit(column.name(), JsonReader.read(json)), json);
    }

    private static @Nullable Object fit(String type, @Nullable Object value) throws ValueException {
        if (value == null) {
            return null;
        }
        Matcher list = DuckDbTypes.LIST.matcher(type);
        if (list.matches() && !type.equals("JSON[]")) {
            List<@Nullable Object> elements = new ArrayList<>();
            for (Object element : Conversions.toList(value)) {
                elements.add(fit(list.group(1), element));
            }
            return ofList(elements);
        }
        if (type.startsWith("STRUCT(") || type.startsWith("MAP(")) {
            return members(type, Conversions.toMap(value));
        }
        ColumnType plain = DuckDbTypes.INSTANCE.existing(type);
        return DuckDbTypes.INSTANCE.driverValue(plain, plain(plain, value));
    }

    private static NestedLiteral members(String type, Map<?, ?> members) throws ValueException {
        String inside = type.substring(type.indexOf('(') + 1, type.length() - 1);
        List<String> parts = SqlTokens.items(inside, DuckDbEngine.SYNTAX);
        boolean isMap = type.startsWith("MAP");
        var text = new StringJoiner(", ", "{", "}");
        for (Object name : members.keySet()) {
            String value = quoted(fit(isMap ? parts.get(1) : typeOf(name, parts), members.get(name)));
            text.add(isMap ? quoted(fit(parts.get(0), name)) + "=" + value : quoted(name) + ": " + value);
        }
        return new NestedLiteral(text.toString());
    }

    private static String typeOf(Object name, List<String> fields) throws ValueException {
        for (String field : fields) {
            SqlTokens.Token first = SqlTokens.of(field, DuckDbEngine.SYNTAX).get(0);
            if (first.name().equals(name)) {
                return field.substring(first.end()).strip();
            }
        }
        throw new ValueException("has a field that its STRUCT lacks; add it, or use a JSON column");
    }

    private static Object plain(ColumnType type, Object value) throws ValueException {
        if (type.isTemporal() && DuckDbTypes.time(value.toString()) instanceof Temporal time && type.holds(time)) {
            int nanos = type.kind() == ColumnType.Kind.DATE ? 0 : time.get(ChronoField.NANO_OF_SECOND);
            Times.requireFractionDigits(nanos, type.scale());
            return time;
        }
        return switch (type.kind()) {
            case WHOLE_NUMBER, DECIMAL -> Numbers.toDecimal(value, type.scale());
            case FLOAT32 -> Numbers.toFloat32(value);
            case FLOAT64 -> Numbers.toFloat64(value);
            case JSON -> new JsonWriter(ValueText.COMPACT).text(null, value);
            default -> ValueText.COMPACT.of(null, value);
        };
    }

    private static String quoted(@Nullable Object value) {
        return value == null ? "NULL" : '"' + DuckDbTypes.text(value).replaceAll("[\"\\\\]", "\\\\$0") + '"';
    }

    @Override
    public String toString() {
        return text;
    }
}
