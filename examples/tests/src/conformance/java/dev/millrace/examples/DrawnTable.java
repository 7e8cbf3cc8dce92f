package dev.millrace.examples;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A table that follows from a seed. Its first half of rows fits narrower types than the second.
 *
 * @param schema empty for the usual one
 * @param keys the number of its first columns that are the key
 * @param rows the text of each value, or null
 */
record DrawnTable(String schema, String name, List<Column> columns, int keys, List<List<String>> rows) {

    private static final List<String> NAMES =
            List.of("order", "Line Items", "straße", "a-b", "select", "Größe2", "it's", "x_1", "日付", "user");
    private static final List<String> TEXTS =
            List.of("01067", "+4930", "a, \"b\"", "two\nlines", "Côte d'Ivoire", "日本", "back\\slash", "=1+1", "🙂");

    /** A column's narrow and wide type, in SQL that all ends understand. */
    enum Type {
        WHOLE("int", "bigint"),
        FRACTION("int", "decimal(12, 3)"),
        SCALE("decimal(9, 1)", "decimal(14, 4)"),
        CODE("int", "varchar(30)"),
        TEXT("varchar(30)", "varchar(30)"),
        DAY("date", "date"),
        DAY_OR_TEXT("date", "varchar(30)"),
        REAL("int", "double precision"),
        FLAG("boolean", "boolean"),
        MOMENT("timestamp", "timestamp");

        final String narrow;
        final String wide;

        Type(String narrow, String wide) {
            this.narrow = narrow;
            this.wide = wide;
        }

        String draw(Random random, boolean isWide) {
            String small = String.valueOf(random.nextInt(2_000) - 1_000);
            return switch (this) {
                case WHOLE -> isWide ? String.valueOf(random.nextLong()) : small;
                case FRACTION ->
                    isWide ? BigDecimal.valueOf(random.nextInt(), 3).toPlainString() : small;
                case SCALE ->
                    BigDecimal.valueOf(random.nextInt(99_999), isWide ? 4 : 1).toPlainString();
                case CODE -> isWide ? "0" + random.nextInt(9_999) : small;
                case TEXT -> TEXTS.get(random.nextInt(TEXTS.size()));
                case DAY_OR_TEXT -> isWide ? "week " + random.nextInt(52) : DAY.draw(random, false);
                case REAL -> isWide ? String.valueOf(random.nextInt(99_999) / 64.0) : small;
                case FLAG -> String.valueOf(random.nextBoolean());
                case DAY ->
                    LocalDate.ofEpochDay(random.nextInt(40_000) - 10_000).toString();
                case MOMENT ->
                    DAY.draw(random, isWide)
                            + " %02d:30:07.%06d".formatted(random.nextInt(24), random.nextInt(999_999));
            };
        }

        boolean isNumber(boolean isWide) {
            return (isWide ? wide : narrow).matches(".*int|decimal.*|double.*");
        }

        /** Returns one text for all forms of a value that mean the same. */
        String meaning(String text) {
            if (text == null || this == CODE || this == TEXT || this == DAY || this == DAY_OR_TEXT) {
                return text;
            }
            if (this == FLAG) {
                return text.replaceFirst("(?i)^(1|t|true)$", "yes").replaceFirst("(?i)^(0|f|false)$", "no");
            }
            return this == MOMENT
                    ? LocalDateTime.parse(text.replace(' ', 'T').replaceFirst("(Z|\\+00)$", ""))
                            .toString()
                    : new BigDecimal(text).stripTrailingZeros().toPlainString();
        }
    }

    record Column(String name, Type type) {}

    static List<DrawnTable> draw(Random random, int count, boolean needsKeys) {
        List<String> names = shuffled(random);
        return IntStream.range(0, count)
                .mapToObj(i -> draw(
                        random,
                        names.get(i),
                        i == 0 ? 0 : 2 + random.nextInt(30),
                        random.nextInt(needsKeys ? 1 : 0, 3)))
                .toList();
    }

    private static DrawnTable draw(Random random, String name, int size, int keys) {
        List<String> names = shuffled(random);
        List<Column> columns = IntStream.range(0, keys + 2 + random.nextInt(5))
                .mapToObj(i -> new Column(
                        names.get(i), i < keys ? Type.WHOLE : Type.values()[random.nextInt(Type.values().length)]))
                .toList();
        List<List<String>> rows = new ArrayList<>();
        for (int number = 0; number < size; number++) {
            List<String> row = new ArrayList<>();
            boolean isWide = number >= size / 2;
            for (int i = 0; i < columns.size(); i++) {
                boolean isNull = i > 0 && i >= keys && random.nextInt(5) == 0;
                row.add(isNull ? null : columns.get(i).type().draw(random, isWide));
            }
            if (keys > 0) {
                row.set(keys - 1, String.valueOf(isWide ? number + (1L << 40) : number));
            }
            rows.add(row);
        }
        if (keys == 0 && size > 0) {
            rows.add(rows.get(size - 1));
        }
        return new DrawnTable(random.nextBoolean() ? "" : names.get(names.size() - 1), name, columns, keys, rows);
    }

    private static List<String> shuffled(Random random) {
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        return names;
    }

    DrawnTable named(String otherSchema, String other) {
        return new DrawnTable(otherSchema, other, columns, keys, rows);
    }

    /** Returns the table of a later day: a third of its rows is gone, and a third has another last value. */
    DrawnTable changed(Random random) {
        List<List<String>> later = new ArrayList<>();
        for (List<String> row : rows) {
            int fate = later.isEmpty() ? 1 : random.nextInt(3);
            List<String> next = new ArrayList<>(row);
            if (fate == 1) {
                next.set(next.size() - 1, columns.get(next.size() - 1).type().draw(random, true));
            }
            if (fate > 0) {
                later.add(next);
            }
        }
        return new DrawnTable(schema, name, columns, keys, later);
    }

    List<List<String>> half(boolean isWide) {
        int middle = (rows.size() - (keys == 0 ? 1 : 0)) / 2;
        return isWide ? rows.subList(middle, rows.size()) : rows.subList(0, middle);
    }

    List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    /** Returns rows in a form that compares. */
    List<String> meanings(List<List<String>> some) {
        return some.stream()
                .map(row -> IntStream.range(0, columns.size())
                        .mapToObj(i -> columns.get(i).type().meaning(row.get(i)))
                        .toList()
                        .toString())
                .sorted()
                .toList();
    }
}
