package dev.millrace.cli.run;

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

    static List<String> lines(Pipeline pipeline, RunReport report, Function<Pipeline.View, String> views) {
        List<String> lines = new ArrayList<>();
        if (report.through()) {
            for (Pipeline.View view : pipeline.show()) {
                lines.add("");
                lines.add(view.title());
                views.apply(view).lines().forEach(lines::add);
            }
            lines.add("");
        }
        lines.add(String.format(Locale.ROOT, "%s %s after %.1f s", report.pipeline(), state(report), report.seconds()));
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
        lines.add("  data in " + report.data());
        lines.add("  topics on " + report.bootstrapServers());
        lines.replaceAll(TerminalText::line);
        return lines;
    }

    private static String state(RunReport report) {
        if (report.through()) {
            return "is through";
        }
        return report.stopped() ? "was stopped before its end" : "is incomplete";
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
                        part.late() + part.unmatched() == 0
                                ? ""
                                : String.format(
                                        Locale.ROOT, " (%,d late, %,d unmatched)", part.late(), part.unmatched()),
                        part.setAside());
    }

    private static String line(String name, long count, String what) {
        return "  " + name + ": " + Plural.of(count, "record") + " " + what;
    }
}
