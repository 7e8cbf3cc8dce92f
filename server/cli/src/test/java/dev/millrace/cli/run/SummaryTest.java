package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Places;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.pipeline.show.ViewQuery;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SummaryTest {

    private static Pipeline pipeline(boolean finite, Pipeline.View... show) {
        return new Pipeline(
                "orders",
                Path.of("/p"),
                Map.of(),
                finite,
                Format.UNSET,
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                new Pipeline.Errors(true, List.of("bad")),
                List.of(show),
                new Places(Path.of("pipeline.yaml"), Map.of()),
                Pipeline.ShortForm.NONE,
                null,
                null,
                new Pipeline.Parallelism(1, List.of()),
                List.of());
    }

    private static RunReport summary(Pipeline pipeline, boolean through) {
        return Summary.addTo(
                new RunReport(
                        "orders",
                        through,
                        !through,
                        1.25,
                        List.of(
                                new Account(
                                        "files",
                                        Account.Kind.SOURCE,
                                        1_234,
                                        1_230,
                                        1,
                                        3,
                                        List.of(Problem.of(Code.OTHER, "check the zone")),
                                        0,
                                        0,
                                        0),
                                new Account("counts", Account.Kind.JOB, 5, 8, 3, 0, List.of(), 0, 1, 0),
                                new Account("total", Account.Kind.JOB, 1, 1, 0, 0, List.of(), 0, 0, 0),
                                new Account("table", Account.Kind.SINK, 8, 6, 2, 0, List.of(), 0, 0, 0)),
                        Map.of("bad", 3L),
                        Map.of("no time", 2L, "too short\n\u001b[2J", 1L),
                        List.of(),
                        "/data",
                        "b:9092",
                        List.of(),
                        List.of()),
                pipeline,
                true,
                shown -> new QueryView(new ViewQuery(shown, LocalPlugins.ends(List.of()), List.of())).render());
    }

    @Test
    void says_what_came_through_and_what_was_set_aside_with_the_commonest_reasons_first() {
        assertThat(summary(pipeline(true), true).lines())
                .containsSequence(
                        "orders is through after 1.3 s",
                        "  files: 1,234 records read, 1,230 written, 1 filtered, 3 set aside",
                        "      warning: check the zone",
                        "  counts: 5 records processed, 8 written, 3 filtered (1 unmatched, 2 invalid), 0 set aside",
                        "  total: 1 record processed, 1 written, 0 filtered, 0 set aside",
                        "  table: 6 records written, 8 read, 2 filtered, 0 set aside",
                        "  bad: 3 records set aside",
                        "      2× no time",
                        "      1× too short\\n\\u001b[2J",
                        "  data in /data",
                        "  topics on b:9092");
    }

    @Test
    void does_not_claim_an_end_that_was_not_reached() {
        assertThat(summary(pipeline(true), false).lines()).contains("orders was stopped before its end after 1.3 s");
        assertThat(summary(pipeline(false), false).lines()).contains("orders was stopped after 1.3 s");
    }

    @Test
    void a_query_that_fails_is_an_error_beside_the_summary() {
        RunReport report =
                summary(pipeline(true, new Pipeline.View("title", "jdbc:none:a", null, null, "select 1", null)), true);

        assertThat(report.lines()).contains("orders is through after 1.3 s");
        assertThat(report.errors()).containsExactly("show: no JDBC driver on the plugin path takes jdbc:none:a");
    }
}
