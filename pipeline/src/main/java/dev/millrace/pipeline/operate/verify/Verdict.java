package dev.millrace.pipeline.operate.verify;

import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.operate.OperationReport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the findings of all sinks as a report. */
record Verdict(String name, List<Findings> sinks) {

    boolean agree() {
        return sinks.stream().allMatch(Findings::agree);
    }

    private long wrong() {
        return sinks.stream().mapToLong(Findings::wrong).sum();
    }

    /** Returns the number of differences that a repair would work on now. */
    long mendable() {
        return sinks.stream()
                .filter(sink -> !sink.hasBacklog())
                .mapToLong(sink -> sink.sum(Findings.Table::wrong))
                .sum();
    }

    private long sum(ToLongFunction<Findings.Table> figure) {
        return sinks.stream().mapToLong(sink -> sink.sum(figure)).sum();
    }

    OperationReport report() {
        return report(agree(), state() + (mendable() > 0 ? ": --repair mends them" : ""), rows(), null);
    }

    /** Without all targets, the user would agree to unknown changes. */
    OperationReport asPlan() {
        String work = "add " + Plural.of(sum(table -> table.missing), "row") + ", overwrite "
                + Plural.of(sum(table -> table.different), "row") + " and delete "
                + Plural.of(sum(table -> table.extra), "row");
        boolean isKnown = sinks.stream().noneMatch(Findings::hasFailed);
        return wrong() == 0 || !isKnown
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
                        state() + " after the repair",
                        Stream.concat(rows().stream(), refusals.stream()).toList(),
                        null);
    }

    private String state() {
        if (wrong() > 0) {
            return name + " has " + Plural.of(wrong(), "difference");
        }
        return name + (agree() ? " has no difference" : " is not verified");
    }

    private List<String> rows() {
        return sinks.stream().flatMap(sink -> sink.rows().stream()).toList();
    }

    private OperationReport report(boolean succeeded, String verdict, List<String> rows, @Nullable String destroys) {
        return new OperationReport(
                succeeded,
                Stream.concat(sinks.stream().flatMap(sink -> sink.summary().stream()), Stream.of(verdict))
                        .toList(),
                rows,
                Map.of(
                        "differences",
                        wrong(),
                        "sinks",
                        sinks.stream().map(Findings::figures).toList()),
                destroys);
    }
}
