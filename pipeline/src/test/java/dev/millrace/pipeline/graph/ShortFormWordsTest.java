package dev.millrace.pipeline.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connector.jdbc.end.JdbcSinkEnd;
import dev.millrace.connector.jdbc.end.JdbcSourceEnd;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortFormWordsTest {
    private static ShortFormWords words(String origin) {
        ConnectorEnd end = "sources.a".equals(origin) ? new JdbcSourceEnd() : new JdbcSinkEnd();
        return new ShortFormWords("p-a", origin, end.keys(), Map.of("t-0@7", "row at t.csv:9"));
    }

    private static String worded(String origin, Object... parts) {
        return words(origin).apply(Problem.of(Code.OTHER, parts)).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sinks.a   | set {tolerance} to go on | set errors: {tolerance: all} to go on
            sources.a | {start-again} | start again with --fresh (after apply: millrace reload p-a)
            sources.a | {pk.fields}: table t has no column a | sources.a.key: table t has no column a
            sources.a | restore {cursor.column.name} or start again | restore sources.a.cursor or start again
            sinks.a   | set {pk.fields}. | set sinks.a.config: {pk.fields: ...}.
            sinks.a   | set {auto.create=true}, or not | set sinks.a.config: {auto.create: true}, or not
            sources.a | set {input.path} | set sources.a.config: {input.path: ...}
            sinks.a   | set {of.any.plugin=1} | set sinks.a.config: {of.any.plugin: 1}
            sources.a | ({csv.decimal.char=,} and {csv.thousands.char=.}) | (sources.a.config: {csv.decimal.char: ',', csv.thousands.char: '.'})
            sources.a | ({field.Net price.type=decimal(2)}) | (sources.a.config: {'field.Net price.type': 'decimal(2)'})
                      | set {auto.create=true} | set auto.create=true
            """)
    void names_keys_and_commands(String origin, String template, String worded) {
        assertThat(worded(origin, Text.format(template))).isEqualTo(worded);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RENAME      | ''               | give sinks.a another name
            CORRECT_ROW | ''               | correct the table, or correct the row and load all again (--fresh, or after apply: millrace reload p)
            SET_OFFSETS | ''               | millrace offsets set p-a
            SIZE_LIMIT  | t                | topics: {t: {config: {max.message.bytes: ...}}} with --fresh
            TRANSFORM   | ExpressionFilter | sinks.a.where
            TRANSFORM   | Cast             | Connect's words
            """)
    void names_actions_and_transforms(Term.Kind kind, String name, String worded) {
        assertThat(worded("sinks.a", Term.of(kind, "Connect's words", name))).isEqualTo(worded);
    }

    @Test
    void names_a_known_row() {
        assertThat(worded("sinks.a", Term.row("t", 0, 7), ": too long")).isEqualTo("row at t.csv:9: too long");
    }

    @Test
    void keeps_the_names_of_data_and_the_position_of_an_unknown_row() {
        String data = ": table batch.size, my.pk.fields, 'pk.fields', in/key.fields, input.csv, the value pk.fields";

        assertThat(worded("sources.a", Term.row("t", 0, 70), data)).isEqualTo("topic t partition 0 offset 70" + data);
    }

    @Test
    void words_the_messages_of_a_status_and_keeps_its_stack_traces() {
        Problem problem = Code.MISSING_KEY.of("t: {}", Text.format("set {pk.fields}"));
        String trace = "AException: t: set pk.fields\n\tat pk.fields\n";
        var messages = words("sources.a").messages(Stream.of(problem));

        assertThat(messages.textOrNull(problem.toString())).isEqualTo("t: set sources.a.key");
        assertThat(messages.textOrNull(trace)).isEqualTo(trace);
    }

    @Test
    void names_a_setting_once_in_a_message_of_kafka() {
        var sink = new DeclaredConnector(
                "p-a",
                "a",
                Map.of(),
                TargetState.RUNNING,
                Path.of("p.yaml"),
                1,
                Map.of(),
                Map.of("batch.size", "sinks.a.config.batch.size"));

        assertThat(sink.describe(Diagnostic.error("p-a", "batch.size", "Invalid value x for configuration batch.size")))
                .hasToString("sinks.a.config.batch.size: Invalid value x");
    }

    @Test
    void names_a_missing_key_and_not_the_one_that_needs_it() {
        String cursor = "cursor.column.name";
        var source = new DeclaredConnector(
                "p-a",
                "a",
                Map.of(cursor, ""),
                TargetState.RUNNING,
                Path.of("p.yaml"),
                1,
                Map.of(),
                Map.of(cursor, "sources.a.follow"));
        var found = new Diagnostic(
                "p-a", cursor, Diagnostic.Severity.ERROR, Code.INVALID_SETTING.of("{cursor.column.name}: is missing"));

        assertThat(worded("sources.a", source.describe(found))).isEqualTo("sources.a.cursor: is missing");
    }
}
