package dev.millrace.pipeline.end;

import dev.millrace.connect.arrival.Backlog;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.streams.process.progress.OffsetMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a finite run has ended: no job or sink has a {@link Backlog}, all at the same moment. Called only while the sources have no
 * more records. The parts are checked one after the other, and the output of one is the input of the next. So two looks in a row must see the
 * same ends and counts, and no backlog; then nothing has moved in between. The sinks flush once the jobs stand still.
 */
final class EndOfInput {

    /** The list of a large cluster is expensive. The last look always has a new one. */
    private static final long LISTING_AGE_MS_MAX = 1_000;

    /** The cluster is not asked while sinks of this process work towards known ends. After this time, these may be outdated. */
    static final long FLUSH_WAIT_MS_MAX = 500;

    private final List<Subscriber> subscribers;
    private final ClusterAdmin cluster;
    private final Backlog.Probe probe;
    private final BiPredicate<Subscriber, Map<TopicPartition, Long>> flushAt;

    /** The sinks that had not flushed at the last look, with their ends. */
    private final Map<Subscriber, Map<TopicPartition, Long>> flushing = new HashMap<>();

    private long lookedAtMs;
    private @Nullable Set<String> listing;
    private long listedAtMs;
    private @Nullable Map<Subscriber, Group> lastJobs;
    private @Nullable Look lastLook;

    private record Group(int members, boolean isAssigned, Backlog backlog) {}

    private record Look(Map<Subscriber, Group> groups, List<WorkerProgress.Counts> counts) {}

    /** @param flushAt has a sink of this process flush at these ends, and returns whether it has */
    EndOfInput(
            List<Subscriber> subscribers,
            ClusterAdmin cluster,
            Backlog.Probe probe,
            BiPredicate<Subscriber, Map<TopicPartition, Long>> flushAt) {
        this.subscribers = subscribers;
        this.cluster = cluster;
        this.probe = probe;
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
        } catch (RetriableException | org.apache.kafka.common.errors.RetriableException e) {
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
            listing = cluster.topicsWithInternal();
            listedAtMs = nowMs;
        }
        Set<String> topics = listing;
        Map<Subscriber, Group> groups = new HashMap<>();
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
        return Optional.of(new End(topics, counted));
    }

    /** Includes the topics that the part's consumers have not found yet, and a job's repartition topics. */
    private Group groupOf(Subscriber part, Set<String> topics) {
        ClusterAdmin.Assignment assignment = cluster.assignment(part.group());
        List<String> read = topics.stream()
                .filter(topic -> part.reads(topic) || assignment.topics().contains(topic))
                .toList();
        Backlog backlog = cluster.backlog(part.group(), read, OffsetMetadata::holdsResults);
        return new Group(assignment.members(), !assignment.topics().isEmpty(), backlog);
    }

    private boolean jobsStandStill(Set<String> topics, Map<Subscriber, Group> groups) {
        Map<Subscriber, Group> before = lastJobs;
        lastJobs = null;
        for (Subscriber job : subscribers) {
            if (job.isJob() && !job.isBlocked(topics)) {
                Group group = groupOf(job, topics);
                if (!isThrough(job, group)) {
                    return false;
                }
                groups.put(job, group);
            }
        }
        lastJobs = Map.copyOf(groups);
        return groups.isEmpty() || groups.equals(before);
    }

    private boolean sinksAreThrough(Set<String> topics, Progress progress, Map<Subscriber, Group> groups) {
        boolean through = true;
        for (Subscriber sink : subscribers) {
            if (!sink.isJob()) {
                Group group = groupOf(sink, topics);
                boolean flushed = !runsHereAlone(sink, group, progress)
                        || flushAt.test(sink, group.backlog().ends());
                if (!flushed) {
                    flushing.put(sink, group.backlog().ends());
                }
                through = through && flushed && isThrough(sink, group);
                groups.put(sink, group);
            }
        }
        return through;
    }

    private boolean isThrough(Subscriber part, Group group) {
        return group.isAssigned()
                ? group.backlog().isEmpty(probe)
                : part.certain() && group.backlog().ends().isEmpty();
    }

    private static boolean runsHereAlone(Subscriber part, Group group, Progress progress) {
        long here = progress.members(part);
        return here > 0 && group.members() <= here;
    }

    void notYet() {
        flushing.clear();
        listing = null;
        lastJobs = null;
        lastLook = null;
    }
}
