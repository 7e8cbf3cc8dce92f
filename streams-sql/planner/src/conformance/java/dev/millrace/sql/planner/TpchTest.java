package dev.millrace.sql.planner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.expression.TextForms;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.testing.Sample;
import io.trino.tpch.CustomerGenerator;
import io.trino.tpch.Distributions;
import io.trino.tpch.LineItemGenerator;
import io.trino.tpch.NationGenerator;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.PartGenerator;
import io.trino.tpch.PartSupplierGenerator;
import io.trino.tpch.RegionGenerator;
import io.trino.tpch.SupplierGenerator;
import io.trino.tpch.TextPool;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares TPC-H's queries with DuckDB, before and after a tenth of the rows is inserted, updated or deleted. */
@Tag("long")
class TpchTest {

    private static final double SCALE =
            Double.parseDouble(System.getProperty("millrace.sql.scale", Sample.isWhole() ? "0.01" : "0.003"));

    /** The rows of a table by their ids, and then their changes, with null for a deletion. */
    private record Contents(Map<Long, Map<String, Object>> first, Map<Long, Map<String, Object>> changes) {}

    private static final Tables TABLES = new Tables();
    private static final Map<String, Contents> CONTENTS = new HashMap<>();

    private static Peer duckDb;

    @BeforeAll
    static void load(@TempDir Path folder) throws Exception {
        duckDb = new Peer(DriverManager.getConnection("jdbc:duckdb:"));
        duckDb.execute("CREATE SCHEMA earlier; CREATE SCHEMA later");
        Distributions words = Distributions.getDefaultDistributions();
        // The usual pool of comments has 300 MB.
        var pool = new TextPool(1 << 20, words);
        Supplier<TextPool> comments = () -> pool;
        add(TpchTable.REGION, new RegionGenerator(words, comments), folder);
        add(TpchTable.NATION, new NationGenerator(words, comments), folder);
        add(TpchTable.PART, new PartGenerator(SCALE, 1, 1, words, comments), folder);
        add(TpchTable.SUPPLIER, new SupplierGenerator(SCALE, 1, 1, words, comments), folder);
        add(TpchTable.PART_SUPPLIER, new PartSupplierGenerator(SCALE, 1, 1, comments), folder);
        add(TpchTable.CUSTOMER, new CustomerGenerator(SCALE, 1, 1, words, comments), folder);
        add(TpchTable.ORDERS, new OrderGenerator(SCALE, 1, 1, words, comments), folder);
        add(TpchTable.LINE_ITEM, new LineItemGenerator(SCALE, 1, 1, words, comments), folder);
    }

    @AfterAll
    static void close() throws SQLException {
        duckDb.connection().close();
    }

    private static <E extends TpchEntity> void add(TpchTable<E> table, Iterable<E> entities, Path folder)
            throws Exception {
        String name = table.getTableName();
        String definition = table.getColumns().stream()
                .map(column -> column.getColumnName()
                        + switch (column.getType().getBase()) {
                            case IDENTIFIER -> " bigint";
                            case INTEGER -> " int";
                            case DOUBLE -> " numeric(15,2)";
                            case DATE -> " date";
                            case VARCHAR -> " text";
                        })
                .collect(joining(", "));
        String first = table.getColumns().get(0).getColumnName();
        TABLES.with(name, definition, true, name.matches("partsupp|lineitem") ? new String[0] : new String[] {first});
        List<Column> columns = TABLES.table(name).columns();
        List<Map<String, Object>> rows = new ArrayList<>();
        for (E entity : entities) {
            var row = new HashMap<String, Object>();
            String[] texts = entity.toLine().split("\\|");
            columns.forEach(column -> row.put(column.name(), Tables.value(texts[row.size()], column.type())));
            rows.add(row);
        }
        Contents contents = withChanges(rows, first);
        CONTENTS.put(name, contents);
        var later = new TreeMap<>(contents.first);
        later.putAll(contents.changes);
        for (var state : Map.of("earlier", contents.first, "later", later).entrySet()) {
            Path file = Files.write(
                    folder.resolve("rows.csv"),
                    state.getValue().values().stream()
                            .filter(row -> row != null)
                            .map(row -> columns.stream()
                                    .map(column -> row.get(column.name()).toString())
                                    .collect(joining("|")))
                            .toList());
            duckDb.execute("CREATE TABLE %1$s.%2$s (%3$s); COPY %1$s.%2$s FROM %4$s (DELIMITER '|', HEADER false)"
                    .formatted(state.getKey(), name, definition, Peer.literal(file.toString())));
        }
    }

    /** An update takes the values of another row, except the first. */
    private static Contents withChanges(List<Map<String, Object>> rows, String firstColumn) {
        var random = new Random(rows.size());
        var contents = new Contents(new TreeMap<>(), new TreeMap<>());
        long id = 0;
        for (Map<String, Object> row : rows) {
            int fate = random.nextInt(30);
            (fate == 0 ? contents.changes : contents.first).put(++id, row);
            if (fate == 1) {
                contents.changes.put(id, null);
            } else if (fate == 2) {
                var updated = new HashMap<>(rows.get(random.nextInt(rows.size())));
                updated.put(firstColumn, row.get(firstColumn));
                contents.changes.put(id, updated);
            }
        }
        return contents;
    }

    static IntStream numbers() {
        return IntStream.rangeClosed(1, 22);
    }

    @ParameterizedTest(name = "query {0}")
    @MethodSource("numbers")
    void a_query_equals_that_of_duckdb(int number) throws Exception {
        String sql = text(number);
        QueryPlan plan = TABLES.plan(sql);
        try (var query = new QueryDriver(plan)) {
            for (String state : List.of("earlier", "later")) {
                for (Table table : plan.tables()) {
                    Contents contents = CONTENTS.get(table.name());
                    (state.equals("earlier") ? contents.first : contents.changes)
                            .forEach((id, row) -> query.put(table.name(), id, row));
                }
                query.commit();
                duckDb.execute("USE " + state);
                List<Column> columns = plan.views().get(0).result().columns();
                List<List<String>> own = query.rows(Tables.RESULT).stream()
                        .map(row -> IntStream.range(0, row.size())
                                .mapToObj(at -> row.get(at) == null
                                        ? null
                                        : TextForms.write(
                                                row.get(at), columns.get(at).type()))
                                .toList())
                        .toList();

                assertThat(own)
                        .as("from the scale 0.01, each query has rows")
                        .matches(rows -> SCALE < 0.01 || !rows.isEmpty());
                assertThat(sorted(own))
                        .as(state)
                        .usingRecursiveComparison()
                        .withEqualsForType(TpchTest::isSame, String.class)
                        .isEqualTo(sorted(duckDb.rows(sql)));
            }
            query.endInput();
        }
    }

    /** Makes WITH of the view in query 15. */
    private static String text(int number) throws IOException {
        try (InputStream in = TpchTable.class.getResourceAsStream("queries/q" + number + ".sql")) {
            return new String(in.readAllBytes(), UTF_8)
                    .replaceFirst("CREATE OR REPLACE VIEW (\\w+) AS([^;]*);", "WITH $1 AS ($2)");
        }
    }

    private static List<List<String>> sorted(List<List<String>> rows) {
        return rows.stream().sorted(Comparator.comparing(List::toString)).toList();
    }

    /** DuckDB divides in floats, so a quotient is compared in 12 digits. */
    private static boolean isSame(String own, String expected) {
        if (own == null || expected == null || !own.matches("\\d+\\.\\d{8,}")) {
            return Objects.equals(own, expected);
        }
        return Math.abs(Double.parseDouble(own) - Double.parseDouble(expected)) <= 1e-12 * Double.parseDouble(own);
    }
}
