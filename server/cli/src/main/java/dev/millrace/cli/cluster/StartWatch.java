package dev.millrace.cli.cluster;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Follows the logs of starting nodes, and reports why they wait and when they are ready. */
final class StartWatch {

    private static final String READY = "millrace ready";
    private static final String WAITING = "Waiting to ";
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
        boolean ended = node.process().isEmpty();
        List<String> lines = node.startOutput();
        if (ended) {
            String cause =
                    lines.isEmpty() ? "no output" : lines.get(lines.size() - 1).replaceFirst("^millrace: ", "");
            throw new UserError("node " + node.id() + " has ended: " + cause + " (see " + node.log()
                    + "; other nodes run until 'millrace cluster stop')");
        }
        lines.stream()
                .filter(line -> line.contains(WAITING))
                .map(line -> "node " + node.id() + ": " + line.substring(line.indexOf(WAITING)))
                .filter(reported::add)
                .forEach(progress);
        return lines.stream().anyMatch(line -> line.startsWith(READY));
    }
}
