package dev.millrace.cli.cluster;

import dev.millrace.cli.cluster.StartReport.State;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Follows starting nodes, and reports why they wait and when they are ready. */
final class StartWatch {

    private static final long POLL_MS = 100;
    private static final long SECONDS_MAX = 180;

    private final Consumer<String> progress;
    private final Set<String> reported = new HashSet<>();

    StartWatch(Consumer<String> progress) {
        this.progress = progress;
    }

    /** @throws UserError when a node ends or takes too long */
    void awaitReady(List<LocalNode> nodes) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        List<LocalNode> waiting = new ArrayList<>(nodes);
        while (!waiting.isEmpty()) {
            if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(SECONDS_MAX)) {
                throw new UserError("node " + waiting.get(0).id() + " is not ready after " + SECONDS_MAX
                        + " s and keeps trying: see " + waiting.get(0).log());
            }
            Thread.sleep(POLL_MS);
            for (LocalNode node : List.copyOf(waiting)) {
                if (isReady(node)) {
                    progress.accept("node " + node.id() + " is ready");
                    waiting.remove(node);
                }
            }
        }
    }

    private boolean isReady(LocalNode node) throws IOException {
        StartReport report = node.startReport();
        if (node.process().isEmpty()) {
            // The launcher and the JVM tell their own failures only in the log.
            List<String> failure = report.lines(State.FAILED);
            List<String> lines = failure.isEmpty() ? node.startOutput() : failure;
            String cause = lines.isEmpty() ? "no output" : lines.get(lines.size() - 1);
            throw new UserError("node " + node.id() + " has ended: " + cause + " (see " + node.log()
                    + "; other nodes run until 'millrace cluster stop')");
        }
        report.lines(State.WAITING).stream()
                .map(line -> "node " + node.id() + ": " + line)
                .filter(reported::add)
                .forEach(progress);
        return !report.lines(State.READY).isEmpty();
    }
}
