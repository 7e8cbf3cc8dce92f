package dev.millrace.cli.starter;

import dev.millrace.cli.progress.NoteText;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.server.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Writes the summary of {@code copy}, whose user has named no pipeline and no parts. */
public final class CopySummary {

    private CopySummary() {}

    public static List<String> lines(RunReport report, boolean mirrors) {
        List<String> lines = new ArrayList<>();
        lines.add(outcome(report, mirrors));
        report.parts().forEach(part -> part.warnings().forEach(warning -> lines.add("  warning: " + warning)));
        lines.add("  data in " + report.data());
        if (report.through()) { // A copy that follows has shown them as they came.
            lines.addAll(NoteText.paragraph("", report.parts().stream().flatMap(part -> part.problems().stream())));
        }
        lines.replaceAll(TerminalText::line);
        return lines;
    }

    private static String outcome(RunReport report, boolean mirrors) {
        long written =
                report.sinks().values().stream().mapToLong(Long::longValue).sum();
        long filtered = report.parts().stream().mapToLong(Account::filtered).sum();
        long empty = report.parts().stream()
                .filter(part -> part.kind() == Account.Kind.SINK)
                .mapToLong(Account::emptyTables)
                .sum();
        String rows = Plural.of(written, mirrors ? "change" : "row")
                + (empty == 0 ? "" : " and " + Plural.of(empty, "empty table"))
                + String.format(Locale.ROOT, " in %.1f s", report.seconds())
                + (filtered == 0 ? "" : ", " + Plural.of(filtered, "row") + " filtered");
        if (report.stopped() && !report.through()) {
            // The sink may write its last batch after the count.
            return "Stopped after about " + rows + ": the same command continues";
        }
        if (report.failed() || !report.through()) {
            return "Incomplete after " + rows;
        }
        if (written + filtered + empty > 0) {
            return "Copied " + rows;
        }
        if (mirrors) {
            return "No changes";
        }
        // A warning may name rows that the source has not read.
        boolean warns =
                report.parts().stream().anyMatch(part -> !part.warnings().isEmpty());
        return (warns ? "Nothing copied" : "No new rows") + ": --fresh reads all rows again";
    }
}
