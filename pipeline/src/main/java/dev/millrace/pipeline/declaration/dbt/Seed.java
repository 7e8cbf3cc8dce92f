package dev.millrace.pipeline.declaration.dbt;

import dev.millrace.pipeline.declaration.TextFile;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the view of a seed. Its source reads each cell as text, and the view converts the cells as {@code dbt seed} does, into a table of the database. */
final class Seed {

    /** dbt drops these around a number, with the blanks beside them, and commas within it. */
    private static final String ORNAMENTS = "[%$€£¥,]";

    private static final String NUMBER = "cast(regexp_replace(trim(@), '" + ORNAMENTS + "', '', 'g') AS numeric)";
    private static final Pattern PLAIN_NUMBER = Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d{1,3})?");
    private static final String DAY = "\\d{4}-\\d\\d?-\\d\\d?";

    /** @param conversion SQL in which {@code @} stands for the cell */
    private record Type(Predicate<String> takes, String conversion) {}

    /** The types that dbt infers. A column gets the first that fits all its values. */
    private static final List<Type> TYPES = List.of(
            new Type(cell -> isWhole(cell, Integer.SIZE), "cast(" + NUMBER + " AS integer)"),
            new Type(cell -> isWhole(cell, Long.SIZE), "cast(" + NUMBER + " AS bigint)"),
            new Type(cell -> numberIn(cell) != null, "cast(" + NUMBER + " AS float8)"),
            new Type(like(DAY), "cast(trim(@) AS date)"),
            new Type(like(DAY + " \\d\\d?:\\d\\d?:\\d\\d?"), "cast(trim(@) AS timestamp)"),
            new Type(
                    like(DAY + "T\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?(Z|[-+]\\d\\d(:?\\d\\d)?)?"),
                    "cast(trim(@) AS timestamptz) AT TIME ZONE 'UTC'"),
            new Type(like("(?i)true|false"), "cast(trim(@) AS boolean)"),
            new Type(_ -> true, "@"));

    private record Column(String name, List<Type> types) {}

    private Seed() {}

    /** @throws PipelineException if the file can't be read */
    static String query(Node seed, DbtProject.SeedFile source, Path file) {
        return columnsIn(TextFile.read(file), source.delimiter()).stream()
                .map(column -> valueOf(column, seed))
                .collect(Collectors.joining(", ", "SELECT ", " FROM " + quoted(source.source())));
    }

    private static String valueOf(Column column, Node seed) {
        String declared = seed.config("column_types").path(column.name).asText("");
        String conversion = declared.isEmpty() ? column.types.getFirst().conversion : "cast(@ AS " + declared + ")";
        boolean keepsCase = seed.config("quote_columns").asBoolean(true);
        String cell = "CASE WHEN lower(trim(@)) NOT IN ('', 'null') THEN @ COLLATE \"default\" END"
                .replace("@", quoted(column.name.strip()));
        return conversion.replace("@", cell) + " AS "
                + quoted(keepsCase ? column.name : column.name.toLowerCase(Locale.ROOT));
    }

    /** Only finds the types: the source reports a malformed row. A library for CSV in this module would hide a job's own version of it. */
    private static List<Column> columnsIn(String text, int delimiter) {
        Matcher cells = Pattern.compile("(?:\"((?:[^\"]++|\"\")*+)\"|([^%1$s\\r\\n]*+))(%1$s|\\R|\\z)"
                        .formatted("\\x{" + Integer.toHexString(delimiter) + "}"))
                .matcher(text);
        List<Column> columns = new ArrayList<>();
        boolean isHeader = true;
        for (int at = 0; cells.find(); ) {
            String cell =
                    cells.group(1) == null ? cells.group(2) : cells.group(1).replace("\"\"", "\"");
            String value = cell.strip();
            if (isHeader) {
                columns.add(new Column(cell, new ArrayList<>(TYPES)));
            } else if (at < columns.size() && !value.isEmpty() && !value.equalsIgnoreCase("null")) {
                columns.get(at).types.removeIf(type -> !type.takes.test(value));
            }
            at = cells.group(3).equals(Character.toString(delimiter)) ? at + 1 : 0;
            isHeader &= at > 0;
        }
        return columns;
    }

    private static Predicate<String> like(String regex) {
        return Pattern.compile(regex).asMatchPredicate();
    }

    private static @Nullable BigDecimal numberIn(String cell) {
        String plain = cell.replaceAll(ORNAMENTS, "").strip();
        return PLAIN_NUMBER.matcher(plain).matches() ? new BigDecimal(plain) : null;
    }

    /** A number such as 2.0 counts as whole. */
    private static boolean isWhole(String cell, int bits) {
        BigDecimal number = numberIn(cell);
        return number != null
                && number.stripTrailingZeros().scale() <= 0
                && number.toBigInteger().bitLength() < bits;
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
