package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.operate.OperationReport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the findings of all parts as a report. */
record Verdict(String name, List<Findings> parts) {

    private static final String UNDONE =
            "; its changes have no effect in the target: look there for a trigger, row-level security or another writer";

    boolean agree() {
        return parts.stream().allMatch(Findings::agree);
    }

    private long wrong() {
        return parts.stream().mapToLong(Findings::wrong).sum();
    }

    /** Returns the number of differences that a repair would work on now. */
    long mendable() {
        return of(ConnectorType.SINK)
                .filter(sink -> !sink.hasBacklog())
                .mapToLong(sink -> sink.sum(Findings.Table::wrong))
                .sum();
    }

    private long sum(ToLongFunction<Findings.Table> figure) {
        return of(ConnectorType.SINK).mapToLong(sink -> sink.sum(figure)).sum();
    }

    OperationReport report() {
        boolean offersRepair =
                mendable() > 0 && of(ConnectorType.SINK).anyMatch(sink -> !sink.isHistory && sink.wrong() > 0);
        return report(agree(), state() + remedies(offersRepair), rows(), null);
    }

    /** Without all targets, the user would agree to unknown changes. */
    OperationReport asPlan() {
        String work = "add " + Plural.of(sum(table -> table.missing), "row") + ", overwrite "
                + Plural.of(sum(table -> table.different), "row") + " and delete "
                + Plural.of(sum(table -> table.extra), "row");
        boolean isKnown = of(ConnectorType.SINK).noneMatch(Findings::hasFailed);
        return of(ConnectorType.SINK).allMatch(sink -> sink.wrong() == 0) || !isKnown
                ? report()
                : report(true, "a repair of " + name + " would " + work, rows(), work);
    }

    OperationReport afterRepairOf(Verdict before, Collection<String> refusals) {
        return agree()
                ? report(
                        true,
                        name + " is repaired, and has no difference; it had " + before.wrong(),
                        before.rows(),
                        null)
                : report(
                        false,
                        state() + " after the repair" + remedies(false)
                                + (mendable() > 0 && refusals.isEmpty() ? UNDONE : ""),
                        Stream.concat(rows().stream(), refusals.stream()).toList(),
                        null);
    }

    private String remedies(boolean offersRepair) {
        List<String> others = parts.stream()
                .filter(part -> part.type != ConnectorType.SINK && part.wrong() > 0 && !part.hasBacklog())
                .map(Findings::remedy)
                .toList();
        if (others.isEmpty()) {
            return offersRepair ? ": --repair mends them" : "";
        }
        return ": " + String.join(", ", others) + (offersRepair ? "; --repair mends only the targets" : "");
    }

    private Stream<Findings> of(ConnectorType type) {
        return parts.stream().filter(part -> part.type == type);
    }

    private List<Map<String, Object>> figures(ConnectorType type) {
        return of(type).map(Findings::figures).toList();
    }

    private String state() {
        if (wrong() > 0) {
            return name + " has " + Plural.of(wrong(), "difference");
        }
        return name + (agree() ? " has no difference" : " is not verified");
    }

    private List<String> rows() {
        return parts.stream().flatMap(part -> part.rows().stream()).toList();
    }

    private OperationReport report(boolean succeeded, String verdict, List<String> rows, @Nullable String destroys) {
        return new OperationReport(
                succeeded,
                Stream.concat(parts.stream().flatMap(part -> part.summary().stream()), Stream.of(verdict))
                        .toList(),
                rows,
                Map.of(
                        "differences",
                        wrong(),
                        "sinks",
                        figures(ConnectorType.SINK),
                        "jobs",
                        figures(ConnectorType.JOB),
                        "sources",
                        figures(ConnectorType.SOURCE)),
                destroys);
    }
}
