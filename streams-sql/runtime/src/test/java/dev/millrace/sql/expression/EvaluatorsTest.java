package dev.millrace.sql.expression;

import static dev.millrace.sql.expression.Expressions.call;
import static dev.millrace.sql.expression.Expressions.cast;
import static dev.millrace.sql.expression.Expressions.column;
import static dev.millrace.sql.expression.Expressions.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.record.UnfitValueException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EvaluatorsTest {

    private static final Expression N = column("int");
    private static final Expression TEXT = column("text");
    private static final Expression DIVIDES = call(">", call("/", 1, N), 0);

    @Test
    void a_guard_protects_an_operand_in_either_order() {
        assertThat(value(call("and", call("<>", N, 0), DIVIDES), 0L)).isEqualTo(false);
        assertThat(value(call("and", DIVIDES, call("<>", N, 0)), 0L)).isEqualTo(false);
        assertThat(value(call("or", DIVIDES, call("=", N, 0)), 0L)).isEqualTo(true);
        assertBad(call("and", DIVIDES, call("=", N, 0)), 0L, "division by zero");
    }

    @Test
    void a_failing_constant_fails_only_the_rows_that_need_it() {
        Expression choice = call("case", call(">", N, 0), N, call("/", 1, 0));

        assertThat(value(choice, 5L)).isEqualTo(5L);
        assertThat(value(call("coalesce", N, call("/", 1, 0)), 5L)).isEqualTo(5L);
        assertBad(choice, 0L, "division by zero");
    }

    @Test
    void comparisons_of_columns_and_sound_constants_never_fail() {
        assertThat(List.of(call("<", N, call("/", 1.0, 3)), call("like", TEXT, "a%"), call("in", N, 1, 2)))
                .noneMatch(Evaluators::mayFail);
        assertThat(List.of(DIVIDES, cast(TEXT, "int"), call("like", "a", TEXT), call("/", 1, 0)))
                .allMatch(Evaluators::mayFail);
    }

    @Test
    void a_failure_does_not_show_the_value() {
        assertThatThrownBy(() -> value(cast(TEXT, "int"), "secret"))
                .hasMessage(
                        "a value that is cast to integer is no whole number: correct it, or guard the call with CASE")
                .hasNoCause();
    }

    @Test
    void a_failure_with_its_own_remedy_gets_no_second_one() {
        assertThatThrownBy(() -> value(DIVIDES, 0L)).hasMessageEndingWith("division by zero: divide by nullif(x, 0)");
    }

    @Test
    void a_huge_result_is_a_bad_row() {
        assertBad(call("repeat", "ab", N), 2_000_000_000L, "adds more than");
        assertBad(call("lpad", "ab", N), 2_000_000_000L, "adds more than");
        assertBad(call("replace", TEXT, "a", TEXT), "a".repeat(100_000), "adds more than");
        assertBad(call("regexp_replace", TEXT, "a", TEXT, "g"), "a".repeat(100_000), "adds more than");
        assertBad(call("power", 9.9, N), 900_000_000L, "out of range for numeric");
        assertBad(cast(TEXT, "numeric"), "1e999999999", "digits");
        assertBad(call("jsonb", TEXT), "[" + "1e99999,".repeat(10_000) + "1]", "adds more than");
    }

    @Test
    void no_text_makes_a_pattern_backtrack_or_overflow_the_stack() {
        String text = "a".repeat(50_000);

        assertThat(value(call("~", TEXT, "^(a|aa)*(a*)*b"), text)).isEqualTo(false);
        assertThat(value(call("like", TEXT, "%a%a%a%a%a%b"), text)).isEqualTo(false);
    }

    @Test
    void a_subquery_has_at_most_one_row() {
        Expression single = call("single_value", column("bigint"), "a");

        assertThat(value(single, 1L)).isEqualTo("a");
        assertBad(single, 2L, "more than one row");
    }

    @Test
    void hashtags_are_found_in_any_script() {
        assertThat(value(call("regexp_extract_all", TEXT, "#(\\w+)", 1), "#Köln, # and #東京_2!"))
                .isEqualTo(List.of("Köln", "東京_2"));
    }

    @Test
    void json_functions_take_text() {
        assertThat(value(call("->>", call("->", TEXT, "a"), -1), "{\"a\": [1, 2.50 ]}"))
                .isEqualTo("2.50");
        assertBad(call("->", TEXT, "a"), "{\"a\": 1", "is no JSON");
    }

    @Test
    void fields_and_entries_are_read_by_name() {
        SqlType map =
                new SqlType(ValueType.MAP, 0, 0, List.of(new Column("key", Types.TEXT), new Column("value", N.type())));
        Expression counts = call(
                "field",
                new Reference(0, new SqlType(ValueType.STRUCT, 0, 0, List.of(new Column("counts", map)))),
                "counts");
        Object struct = Map.of("counts", Map.of("a", 2L));

        assertThat(value(call("+", call("item", counts, "a"), call("cardinality", counts)), struct))
                .isEqualTo(3L);
        assertThat(value(call("item", counts, "b"), struct)).isNull();
    }

    @Test
    void the_nanoseconds_of_a_source_stay() {
        Expression time = new Reference(0, new SqlType(ValueType.TIMESTAMP, 0, 9, List.of()));
        Expression later = call("+", time, "1 second");

        assertThat(later.type()).isEqualTo(time.type());
        assertThat(value(later, Instant.ofEpochSecond(0, 1))).isEqualTo(Instant.ofEpochSecond(1, 1));
    }

    @Test
    void a_stored_call_is_never_resolved_to_other_types() {
        assertThatThrownBy(() -> Evaluators.of(new Call("sqrt", List.of(N), N.type())))
                .hasMessageStartingWith("sqrt does not take (integer)");
    }

    private static void assertBad(Expression expression, Object column, String reason) {
        Evaluator evaluator = Evaluators.of(expression);
        assertThatThrownBy(() -> evaluator.evaluate(new Object[] {column}))
                .isInstanceOf(UnfitValueException.class)
                .hasMessageContaining(reason);
    }
}
