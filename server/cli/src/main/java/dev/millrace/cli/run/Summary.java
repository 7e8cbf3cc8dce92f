package dev.millrace.cli.run;

import dev.millrace.cli.deploy.TableVerdicts;
import dev.millrace.cli.progress.NoteText;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.server.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Writes the summary of a run: the records and warnings of each part, the reasons of failed records, the pipeline's queries,
 * and the place of the data.
 */
final class Summary {

    private static final int REASONS_MAX = 5;

    private Summary() {}

    /**
     * Returns the report with its lines, and with an error for each query that fails.
     *
     * @param isOnCluster whether the brokers outlast the run
     */
    static RunReport addTo(
            RunReport report, Pipeline pipeline, boolean isOnCluster, Function<Pipeline.View, String> views) {
        List<String> lines = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        if (report.through()) {
            // A run without an end has shown them as they came.
            report.parts().forEach(part -> lines.addAll(NoteText.paragraph(part.name(), part.problems().stream())));
            for (Pipeline.View view :
                    pipeline.show().stream().filter(Pipeline.View::printed).toList()) {
                try {
                    ("\n" + view.title() + "\n" + views.apply(view)).lines().forEach(lines::add);
                } catch (PipelineException e) {
                    errors.add(String.valueOf(e.getMessage()));
                }
            }
            lines.add("");
        }
        lines.add(String.format(
                Locale.ROOT, "%s %s after %.1f s", report.pipeline(), state(pipeline, report), report.seconds()));
        lines.addAll(ofParts(report));
        new TableVerdicts(report.tables()).troubles().forEach(trouble -> lines.add("  " + trouble));
        lines.add("  data in " + report.data());
        if (isOnCluster) {
            lines.add("  topics on " + report.bootstrapServers());
        }
        lines.replaceAll(TerminalText::line);
        return report.with(lines, errors);
    }

    static List<String> ofParts(RunReport report) {
        List<String> lines = new ArrayList<>();
        for (Account part : report.parts()) {
            lines.add(line(part));
            part.warnings().forEach(warning -> lines.add("      warning: " + warning));
        }
        report.setAside().forEach((topic, count) -> lines.add(line(topic, count, "set aside")));
        report.reasons().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(REASONS_MAX)
                .forEach(reason ->
                        lines.add(String.format(Locale.ROOT, "      %,d× %s", reason.getValue(), reason.getKey())));
        return lines;
    }

    private static String state(Pipeline pipeline, RunReport report) {
        if (report.through()) {
            return "is through";
        }
        if (!report.stopped()) {
            return "is incomplete";
        }
        return pipeline.finite() ? "was stopped before its end" : "was stopped";
    }

    private static String line(Account part) {
        boolean sink = part.kind() == Account.Kind.SINK;
        return line(part.name(), part.progress(), part.verb())
                + String.format(
                        Locale.ROOT,
                        ", %,d %s, %,d filtered%s, %,d set aside",
                        sink ? part.read() : part.written(),
                        sink ? "read" : "written",
                        part.filtered(),
                        reasons(part),
                        part.setAside())
                + (part.emptyTables() == 0 ? "" : ", " + Plural.of(part.emptyTables(), "empty table"));
    }

    private static String reasons(Account part) {
        if (part.kind() != Account.Kind.JOB || part.filtered() == 0) {
            return "";
        }
        long invalid = part.filtered() - part.late() - part.unmatched();
        return " (" + new JobFigures.Dropped(part.late(), part.unmatched(), invalid).byReason() + ")";
    }

    private static String line(String name, long count, String what) {
        return "  " + name + ": " + Plural.of(count, "record") + " " + what;
    }
}
