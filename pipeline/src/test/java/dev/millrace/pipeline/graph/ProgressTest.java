package dev.millrace.pipeline.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.pipeline.declaration.Pipeline;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProgressTest {

    @Test
    void counts_no_row_for_an_empty_table_and_shows_long_work() {
        var counts = new WorkerProgress.Counts(5, 0, 0, 0, Map.of(), Map.of());
        var sink = new WorkerProgress.Connector(
                "db",
                ConnectorType.SINK,
                RunState.RUNNING,
                true,
                null,
                counts,
                List.of(),
                Set.of(),
                -1,
                null,
                2,
                2,
                true,
                0);
        var progress = new Progress(
                new Graph("p", List.of(), new Pipeline.Errors(false, List.of())),
                new WorkerProgress(List.of(sink), List.of(), List.of(), List.of()));

        assertThat(progress.line(1)).isEqualTo("db 3 written (building tables and indexes) · 1.0 s");
    }
}
