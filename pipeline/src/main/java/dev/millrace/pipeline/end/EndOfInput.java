package dev.millrace.pipeline.end;

import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.graph.Subscriber;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether all jobs and sinks have processed all topics that they read, by the cluster's own list of topics. Called
 * only while the sources have no more records. The output of one part is the input of the next, and the parts are checked one
 * after the other. So two looks in a row must see the same ends and counts, and no remaining records; then nothing has moved
 * in between. The sinks flush once the jobs stand still.
 */
final class EndOfInput {

    /** The list of a large cluster is expensive. The last look always has a new one. */
    private static final long LISTING_AGE_MS_MAX = 1_000;

    /** The cluster is not asked while sinks of this process work towards known ends. After this time, these may be outdated. */
    static final long FLUSH_WAIT_MS_MAX = 500;

    private final List<Subscriber> subscribers;
    private final Backlog backlog;
    private final BiPredicate<Subscriber, Map<TopicPartition, Long>> flushAt;

    /** The sinks that had not flushed at the last look, with their ends. */
    private final Map<Subscriber, Map<TopicPartition, Long>> flushing = new HashMap<>();

    private long lookedAtMs;
    private Backlog.@Nullable Listing listing;
    private long listedAtMs;
    private @Nullable Map<Subscriber, Backlog.Snapshot> lastJobs;
    private @Nullable Look lastLook;

    private record Look(Map<Subscriber, Backlog.Snapshot> groups, List<WorkerProgress.Counts> counts) {}

    /** @param flushAt has a sink of this process flush at these ends, and returns whether it has */
    EndOfInput(
            List<Subscriber> subscribers, Backlog backlog, BiPredicate<Subscriber, Map<TopicPartition, Long>> flushAt) {
        this.subscribers = subscribers;
        this.backlog = backlog;
        this.flushAt = flushAt;
    }

    /** Returns the end if all input is processed; empty also while the cluster does not answer. */
    Optional<End> reached(Progress progress, long nowMs) {
        if (Math.abs(nowMs - lookedAtMs) < FLUSH_WAIT_MS_MAX
                && flushing.entrySet().stream().anyMatch(sink -> !flushAt.test(sink.getKey(), sink.getValue()))) {
            return Optional.empty();
        }
        flushing.clear();
        lookedAtMs = nowMs;
        try {
            return look(progress, nowMs);
        } catch (RetriableException e) {
            notYet();
            return Optional.empty();
        }
    }

    private Optional<End> look(Progress progress, long nowMs) {
        Look before = lastLook;
        lastLook = null;
        // A job whose topics are newer than the list would seem to stand still, and the sinks would flush too early.
        boolean hasJobs = subscribers.stream().anyMatch(Subscriber::isJob);
        if (listing == null || before != null || hasJobs || nowMs - listedAtMs >= LISTING_AGE_MS_MAX) {
            listing = list();
            listedAtMs = nowMs;
        }
        Backlog.Listing topics = listing;
        Map<Subscriber, Backlog.Snapshot> groups = new HashMap<>();
        if (!jobsStandStill(topics, groups) || !sinksAreThrough(topics, progress, groups)) {
            return Optional.empty();
        }
        lastLook = new Look(
                groups,
                progress.worker().connectors().stream()
                        .map(WorkerProgress.Connector::counts)
                        .toList());
        if (!lastLook.equals(before)) {
            return Optional.empty();
        }
        List<Subscriber> counted = subscribers.stream()
                .filter(part -> groups.containsKey(part) && runsHereAlone(part, groups.get(part), progress))
                .toList();
        return Optional.of(new End(topics.names(), counted));
    }

    private Backlog.Listing list() {
        return backlog.list(topic -> subscribers.stream().anyMatch(part -> part.reads(topic)));
    }

    private boolean jobsStandStill(Backlog.Listing topics, Map<Subscriber, Backlog.Snapshot> groups) {
        Map<Subscriber, Backlog.Snapshot> before = lastJobs;
        lastJobs = null;
        for (Subscriber job : subscribers) {
            if (job.isJob() && !job.isBlocked(topics.names())) {
                Backlog.Snapshot snapshot = backlog.of(job, topics);
                if (!isThrough(job, snapshot)) {
                    return false;
                }
                groups.put(job, snapshot);
            }
        }
        lastJobs = Map.copyOf(groups);
        return groups.isEmpty() || groups.equals(before);
    }

    private boolean sinksAreThrough(
            Backlog.Listing topics, Progress progress, Map<Subscriber, Backlog.Snapshot> groups) {
        boolean through = true;
        for (Subscriber sink : subscribers) {
            if (!sink.isJob()) {
                Backlog.Snapshot snapshot = backlog.of(sink, topics);
                boolean flushed = !runsHereAlone(sink, snapshot, progress) || flushAt.test(sink, snapshot.ends());
                if (!flushed) {
                    flushing.put(sink, snapshot.ends());
                }
                through = through && flushed && isThrough(sink, snapshot);
                groups.put(sink, snapshot);
            }
        }
        return through;
    }

    private boolean isThrough(Subscriber part, Backlog.Snapshot snapshot) {
        return snapshot.assigned()
                ? backlog.isEmpty(snapshot)
                : part.certain() && snapshot.ends().isEmpty();
    }

    private static boolean runsHereAlone(Subscriber part, Backlog.Snapshot snapshot, Progress progress) {
        long here = progress.members(part);
        return here > 0 && snapshot.members() <= here;
    }

    void notYet() {
        flushing.clear();
        listing = null;
        lastJobs = null;
        lastLook = null;
    }
}
