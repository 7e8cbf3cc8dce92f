package dev.millrace.connect.whole;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses where a sink's next step ends, from the positions that mirrors and jobs announce. Task's thread only. */
final class StepGoals {
    private static final Logger LOG = LoggerFactory.getLogger(StepGoals.class);

    /**
     * The end of a step.
     *
     * @param ends the offsets up to which the step writes
     * @param completed the {@linkplain ReplacedTopics replaced topics} whose new rows all lie before {@code ends}
     */
    record Goal(Position position, Map<TopicPartition, Long> ends, Set<String> completed) {
        static final Goal NONE = new Goal(new Position(0, Map.of(), Map.of()), Map.of(), Set.of());

        boolean covers(Map<TopicPartition, Long> offsets) {
            return offsets.entrySet().stream()
                    .allMatch(each -> each.getValue() <= ends.getOrDefault(each.getKey(), -1L));
        }
    }

    private final SinkBuffers buffers;
    private final @Nullable Positions positions;
    private final ReplacedTopics replaced;
    private final SinkSteps.Host host;
    private final Set<String> syncedTopics = new HashSet<>();
    private Set<String> topics = Set.of();
    private Set<Problem> warnings = Set.of();
    private @Nullable Long version;
    private boolean isOutdated;
    private boolean hasLostEnds;

    /** The partitions of the last goal for which {@link SinkSteps.Host#hasAll} was true. A goal with the same partitions needs no new check. */
    private @Nullable Set<TopicPartition> checked;

    StepGoals(SinkBuffers buffers, @Nullable Positions positions, ReplacedTopics replaced, SinkSteps.Host host) {
        this.buffers = buffers;
        this.positions = positions;
        this.replaced = replaced;
        this.host = host;
    }

    Positions positions() {
        return Objects.requireNonNull(positions, "no topic is synced or stepped without them");
    }

    /** Returns the task's topics that are delivered in steps. */
    Set<String> topics() {
        return topics;
    }

    private boolean isStepped(String topic) {
        return replaced.names().contains(topic) || positions().kindOf(topic) != Positions.Kind.PLAIN;
    }

    /**
     * Reads all positions that were announced so far, if there was a rebalance, or if a polled or replaced topic is seen for the first time. Otherwise it does
     * nothing. Returns false if the positions can't be read; the caller must then poll the same records again.
     */
    boolean sync(Set<TopicPartition> polled) {
        List<String> unknown = Stream.concat(polled.stream().map(TopicPartition::topic), replaced.names().stream())
                .filter(topic -> !syncedTopics.contains(topic))
                .toList();
        try {
            if (positions != null && (!unknown.isEmpty() || isOutdated)) {
                positions.sync();
                syncedTopics.addAll(unknown);
                isOutdated = false;
            }
            return true;
        } catch (KafkaException e) {
            LOG.warn("The positions are not known yet: error={}", e.toString());
            return false;
        }
    }

    /**
     * Decides again which topics are delivered in steps, and warns of tables that stay behind the others because a job is not running. Returns whether there
     * may be a new goal.
     */
    boolean refresh() {
        if (syncedTopics.isEmpty() || (version != null && version == positions().version())) {
            return !replaced.names().isEmpty();
        }
        version = positions().version();
        buffers.setStepped(this::isStepped);
        topics = buffers.steppedTopics();
        syncedTopics.addAll(topics);
        Set<Problem> held = new HashSet<>();
        positions()
                .heldBack(topics)
                .forEach((job, tables) -> tables.forEach(table -> held.add(Code.HELD_BACK.of(
                        "Table {} stays behind the others, since job {} is not running; resume or mend that job.",
                        Term.table(table),
                        job))));
        if (!held.equals(warnings)) {
            warnings.forEach(Problem::withdraw);
            held.forEach(Problem::raise);
            warnings = held;
        }
        return true;
    }

    void awaitChange(long waitMs) {
        try {
            positions()
                    .awaitChange(Objects.requireNonNullElse(version, positions().version()), waitMs);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Makes the next {@link #refresh} read the positions, even if they have not changed. */
    void invalidate() {
        version = null;
    }

    void onRebalance() {
        isOutdated = !syncedTopics.isEmpty();
        checked = null;
    }

    /** Returns the newest goal; null while the task waits for further partitions. */
    @Nullable
    Goal newest(long nowMs) {
        Position position = positions().newest(topics);
        Goal goal =
                replaced.names().isEmpty() ? new Goal(position, position.ends(), Set.of()) : replacing(position, nowMs);
        // A source's first position may come before the consumer has found all its topics.
        if ((!goal.ends.keySet().equals(checked) || !goal.completed.isEmpty()) && !host.hasAll(this::isStepped)) {
            invalidate();
            return null;
        }
        checked = goal.ends.keySet();
        return hasLostEnds ? reachable(goal) : goal;
    }

    /**
     * Returns the goal while some topics are being replaced. The goal leaves a replaced topic out until two conditions hold: the topic is complete, and the
     * position includes all its new rows.
     */
    private Goal replacing(Position position, long nowMs) {
        ReplacedTopics.Complete complete = replaced.complete(nowMs);
        Map<TopicPartition, Long> needed = new HashMap<>(complete.ends());
        needed.keySet().removeIf(partition -> !topics.contains(partition.topic()));
        Map<TopicPartition, Long> ends = new HashMap<>(needed);
        ends.keySet().removeIf(partition -> positions().kindOf(partition.topic()) != Positions.Kind.PLAIN);
        ends.putAll(position.ends());
        Set<String> completed = new Goal(position, ends, Set.of()).covers(needed) ? complete.topics() : Set.of();
        ends.keySet().removeIf(each -> replaced.names().contains(each.topic()) && !completed.contains(each.topic()));
        if (completed.isEmpty() && replaced.areUnderWay()) {
            // Also leave out the topics that come from the same mirror as a replaced topic. For example, if a view of a
            // mirrored table is being replaced, readers would otherwise see the table's new rows beside the view's
            // outdated rows.
            Set<String> waiting = positions().sharingSource(topics, replaced.names());
            ends.keySet().removeIf(each -> waiting.contains(each.topic()));
        }
        return new Goal(position, ends, completed);
    }

    Goal reachable(Goal goal) {
        Map<TopicPartition, Long> ends = buffers.reachable(goal.ends);
        hasLostEnds = !ends.equals(goal.ends);
        return new Goal(goal.position, ends, goal.completed);
    }

    /**
     * Returns the end offsets for a step that begins before its position is announced. A partition is included if {@code reached} already has the last end that
     * the partition's mirror or job has announced for it. The partition's further records then belong to the next position of that mirror or job, so its end
     * offset is {@code Long.MAX_VALUE}. All other partitions are left out.
     *
     * <p>Replaced topics are left out in any case. The step that replaces their rows may lock out the target's readers, so it must not stay open while it waits
     * for a position.
     */
    Map<TopicPartition, Long> openEnds(Goal reached) {
        Map<TopicPartition, Long> announced = positions().announced(topics);
        return buffers.steppedPartitions().stream()
                .filter(partition -> !replaced.names().contains(partition.topic())
                        && Objects.equals(announced.get(partition), reached.ends.get(partition)))
                .collect(Collectors.toMap(partition -> partition, partition -> Long.MAX_VALUE));
    }
}
