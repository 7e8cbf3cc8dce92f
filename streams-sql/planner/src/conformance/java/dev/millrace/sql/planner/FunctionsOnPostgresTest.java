package dev.millrace.sql.planner;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.expression.TextForms;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Node;
import dev.millrace.streams.record.UnfitValueException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Computes each expression of {@code expressions.txt} for all combinations of the edge values in {@code columns.txt}, also as PostgreSQL prints it. */
@Tag("long")
class FunctionsOnPostgresTest {

    private static final String FAILS = "a failure";

    private static final Map<String, String> TYPES = new LinkedHashMap<>();
    private static final Map<String, List<String>> VALUES = new LinkedHashMap<>();

    private static Postgres postgres;
    private static Tables tables;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        postgres = new Postgres(folder);
        for (String line : Postgres.cases("columns.txt").toList()) {
            List<String> parts = Stream.of(line.split(" ¦", -1))
                    .map(part -> part.replaceFirst("^ ", ""))
                    .toList();
            for (String name : parts.get(0).split(" ")) {
                TYPES.put(name, parts.get(1));
                VALUES.put(
                        name,
                        Stream.concat(parts.stream().skip(2), Stream.of((String) null))
                                .toList());
            }
        }
        tables = new Tables().with("edges", definitions(List.copyOf(TYPES.keySet())), false);
        postgres.peer.execute("CREATE TABLE edges (" + definitions(List.copyOf(TYPES.keySet())) + ")");
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    static Stream<String> expressions() throws IOException {
        return Postgres.cases("expressions.txt").flatMap(line -> Stream.of(line.split("; ")));
    }

    @ParameterizedTest
    @MethodSource("expressions")
    void an_expression_has_the_type_and_the_values_of_postgres(String written) throws SQLException {
        String sql = written.replaceFirst("^[≈!]+", "");
        String query = "SELECT " + sql + " AS computed FROM edges";
        Set<Node> plans = new HashSet<>();
        for (String spelling : Stream.concat(Stream.of(query), postgres.printed(query).stream())
                .toList()) {
            assertThatCode(() -> plans.add(new CalcitePlanner()
                            .plan(spelling, "result", tables)
                            .get(0)
                            .root()))
                    .as(spelling)
                    .doesNotThrowAnyException();
        }
        for (Node root : plans) {
            compare(root, sql, written);
        }
    }

    private static void compare(Node root, String sql, String written) throws SQLException {
        Expression expression = ((Node.Project) root).values().get(0);
        List<Column> columns = root.inputs().get(0).columns();
        Evaluator evaluator = Evaluators.of(expression);
        List<String> differences = new ArrayList<>();
        for (List<String> row : expected(sql, columns.stream().map(Column::name).toList())) {
            Object[] values = new Object[columns.size()];
            for (int at = 0; at < values.length; at++) {
                values[at] = Tables.value(row.get(at + 2), columns.get(at).type());
            }
            String own = computed(evaluator, values, expression);
            boolean excused =
                    FAILS.equals(own) ? written.matches("≈?!.*") : written.startsWith("≈") && isNear(own, row.get(0));
            if (!Objects.equals(own, row.get(0)) && !excused) {
                differences.add("%s: %.60s, not %.60s".formatted(row.subList(2, row.size()), own, row.get(0)));
            }
            if (row.get(1) != null) {
                assertThat(ExpressionText.of(expression.type()).replaceAll("\\(.*\\)", ""))
                        .as("the type of " + sql)
                        .isEqualTo(shortName(row.get(1)));
            }
        }
        assertThat(differences).as(sql).isEmpty();
    }

    private static String computed(Evaluator evaluator, Object[] row, Expression expression) {
        try {
            Object value = evaluator.evaluate(row);
            if (value instanceof BigDecimal number && expression.type().scale() >= 0) {
                assertThat(number).hasScaleOf(expression.type().scale());
            }
            return value == null ? null : TextForms.write(value, expression.type());
        } catch (UnfitValueException e) {
            return FAILS;
        }
    }

    /** Returns rows of the result, its type, and the arguments. */
    private static List<List<String>> expected(String sql, List<String> columns) throws SQLException {
        postgres.peer.execute("""
                DROP FUNCTION IF EXISTS attempt;
                CREATE FUNCTION attempt(%s) RETURNS text[] LANGUAGE plpgsql AS $body$ BEGIN
                  RETURN (SELECT ARRAY[CASE WHEN v IS NOT NULL THEN format('%%s', v) END, pg_typeof(v)::text] FROM (SELECT %s AS v OFFSET 0) x);
                EXCEPTION WHEN data_exception OR program_limit_exceeded OR feature_not_supported THEN RETURN ARRAY['%s', NULL];
                END $body$""".formatted(definitions(columns), sql, FAILS));
        String from = columns.stream()
                .map(name -> VALUES.get(name).stream()
                        .map(Peer::literal)
                        .collect(joining(", ", "unnest(ARRAY[", "]::text[]) " + name + ", ")))
                .collect(joining());
        return postgres.peer.rows("SELECT answer[1], answer[2]%s FROM %s attempt(%s) answer"
                .formatted(
                        columns.stream().map(name -> ", " + name).collect(joining()),
                        from,
                        columns.stream()
                                .map(name -> name + "::" + TYPES.get(name))
                                .collect(joining(", "))));
    }

    private static String definitions(List<String> columns) {
        return columns.stream().map(name -> name + " " + TYPES.get(name)).collect(joining(", "));
    }

    private static String shortName(String type) {
        return type.replace(" without time zone", "")
                .replace(" with time zone", "tz")
                .replace("character varying", "text")
                .replace("unknown", "text");
    }

    private static boolean isNear(String own, String expected) {
        if (own == null || expected == null || expected.equals(FAILS)) {
            return false;
        }
        double number = Double.parseDouble(expected);
        return Math.abs(Double.parseDouble(own) - number) <= 2 * Math.ulp(number);
    }
}
