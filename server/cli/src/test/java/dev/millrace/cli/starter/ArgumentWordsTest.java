package dev.millrace.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connector.jdbc.end.JdbcSinkEnd;
import dev.millrace.connector.jdbc.end.JdbcSourceEnd;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ArgumentWordsTest {

    private static final Term LINE = Term.line("p.yaml", 4);
    private static final ShortFormWords SOURCE =
            new ShortFormWords("p-a", "sources.source", new JdbcSourceEnd().keys(), Map.of());
    private static final ShortFormWords SINK =
            new ShortFormWords("p-a", "sinks.target", new JdbcSinkEnd().keys(), Map.of());

    static Stream<Arguments> problems() {
        return Stream.of(
                Arguments.of(
                        Code.OTHER.of("{}: warning: {}: is late", LINE, Term.key("sources.source.cursor")),
                        "warning: --cursor: is late"),
                Arguments.of(
                        Code.OTHER.of("{}: {}: is 0", LINE, Term.key("sources.source.config.batch.size")),
                        "--from-config batch.size: is 0"),
                Arguments.of(
                        SINK.apply(Code.OTHER.of(
                                "{}: {connection.url}: can't connect", SINK.part("task target-0 failed"))),
                        "TO: can't connect"),
                Arguments.of(
                        SINK.apply(Code.OTHER.of("set {auto.create=true} and {db.timezone}")),
                        "set --to-config auto.create=true --to-config db.timezone=..."),
                Arguments.of(
                        SOURCE.apply(Code.OTHER.of("set {field.a b.type=decimal(2)}")),
                        "set --from-config 'field.a b.type'='decimal(2)'"),
                Arguments.of(
                        SOURCE.apply(Code.BAD_ROW.of(
                                "{}: 'row of source.x'", Term.of(Term.Kind.ROW, "record from {}", "source.orders"))),
                        "row of table orders: 'row of source.x'"),
                Arguments.of(SINK.apply(Code.OTHER.of("is gone; {start-again}")), "is gone; start again with --fresh"),
                Arguments.of(SINK.apply(Code.OTHER.of("{start-again}")), "start again with --fresh"),
                Arguments.of(
                        Code.OTHER.of("can't read sources.csv for this table: gone"),
                        "can't read sources.csv for this table: gone"));
    }

    @ParameterizedTest
    @MethodSource("problems")
    void names_arguments_and_options(Problem message, String worded) {
        var input = new GeneratedPipeline.Input(
                Location.of("jdbc:h2:mem:a", Path.of(""), LocalPlugins.ends(List.of())),
                new GeneratedPipeline.Choices(null, Map.of()),
                List.of(),
                List.of(),
                null,
                false,
                null,
                false,
                null);

        Problem problem =
                new ArgumentWords(Path.of("p.yaml"), new GeneratedPipeline(input, null), "FROM").apply(message);

        assertThat(problem).hasToString(worded);
        assertThat(problem.getRemedy().isEmpty()).isEqualTo(message.getRemedy().isEmpty());
    }
}
