package dev.millrace.cli.survey;

import dev.millrace.console.cluster.Catalog;
import dev.millrace.console.cluster.groups.GroupSummary;
import dev.millrace.console.cluster.shared.SharedCluster;
import dev.millrace.console.cluster.topics.TopicSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads the frames of a live view from snapshots, as the console's pages do. A large cluster then has a frame at once, which
 * fills while the sweeps go on. One thread.
 */
public final class LiveFrames implements AutoCloseable {
    private final SharedCluster cluster;
    private final WorkerWatch worker;
    private final Predicate<TopicSummary> filter;
    private boolean complete;

    LiveFrames(SharedCluster cluster, WorkerWatch worker, Predicate<TopicSummary> filter) {
        this.cluster = cluster;
        this.worker = worker;
        this.filter = filter;
    }

    TopFrame next() {
        complete = true;
        return worker.frame(
                () -> rows(cluster.topics(), filter, TopicSummary.ORDERS.by("rate", true)),
                () -> rows(cluster.groups(), group -> true, GroupSummary.ORDERS.by("lag", true)));
    }

    /** Returns whether all topics and groups of the last frame were measured. */
    boolean isComplete() {
        return complete;
    }

    private <T> List<T> rows(Catalog<T> catalog, Predicate<T> chosen, Comparator<T> order) {
        Optional<Catalog.Page<T>> page = catalog.page(chosen, order, 0, Integer.MAX_VALUE, SharedCluster.deadline());
        complete &= page.isPresent() && page.get().measured() == page.get().listed();
        return page.map(Catalog.Page::items).orElse(List.of());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
