package dev.millrace.pipeline.operate.runner;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Notes;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last verification of a pipeline. It has no values of records.
 *
 * @param timeMs its end
 * @param name the pipeline, or the part that was verified
 * @param tables empty for all
 * @param compared the tables with the most differences; null from an earlier release
 * @param unlisted the number of further tables
 */
public record Verification(
        long timeMs,
        String name,
        List<String> tables,
        boolean succeeded,
        List<String> summary,
        @Nullable List<ComparedTable> compared,
        int unlisted) {

    /** Keeps the record far below the brokers' limit for its size. */
    private static final int LINES_MAX = 100;

    /** Returns the last verification of the pipeline that a name belongs to. */
    static Optional<Verification> last(ConnectWorker worker, String name) {
        Map<String, Verification> all = notes(worker).all();
        return all.isEmpty()
                ? Optional.empty()
                : DeployedPipeline.nameOf(worker, name).map(all::get);
    }

    /** Stores the result of a verification or repair, and removes it after a purge. */
    static void update(ConnectWorker worker, String pipeline, OperationRequest request, OperationReport report) {
        if (request.action() == Action.PURGE) {
            notes(worker).set(pipeline, null);
        } else if ((request.action() == Action.VERIFY || request.action() == Action.REPAIR)
                && DeployedPipeline.nameOf(worker, pipeline).isPresent()) {
            List<ComparedTable> compared = ComparedTable.in(report.figures());
            notes(worker)
                    .set(
                            pipeline,
                            new Verification(
                                    System.currentTimeMillis(),
                                    request.name(),
                                    request.tables(),
                                    report.succeeded(),
                                    shortened(report.summary()),
                                    compared.stream().limit(LINES_MAX).toList(),
                                    Math.max(0, compared.size() - LINES_MAX)));
        }
    }

    private static List<String> shortened(List<String> lines) {
        if (lines.size() <= LINES_MAX) {
            return lines;
        }
        List<String> kept = new ArrayList<>(lines);
        kept.subList(LINES_MAX / 2, lines.size() - LINES_MAX / 2).clear();
        kept.add(LINES_MAX / 2, "(" + Plural.of(lines.size() - LINES_MAX, "more line") + ")");
        return kept;
    }

    private static Notes<Verification> notes(ConnectWorker worker) {
        return new Notes<>(worker, "verification", Verification.class);
    }

    /** Returns the text for {@code describe}. */
    public List<String> lines() {
        String verdict =
                "last verification, of " + name + (tables.isEmpty() ? "" : " (" + String.join(", ", tables) + ")")
                        + " at " + Instant.ofEpochSecond(timeMs / 1000) + ": " + (succeeded ? "passed" : "failed");
        return Stream.concat(Stream.of(verdict), summary.stream().map(line -> "  " + line))
                .toList();
    }
}
