package dev.millrace.streams.lockstep;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import dev.millrace.streams.lockstep.StepRound.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Decides the rounds of one term, and announces each finished step. The thread with the job's first task only.
 *
 * <pre>
 *                           ┌─ records in internal topics ─┐
 *                           ▼                              │
 *   ROLL_CALL ──▶ LOAD ──▶ READ ───────────────────────────┴──▶ FINISH ──▶ announce
 *                           ▲                                                 │
 *                           └───────── the next position, or the same ────────┘
 * </pre>
 */
public final class StepLeader {
    /** Others may write to a job's topics too. Its readers get those records after at most this time. */
    private static final long LOOKUP_INTERVAL_MS = 5_000;

    private final Positions positions;
    private final StepTopics topics;
    private final Set<String> tasks;
    private final Supplier<Map<TopicPartition, Long>> internalLookup;
    private final Predicate<Position> isOutdated;
    private final LongSupplier wallClockMs;
    private final LongUnaryOperator lastTickMs;
    private final Map<TopicPartition, Long> internalEnds = new HashMap<>();
    private Set<Map.Entry<TopicPartition, Long>> announcedEnds = Set.of();
    private StepRound round;
    private @Nullable Position position;
    private int hops;
    private boolean knowsEarlierRecords;
    private boolean isAnnounced;
    private long lookedUpAtMs;

    /**
     * Begins a term.
     *
     * @param term a name that was never used before
     * @param tasks those of all threads
     * @param internalLookup asks the brokers for the ends of the internal topics
     * @param isOutdated tells whether to skip a position at which a row fails
     * @param lastTickMs returns the {@link StepRound#tickMs} for a time
     */
    public StepLeader(
            Positions positions,
            StepTopics topics,
            String term,
            Set<String> tasks,
            Supplier<Map<TopicPartition, Long>> internalLookup,
            Predicate<Position> isOutdated,
            LongSupplier wallClockMs,
            LongUnaryOperator lastTickMs) {
        this.positions = positions;
        this.topics = topics;
        this.tasks = tasks;
        this.internalLookup = internalLookup;
        this.isOutdated = isOutdated;
        this.wallClockMs = wallClockMs;
        this.lastTickMs = lastTickMs;
        this.round = new StepRound(term, 0, Phase.ROLL_CALL, Map.of(), 0, -1);
    }

    StepRound round() {
        return round;
    }

    /** Returns whether the job's topics have no part of a further step. */
    boolean isBetweenSteps() {
        return round.phase() == Phase.FINISH && isAnnounced;
    }

    Set<String> tasks() {
        return tasks;
    }

    /**
     * Makes one decision. Before each call, the caller checks that no other leader has spoken: a lookup may have found that one's records.
     *
     * @param reports those for the present round
     * @return whether anything has changed
     */
    boolean advance(List<RoundReport> reports, long nowMs) {
        if (round.phase() == Phase.LOAD
                || (round.phase() == Phase.READ && !positions.holds(requireNonNull(position)))) {
            return goToNewest();
        }
        var reported = new HashSet<String>();
        reports.forEach(report -> reported.addAll(report.tasks()));
        if (!reported.containsAll(tasks)) {
            return false;
        }
        reports.forEach(report -> report.written().forEach(this::onWritten));
        boolean wantsStep = reports.stream().anyMatch(RoundReport::wantsStep);
        if (round.phase() == Phase.FINISH) {
            if (!isAnnounced) {
                announce(reports);
            }
            return afterStep(wantsStep, nowMs);
        }
        if (round.phase() == Phase.READ) {
            return afterReading(wantsStep, nowMs);
        }
        positions.claim(topics.outputs());
        positions.sync(); // All threads stand still, so none has passed the newest position.
        return goToNewest();
    }

    private void onWritten(TopicPartition partition, long end) {
        if (topics.internal().contains(partition.topic())) {
            internalEnds.merge(partition, end, Math::max);
        }
    }

    private boolean goToNewest() {
        Position newest = positions.nextStep(topics.inputs(), null);
        if (newest != null && positions.holds(newest)) {
            beginStep(newest);
            return true;
        }
        Map<TopicPartition, Long> loaded = topics.holdsResults() ? positions.loaded(topics.inputs()) : Map.of();
        if (round.phase() == Phase.LOAD && round.ends().equals(loaded)) {
            return false;
        }
        round = round.nextLoad(loaded, lastTickMs.applyAsLong(wallClockMs.getAsLong()));
        return true;
    }

    private void beginStep(Position next) {
        position = next;
        hops = 0;
        isAnnounced = false;
        long timeMs = wallClockMs.getAsLong();
        round = round.nextStep(endsToRead(), timeMs, lastTickMs.applyAsLong(timeMs));
    }

    private Map<TopicPartition, Long> endsToRead() {
        var ends = new HashMap<>(requireNonNull(position).ends());
        ends.putAll(internalEnds);
        return ends;
    }

    /** Each round takes the step's records through one more topic. Records that are left after the last topic come from plain events. */
    private boolean afterReading(boolean wantsStep, long nowMs) {
        if (!knowsEarlierRecords) {
            knowsEarlierRecords = true; // No report has the records of earlier terms.
            internalLookup.get().forEach(this::onWritten);
            lookUpOutput(nowMs);
        }
        Map<TopicPartition, Long> ends = endsToRead();
        if (hops < topics.depth() && !ends.equals(round.ends())) {
            hops++;
            round = round.next(Phase.READ, ends);
        } else if (wantsStep && isOutdated.test(requireNonNull(position))) {
            return positions.nextStep(topics.inputs(), position) != null && goToNewest();
        } else {
            round = round.next(Phase.FINISH, Map.of());
        }
        return true;
    }

    /** Passes each reported end on once. It would be wrong after its topic is created again. */
    private void announce(List<RoundReport> reports) {
        var reported = new HashSet<Map.Entry<TopicPartition, Long>>();
        reports.forEach(report -> reported.addAll(report.written().entrySet()));
        Map<TopicPartition, Long> written = reported.stream()
                .filter(end -> topics.outputs().contains(end.getKey().topic()) && !announcedEnds.contains(end))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
        positions.announce(requireNonNull(position), written);
        announcedEnds = reported;
        isAnnounced = true;
    }

    private boolean afterStep(boolean wantsStep, long nowMs) {
        Position reached = requireNonNull(position);
        if (nowMs - lookedUpAtMs >= LOOKUP_INTERVAL_MS) {
            lookUpOutput(nowMs);
            return true;
        }
        if (!positions.holds(reached)) {
            return goToNewest();
        }
        Position next = positions.nextStep(topics.inputs(), reached);
        if (next == null && !wantsStep) {
            return false;
        }
        beginStep(next == null ? reached : next);
        return true;
    }

    private void lookUpOutput(long nowMs) {
        positions.lookUpEnds();
        positions.sync();
        lookedUpAtMs = nowMs;
        isAnnounced = false;
    }
}
