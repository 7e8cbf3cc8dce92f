package dev.millrace.cli.survey;

import dev.millrace.operations.cluster.Catalog;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.cluster.topics.TopicSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads the frames of a live view from snapshots, as the console's pages do. A large cluster then has a frame at once, which
 * fills while the sweeps go on. One thread.
 */
public final class LiveFrames implements AutoCloseable {
    private static final long OLD_MS = 10_000;

    private final SharedCluster cluster;
    private final WorkerWatch worker;
    private final Predicate<TopicSummary> filter;
    private final List<String> measuring = new ArrayList<>();
    private long ageMs;

    LiveFrames(SharedCluster cluster, WorkerWatch worker, Predicate<TopicSummary> filter) {
        this.cluster = cluster;
        this.worker = worker;
        this.filter = filter;
    }

    TopFrame next() {
        measuring.clear();
        ageMs = 0;
        var parts = worker.start();
        return new TopFrame(
                rows("topics", cluster.topics(), filter, TopicSummary.ORDERS.by("rate", true)),
                rows("groups", cluster.groups(), group -> true, GroupSummary.ORDERS.by("lag", true)),
                parts.get().orElse(null));
    }

    /** Returns whether all topics and groups of the last frame were measured. */
    boolean isComplete() {
        return measuring.isEmpty();
    }

    /** Returns a line for each way in which the last frame is incomplete. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!isComplete()) {
            notes.add("measuring: " + String.join(", ", measuring));
        } else if (ageMs >= OLD_MS) {
            notes.add("some figures are up to " + ageMs / 1_000 + " s old");
        }
        cluster.groupSource().gap().ifPresent(gap -> notes.add("warning: " + gap));
        return notes;
    }

    private <T> List<T> rows(String noun, Catalog<T> catalog, Predicate<T> chosen, Comparator<T> order) {
        Catalog.Page<T> page = catalog.page(chosen, order, 0, Integer.MAX_VALUE, SharedCluster.deadline())
                .orElse(null);
        if (page == null) {
            measuring.add(noun);
            return List.of();
        }
        if (page.measured() < page.listed()) {
            measuring.add(page.measured() + " of " + page.listed() + " " + noun);
        }
        ageMs = Math.max(ageMs, page.ageMs());
        return page.items();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
