package dev.millrace.pipeline.report;

import dev.millrace.connect.task.RecordPosition;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.preview.RefusedRows;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Map;

/** Words the failure that ends a run. In the short form, it names a refused row by its line or its key. */
public record FailureLine(Graph graph, ConnectWorker worker) {

    public Problem of(Progress.Failure failure) {
        ShortFormWords words = graph.words(failure.connector());
        List<Map<String, String>> sources =
                graph.of(Account.Kind.SOURCE).stream().map(Part::config).toList();
        Map<String, String> rows = RecordPosition.in(failure.error())
                .findFirst()
                .filter(position -> words.origin() != null)
                .map(position ->
                        new RefusedRows(worker, failure.connector()).withLine(position, topic(position), sources))
                .orElse(Map.of());
        Problem error = words.withRows(rows).apply(failure.error());
        return error.withText(words.part(failure.title() + " failed"), ": ", error);
    }

    private String topic(RecordPosition row) {
        return graph.ownWords()
                .apply(Problem.of(Code.OTHER, Term.topic(row.partition().topic())))
                .toString();
    }
}
