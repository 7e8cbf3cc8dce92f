package dev.millrace.sql.expression;

import static dev.millrace.sql.expression.Expressions.call;
import static dev.millrace.sql.expression.Expressions.cast;
import static dev.millrace.sql.expression.Expressions.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The planner's tests compare values and types with PostgreSQL. */
class FunctionsTest {

    private static final Expression PRICE = new Reference(0, SqlType.decimal(10, 2));

    @Test
    void a_numeric_has_a_fixed_scale_only_if_every_value_has_it() {
        assertThat(call("*", PRICE, 1.5).type()).isEqualTo(SqlType.decimal(12, 3));
        assertThat(call("+", PRICE, PRICE).type()).isEqualTo(SqlType.decimal(11, 2));
        assertThat(call("round", call("/", PRICE, 3), 1).type()).isEqualTo(SqlType.decimal(0, 1));
        assertThat(call("coalesce", PRICE, null).type()).isEqualTo(PRICE.type());
        assertThat(List.of(call("/", PRICE, 3), call("coalesce", PRICE, 0), call("coalesce", PRICE, "1.234")))
                .allMatch(result -> result.type().scale() == SqlType.ANY_SCALE);
    }

    @Test
    void an_interval_leaves_a_query_as_a_duration_unless_it_may_have_months() {
        Expression elapsed = call("-", column("timestamp"), "2024-01-01");

        assertThat(Intervals.asDuration(call("+", elapsed, "1 day")).type().kind())
                .isEqualTo(ValueType.DURATION);
        assertThat(Intervals.asDuration(call("+", elapsed, "1 month")).type().kind())
                .isEqualTo(ValueType.INTERVAL);
    }

    @Test
    void a_difference_of_times_with_nanoseconds_keeps_its_hours_and_its_digits() {
        Expression span = new Expression.Reference(0, new SqlType(ValueType.DURATION, 0, 9, List.of()));
        Expression twice = call("+", span, span);

        assertThat(Expressions.value(cast(twice, "text"), Duration.ofHours(20).plusNanos(1)))
                .isEqualTo("40:00:00.000000002");
        assertThat(Intervals.asDuration(twice).type()).isEqualTo(span.type());
    }

    @Test
    void a_refusal_names_the_thing_and_the_remedy() {
        assertRefused(() -> call("lenght", "a"), "the function lenght is unknown: did you mean length?");
        assertRefused(() -> call("lower", 1), "lower does not take (integer): give it (text)");
        assertRefused(() -> call("=", column("text"), 1), "the types text and integer don't match: cast one of them");
        assertRefused(() -> call("+", 1, "one"), "'one' is no whole number: write a value of type integer");
        assertRefused(() -> cast(column("date"), "int"), "date can't be cast to integer: convert it with a function");
        assertRefused(() -> call("clock_timestamp"), "clock_timestamp changes while the rows stay the same");
        assertRefused(() -> call("generate_series", 1, 2), "generate_series returns several rows: call it in FROM");
    }

    @Test
    void a_wrong_pattern_unit_or_format_is_refused_before_any_row() {
        assertRefused(() -> call("~", column("text"), "(a"), "an argument of ~ is no valid regular expression");
        assertRefused(() -> call("~", column("text"), "((a{99}){99}){99}"), "an argument of ~ is a pattern of more");
        assertRefused(() -> call("extract", "hour", column("date")), "an argument of extract is no supported unit");
        assertRefused(
                () -> call("to_char", column("date"), "DDth"),
                "an argument of to_char has the unsupported pattern DDTH");
    }

    @Test
    void an_expression_is_written_with_the_parentheses_that_it_needs() {
        Expression n = column("int");
        Expression test = call(
                "and",
                call("or", call("is null", n), call("in", n, 1, 2)),
                call("like", cast(call("-", n, call("-", call("*", n, 2), 1)), "text"), call("lower", "it's")));

        assertThat(ExpressionText.of(test, List.of(new Column("n", n.type()))))
                .isEqualTo("(n IS NULL OR n IN (1, 2)) AND (n - (n * 2 - 1))::text LIKE lower('it''s')");
    }

    @Test
    void the_manual_lists_every_name() throws IOException {
        String manual = Files.readString(Path.of("../../docs/sql/functions.md"))
                .toLowerCase(Locale.ROOT)
                .replace("\\|", "|");
        Set<String> syntax = Set.of(
                "field",
                "item",
                "single_value",
                "sort_key",
                "comparison_key",
                "key_and_value",
                "value_of_key",
                "cents of",
                "months of",
                "days of",
                "time of",
                "interval of",
                "error of",
                "variance_of",
                "stddev_of",
                "array",
                "cast",
                "similar");

        assertThat(Stream.concat(Functions.names().stream(), Family.names())
                        .filter(name -> !syntax.contains(name))
                        .map(name -> name.replaceFirst("^is (not )?", "is [not] "))
                        .filter(name -> !manual.contains("`" + name + "`")))
                .isEmpty();
    }

    private static void assertRefused(Runnable building, String start) {
        assertThatThrownBy(building::run).isInstanceOf(SqlException.class).hasMessageStartingWith(start);
    }
}
