package dev.millrace.operations.connectors;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.cluster.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the lags of sinks from their commits. Each costs several requests, so one call reads for a limited time, and the next
 * continues with the remaining sinks. Any thread.
 */
public final class CommittedLags {
    private final ConnectWorker worker;
    private final Supplier<List<String>> sinks;
    private final Duration timeMax;
    private final Deque<String> due = new ArrayDeque<>();
    private final Map<String, Long> lags = new HashMap<>();

    public CommittedLags(ConnectWorker worker, Supplier<List<String>> sinks, Duration timeMax) {
        this.worker = worker;
        this.sinks = sinks;
        this.timeMax = timeMax;
    }

    public synchronized Map<String, Long> read() {
        List<String> wanted = sinks.get();
        lags.keySet().retainAll(Set.copyOf(wanted));
        if (due.isEmpty()) {
            due.addAll(wanted);
        }
        Deadline deadline = Deadline.after(timeMax);
        while (!due.isEmpty() && !deadline.hasPassed()) {
            lags.compute(due.remove(), (name, before) -> lagOf(name));
        }
        return Map.copyOf(lags);
    }

    private @Nullable Long lagOf(String name) {
        try {
            return worker.views().statusDetails(name).lag();
        } catch (RequestRefusedException e) {
            if (e.status() != 404) {
                throw e;
            }
            return null; // Deleted meanwhile.
        }
    }
}
