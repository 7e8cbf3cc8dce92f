package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunDisplayTest {

    @ParameterizedTest
    @CsvSource({"false, 0, true", "true, 0, false", "true, 20000, true"})
    void only_a_short_run_with_an_end_keeps_its_warnings_for_the_summary(boolean finite, long nowMs, boolean shown) {
        var counts = new WorkerProgress.Counts(0, 0, 0, 0, Map.of(), Map.of());
        var source = new WorkerProgress.Connector(
                "shop",
                ConnectorType.SOURCE,
                RunState.RUNNING,
                true,
                null,
                counts,
                List.of(Problem.of(Code.OTHER, "The slot is lost")),
                Set.of(),
                -1,
                null,
                0,
                0,
                false,
                0);
        var progress = new Progress(
                new Graph("p", List.of(), new Pipeline.Errors(false, List.of())),
                new WorkerProgress(List.of(source), List.of(), List.of(), List.of()));
        var out = new StringWriter();

        new RunDisplay(new Console(new PrintWriter(out), false), List.of(), 0, finite).show(progress, nowMs);

        assertThat(out.toString().contains("warning: shop: The slot is lost")).isEqualTo(shown);
    }
}
