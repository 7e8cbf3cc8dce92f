package dev.millrace.console.views;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.console.cluster.Deadline;
import dev.millrace.console.cluster.Snapshot;
import dev.millrace.console.cluster.shared.SharedCluster;
import dev.millrace.pipeline.declaration.Pipeline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.ThreadUtils;

/** Shares the result of each view among all requests. A query runs only while they arrive, and once at a time. Any thread. */
public final class Views implements AutoCloseable {

    private static final Duration AGE_MAX = Duration.ofSeconds(1);

    /** Each view has at most one thread, so a database that hangs holds up no other view. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(ThreadUtils.createThreadFactory("console-view-%d", true));

    private final Map<Pipeline.View, Snapshot<ViewResult>> results = new ConcurrentHashMap<>();
    private final Supplier<ConnectWorker> worker;

    public Views(Supplier<ConnectWorker> worker) {
        this.worker = worker;
    }

    /** Returns the newest result at the deadline; empty while the first query is under way. */
    public Optional<Snapshot.Taken<ViewResult>> result(Pipeline.View view, Deadline deadline) {
        return results.computeIfAbsent(view, this::snapshot).get(deadline);
    }

    private Snapshot<ViewResult> snapshot(Pipeline.View view) {
        return new Snapshot<>(() -> new ViewReader(worker.get()).read(view), AGE_MAX, threads, SharedCluster::nowMs);
    }

    /** Forgets the results of all other views. */
    public void retain(Set<Pipeline.View> views) {
        results.keySet().retainAll(views);
    }

    /** Interrupts no query, since that would close the files of an embedded database. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
