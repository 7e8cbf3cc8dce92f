package dev.millrace.connector.roundtrip;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.roundtrip.Database.Product;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * A column type of a database, from a line of the files in {@code columns/}.
 *
 * @param sizes the bits, digits or length of its random values
 */
record ColumnType(Product product, String sql, Kind kind, List<Integer> sizes, List<String> extremes) {

    private static final int RANDOM_SPECIMENS = 8;

    static List<ColumnType> of(Product product) throws IOException {
        String file = "/columns/" + product.name().toLowerCase(Locale.ROOT) + ".txt";
        try (InputStream lines = ColumnType.class.getResourceAsStream(file)) {
            return new String(lines.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> parse(product, line))
                    .toList();
        }
    }

    private static ColumnType parse(Product product, String line) {
        List<String> cells = List.of(line.split(" \\| ", -1));
        String[] kind = cells.get(1).split(" ", -1);
        return new ColumnType(
                product,
                cells.get(0),
                Kind.valueOf(kind[0].toUpperCase(Locale.ROOT)),
                Arrays.stream(kind).skip(1).map(Integer::valueOf).toList(),
                cells.subList(2, cells.size()));
    }

    /** Returns random values, null and the extremes. */
    List<Specimen> specimens(long seed) {
        Random random = new Random(seed + sql.hashCode());
        List<Specimen> specimens = new ArrayList<>();
        for (int i = 0; i < RANDOM_SPECIMENS && kind.isRandom(sizes); i++) {
            specimens.add(new Specimen(specimens.size(), kind.literal(random, sizes, product), false));
        }
        extremes.forEach(literal -> specimens.add(new Specimen(specimens.size(), literal, true)));
        specimens.add(new Specimen(specimens.size(), "NULL", false));
        return specimens;
    }

    boolean hasTimeOfDay() {
        return sql.toLowerCase(Locale.ROOT).contains("time");
    }

    @Override
    public String toString() {
        return product.title + " " + sql;
    }
}
