package dev.millrace.sql.planner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.Table;
import dev.millrace.testing.Sample;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs queries of SQLite's sqllogictest. Every second one takes its tables as changing, which gives its operators other state. */
@Tag("long")
class SqlLogicTest {

    /** Runs one of so many queries. */
    private static final int EVERY = Integer.getInteger("millrace.sql.every", Sample.isWhole() ? 1 : 40);

    private static final Pattern CREATE = Pattern.compile("CREATE TABLE (\\w+)\\((.*)\\)");
    private static final Pattern INSERT = Pattern.compile("INSERT INTO (\\w+)(?:\\((.*)\\))? VALUES\\((.*)\\)");
    private static final Pattern ORDER = Pattern.compile("ORDER BY ([\\d,]+)$");

    private final List<Tables> catalogs = List.of(new Tables(), new Tables());
    private final Map<String, List<Map<String, Object>>> contents = new HashMap<>();

    @ParameterizedTest
    @ValueSource(strings = {"select1", "select2", "select3", "select4", "select5"})
    void no_query_is_refused_or_has_a_wrong_answer(String file) throws Exception {
        Map<String, String> faults = new TreeMap<>();
        int queries = 0;
        int run = 0;
        for (String record : read(file).split("\n\n+")) {
            List<String> lines =
                    record.lines().filter(line -> !line.startsWith("#")).toList();
            if (record.startsWith("statement ok")) {
                execute(String.join("", lines.subList(1, lines.size())));
            } else if (!lines.isEmpty() && lines.get(0).startsWith("query") && queries++ % EVERY == 0) {
                int rule = lines.contains("----") ? lines.indexOf("----") : lines.size();
                String sql = String.join("\n", lines.subList(1, rule));
                List<String> expected = lines.subList(Math.min(rule + 1, lines.size()), lines.size());
                try {
                    List<String> values = sorted(answer(catalogs.get(run++ % 2).plan(sql)), lines.get(0), sql);
                    if (!expected.equals(values) && !expected.equals(List.of(hashed(values)))) {
                        faults.put(sql, "wrong: " + values);
                    }
                } catch (SqlException e) {
                    faults.put(sql, "refused: " + e.getMessage());
                }
            }
        }
        System.out.printf("%s: %d of %d queries run, %d wrong or refused%n", file, run, queries, faults.size());
        assertThat(run).isPositive();
        assertThat(faults).isEmpty();
    }

    private String read(String file) throws Exception {
        try (InputStream in = getClass().getResourceAsStream("/test/" + file + ".test")) {
            assertThat(in).as("the files of sqllogictest, which -Plong adds").isNotNull();
            return new String(in.readAllBytes(), UTF_8).replace("\r", "");
        }
    }

    private void execute(String statement) {
        Matcher create = CREATE.matcher(statement);
        Matcher insert = INSERT.matcher(statement);
        if (create.matches()) {
            String columns = create.group(2).replace(" PRIMARY KEY", "").replaceAll("VARCHAR\\(\\d+\\)", "text");
            String[] key = statement.contains("PRIMARY KEY")
                    ? new String[] {columns.strip().split(" ")[0]}
                    : new String[0];
            catalogs.get(0).with(create.group(1), columns, false, key);
            catalogs.get(1).with(create.group(1), columns, true, key);
            contents.put(create.group(1), new ArrayList<>());
        } else if (insert.matches()) {
            List<String> names = insert.group(2) != null
                    ? List.of(insert.group(2).split(","))
                    : catalogs.get(0).table(insert.group(1)).columns().stream()
                            .map(Column::name)
                            .toList();
            var row = new HashMap<String, Object>();
            for (String value : insert.group(3).split(",")) {
                row.put(
                        names.get(row.size()),
                        value.equals("NULL")
                                ? null
                                : value.startsWith("'") ? value.replace("'", "") : Long.valueOf(value));
            }
            contents.get(insert.group(1)).add(row);
        } else {
            assertThat(statement).startsWith("CREATE INDEX");
        }
    }

    private List<List<Object>> answer(QueryPlan plan) {
        try (var query = new QueryDriver(plan)) {
            for (Table table : plan.tables()) {
                long id = 0;
                for (Map<String, Object> row : contents.get(table.name())) {
                    query.put(table.name(), id++, row);
                }
            }
            query.endInput();
            return query.rows(Tables.RESULT);
        }
    }

    /** Returns all values in the order that the record asks for. A topic has no order, so this applies ORDER BY too. */
    private static List<String> sorted(List<List<Object>> rows, String heading, String sql) {
        Comparator<List<Object>> order = Comparator.comparing(row -> texts(row).collect(joining("\n")));
        Matcher positions = ORDER.matcher(sql);
        if (heading.contains("nosort") && positions.find()) {
            order = Stream.of(positions.group(1).split(","))
                    .map(position -> Comparator.comparing(
                            (List<Object> row) -> (Long) row.get(Integer.parseInt(position) - 1),
                            Comparator.nullsFirst(Long::compare)))
                    .reduce(Comparator::thenComparing)
                    .orElseThrow();
        }
        Stream<String> values = rows.stream().sorted(order).flatMap(SqlLogicTest::texts);
        return (heading.contains("valuesort") ? values.sorted() : values).toList();
    }

    private static Stream<String> texts(List<Object> row) {
        return row.stream().map(value -> value == null ? "NULL" : value.toString());
    }

    private static String hashed(List<String> values) throws NoSuchAlgorithmException {
        byte[] lines =
                values.stream().map(value -> value + "\n").collect(joining()).getBytes(UTF_8);
        return values.size() + " values hashing to "
                + HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(lines));
    }
}
