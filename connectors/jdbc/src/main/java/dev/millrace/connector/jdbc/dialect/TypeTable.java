package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.type.ValueType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps the types of a database in both directions: from their names, in the catalog or in a result, to a {@link ColumnType}, and from a
 * field to the declaration of a new column. The first row that matches counts. Immutable once it is built.
 */
public final class TypeTable {

    private static final Pattern PARENTHESES = Pattern.compile("\\([^)]*\\)");
    private static final Pattern NUMBERS = Pattern.compile("\\( *(\\d{1,9})(?: *, *(-?\\d{1,9}))? *\\)");

    private record Row(Pattern names, Kind kind, int size, Kind readAs) {}

    private static final Row UNKNOWN = new Row(Pattern.compile(""), Kind.OTHER, 0, Kind.TEXT);

    private final List<Row> rows = new ArrayList<>();
    private final Map<ValueType, String> usual = new EnumMap<>(ValueType.class);
    private final Map<ValueType, String> nearest = new EnumMap<>(ValueType.class);

    /** Returns a table with the types that have the same name and meaning in most databases. */
    public static TypeTable standard() {
        return new TypeTable()
                .type("BOOLEAN", Kind.BOOLEAN, 0, "BOOLEAN", ValueType.BOOLEAN)
                .type("TINYINT", Kind.WHOLE_NUMBER, 8, "TINYINT", ValueType.INT8)
                .type("SMALLINT", Kind.WHOLE_NUMBER, 16, "SMALLINT", ValueType.INT16)
                .type("INTEGER", Kind.WHOLE_NUMBER, 32, "INTEGER", ValueType.INT32)
                .type("BIGINT", Kind.WHOLE_NUMBER, 64, "BIGINT", ValueType.INT64, ValueType.DURATION)
                .type("UUID", Kind.UUID, 0)
                .type("DATE", Kind.DATE, 0, "DATE", ValueType.DATE)
                .type("JSON", Kind.JSON, 0, "JSON", ValueType.JSON, ValueType.ARRAY, ValueType.MAP, ValueType.STRUCT);
    }

    /**
     * Adds a type.
     *
     * @param names a pattern for all its names, in upper case and without parentheses
     * @param size the bits of a whole number; else the length, or the digits after the point or the second, if its declaration has no number
     */
    public TypeTable type(String names, Kind kind, int size) {
        return type(names, kind, size, "");
    }

    /** Adds a type that new columns for these fields get, with this declaration. Only a timestamp with a zone counts as TIMESTAMP. */
    public TypeTable type(String names, Kind kind, int size, String declaration, ValueType... fields) {
        rows.add(new Row(Pattern.compile(names, Pattern.DOTALL), kind, size, kind));
        Stream.of(fields).forEach(field -> usual.put(field, declaration));
        return this;
    }

    /** Adds a type that is read as a kind, and written as text. */
    public TypeTable typeToRead(String names, Kind kind, int size) {
        rows.add(new Row(Pattern.compile(names, Pattern.DOTALL), Kind.OTHER, size, kind));
        return this;
    }

    /** Gives another declaration to the fields that ask for their {@link dev.millrace.rows.connect.NearestType}. */
    public TypeTable nearest(String declaration, ValueType... fields) {
        Stream.of(fields).forEach(field -> nearest.put(field, declaration));
        return this;
    }

    /** Returns the declaration of a new column. For a decimal, the table has that for any scale. */
    public String declaration(Column column) {
        ValueType field = column.valueType();
        if (field == ValueType.DECIMAL && !column.hasAnyScale()) {
            return "DECIMAL(" + column.precision() + ", " + column.scale() + ")";
        }
        String declaration =
                usual.get(field == ValueType.TIMESTAMP && !column.isZoned() ? ValueType.LOCAL_TIMESTAMP : field);
        return Objects.requireNonNull(
                column.wantsNearestType() ? nearest.getOrDefault(field, declaration) : declaration);
    }

    /** Returns the type of a declaration such as {@code timestamp(3) with time zone}, or {@code integer[]} for an array. */
    public ColumnType existing(String text) {
        if (text.endsWith("[]")) {
            return ColumnType.arrayOf(existing(text.substring(0, text.length() - 2)), text);
        }
        String words = words(text);
        Row row = find(rows.stream(), words);
        Kind kind = row.kind();
        int first = number(text, 1, row.size());
        return switch (kind) {
            case WHOLE_NUMBER -> ColumnType.of(kind, text, row.size(), 0);
            case DECIMAL ->
                number(text, 1, -1) < 0
                        ? ColumnType.of(kind, text, 0, row.size())
                        : ColumnType.of(kind, text, first, number(text, 2, 0));
            case FLOAT32, FLOAT64 -> ColumnType.of(kind, text, 0, number(text, 2, ColumnType.ANY_SCALE));
            case TEXT, PADDED_TEXT, PADDED_BYTES, BITS -> ColumnType.of(kind, text, first, 0);
            case TIME, TIME_WITH_ZONE, TIMESTAMP, TIMESTAMP_WITH_ZONE -> ColumnType.of(kind, text, 0, first);
            case INTERVAL -> {
                int last = ColumnType.INTERVAL_FIELDS.indexOf(words.substring(words.lastIndexOf(' ') + 1));
                yield ColumnType.of(kind, text, last < 0 ? ColumnType.INTERVAL_FIELDS.size() - 1 : last, first);
            }
            default -> ColumnType.of(kind, text);
        };
    }

    /** Returns the type of the values that are read from a type with this name. It is text if the name has no other kind. */
    public ColumnType read(String name, int precision, int scale) {
        String words = words(name);
        Row row = find(rows.stream().filter(each -> each.kind() != Kind.TEXT), words);
        return ColumnType.read(row.readAs(), row.readAs() == Kind.WHOLE_NUMBER ? row.size() : precision, scale);
    }

    private static Row find(Stream<Row> rows, String words) {
        return rows.filter(row -> row.names().matcher(words).matches())
                .findFirst()
                .orElse(UNKNOWN);
    }

    private static String words(String name) {
        return PARENTHESES.matcher(name).replaceAll("").toUpperCase(Locale.ROOT);
    }

    /** Returns the first or the second number in a declaration's parentheses. */
    public static int number(String declaration, int place, int otherwise) {
        Matcher numbers = NUMBERS.matcher(declaration);
        return numbers.find() && numbers.group(place) != null ? Integer.parseInt(numbers.group(place)) : otherwise;
    }
}
