package dev.millrace.cli.run;

import dev.millrace.connect.worker.answer.WorkerProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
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

    private final List<Subscriber> subscribers;
    private final Backlog backlog;
    private final BiPredicate<String, Map<TopicPartition, Long>> flushAt;
    private final Stages stages;
    private Backlog.@Nullable Listing listing;
    private long listedAtMs;
    private @Nullable Map<Subscriber, Backlog.Snapshot> lastJobs;
    private @Nullable Look lastLook;

    /**
     * The state at the end.
     *
     * @param topics all topics of the cluster
     * @param counted the sinks and jobs that have run in this process alone
     */
    record End(Set<String> topics, List<Subscriber> counted) {}

    private record Look(Map<Subscriber, Backlog.Snapshot> groups, List<WorkerProgress.Counts> counts) {}

    /** @param flushAt has a sink of this process flush at these ends, and returns whether it has */
    EndOfInput(
            List<Subscriber> subscribers,
            Backlog backlog,
            BiPredicate<String, Map<TopicPartition, Long>> flushAt,
            Stages stages) {
        this.subscribers = subscribers;
        this.backlog = backlog;
        this.flushAt = flushAt;
        this.stages = stages;
    }

    /**
     * Returns the end if all input is processed; empty also while the cluster does not answer. Before that, it begins each further stage.
     *
     * @param quiet whether the sources have had no records for so long that they count as ended
     */
    Optional<End> reached(Progress progress, boolean quiet, long nowMs) throws InterruptedException {
        try {
            if (stages.isComplete()) {
                return look(progress, nowMs).filter(end -> quiet && !stages.mayHaveWorkLeft(end.topics()));
            }
            Backlog.Listing topics = list();
            if (jobsStandStill(topics, new HashMap<>()) && quiet) {
                stages.advance(topics.names());
                notYet();
            }
            return Optional.empty();
        } catch (RetriableException e) {
            notYet();
            return Optional.empty();
        }
    }

    private Optional<End> look(Progress progress, long nowMs) throws InterruptedException {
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

    private Backlog.Listing list() throws InterruptedException {
        return backlog.list(topic -> subscribers.stream().anyMatch(part -> part.reads(topic)));
    }

    private boolean jobsStandStill(Backlog.Listing topics, Map<Subscriber, Backlog.Snapshot> groups)
            throws InterruptedException {
        Map<Subscriber, Backlog.Snapshot> before = lastJobs;
        lastJobs = null;
        for (Subscriber job : subscribers) {
            if (job.isJob() && !job.isBlocked(topics.names()) && !stages.jobWaits(job.name())) {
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

    private boolean sinksAreThrough(Backlog.Listing topics, Progress progress, Map<Subscriber, Backlog.Snapshot> groups)
            throws InterruptedException {
        boolean through = true;
        for (Subscriber sink : subscribers) {
            if (!sink.isJob()) {
                Backlog.Snapshot snapshot = backlog.of(sink, topics);
                boolean flushed =
                        !runsHereAlone(sink, snapshot, progress) || flushAt.test(sink.name(), snapshot.ends());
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
        listing = null;
        lastJobs = null;
        lastLook = null;
    }
}
