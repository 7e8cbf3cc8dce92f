package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.broker.metrics.MetricSink.Family;
import dev.millrace.pipeline.verdict.Cause;
import dev.millrace.pipeline.verdict.PipelineVerdict;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import java.util.Objects;

/** Reports the verdicts on the target tables of all pipelines. */
public final class TableSeries {
    private static final String PREFIX = "millrace_table_";

    private TableSeries() {}

    public static void report(List<PipelineVerdict> pipelines, long nowMs, MetricSink sink) {
        Family trouble = sink.gauge(
                PREFIX + "trouble",
                "1 while it needs attention, else 0; with the verdict, and the part and code of its cause.",
                "pipeline",
                "connector",
                "table",
                "verdict",
                "cause",
                "code");
        for (PipelineVerdict pipeline : pipelines) {
            for (TableVerdict table : pipeline.tables()) {
                Cause cause = table.cause();
                Code code = cause == null ? null : cause.code();
                trouble.add(
                        table.trouble() ? 1 : 0,
                        Objects.toString(pipeline.name(), ""),
                        table.part(),
                        table.name(),
                        table.verdict().toString(),
                        cause == null ? "" : cause.part(),
                        Objects.toString(code, ""));
            }
        }
        Family age = sink.gauge(
                PREFIX + "age_seconds",
                "The age of the source's state that it shows.",
                "pipeline",
                "connector",
                "table");
        for (PipelineVerdict pipeline : pipelines) {
            for (TableVerdict table : pipeline.tables()) {
                Long asOf = table.asOf();
                if (asOf != null) {
                    age.add((nowMs - asOf) / 1000.0, Objects.toString(pipeline.name(), ""), table.part(), table.name());
                }
            }
        }
    }
}
