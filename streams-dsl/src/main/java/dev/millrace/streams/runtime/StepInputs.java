package dev.millrace.streams.runtime;

import dev.millrace.rows.position.Positions;
import dev.millrace.streams.lockstep.StepLeader;
import dev.millrace.streams.lockstep.StepMember;
import dev.millrace.streams.lockstep.StepRound;
import dev.millrace.streams.lockstep.StepTopics;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.runtime.input.HostedInput;
import dev.millrace.streams.runtime.input.InputLimits;
import dev.millrace.streams.runtime.input.PlainInputGate;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows which inputs of a hosted application have positions, and makes a thread's {@link StepMember}s. The stream thread only. */
final class StepInputs {
    private static final Logger LOG = LoggerFactory.getLogger(StepInputs.class);

    final StepTopics topics;

    private final Engine engine;
    private final HostedInput host;
    private final Positions positions;
    private final GroupOffsets offsets;
    private final NavigableSet<String> taskTopics;
    private final Set<String> topicsWithRecords = new HashSet<>();
    private Set<TopicPartition> partitions = Set.of();
    private Set<String> stepped = Set.of();
    private boolean hasPlainOrigin;
    private boolean awaitsClaim = true;
    private boolean hasWarned;
    private long version;

    /** Asks the brokers. Call it again after each assignment. */
    StepInputs(Engine engine, HostedInput host, Admin admin) throws InterruptedException {
        this.engine = engine;
        this.host = host;
        this.positions = host.positions();
        this.offsets = new GroupOffsets(engine.settings.applicationId(), admin);
        this.taskTopics = new TreeSet<>(TopicSetup.externalInputs(engine.topics, admin));
        taskTopics.addAll(engine.topics.repartitionTopics());
        var read = new HashSet<>(taskTopics);
        engine.globalOffsets.keySet().forEach(partition -> read.add(partition.topic()));
        this.topics = StepTopics.of(engine.topics, read);
        positions.sync();
    }

    /** A writer claims a topic before its first record, and the claim may still be on its way here. */
    void beforeRecordsOf(Set<TopicPartition> polled) {
        boolean mayBeClaimed = false;
        for (TopicPartition partition : polled) {
            String topic = partition.topic();
            mayBeClaimed |= topicsWithRecords.add(topic) && topics.inputs().contains(topic) && !stepped.contains(topic);
        }
        if (mayBeClaimed) {
            positions.sync();
        }
    }

    /** Returns whether the kind of an input has changed. */
    boolean refresh() {
        long present = positions.version();
        if (present == version && !awaitsClaim) {
            return false;
        }
        version = present;
        Set<String> steppedBefore = stepped;
        boolean awaitedBefore = awaitsClaim;
        // This comes first, so that the kinds include a claim that has just arrived.
        Optional<Set<String>> known = host.indirectTopics().get();
        awaitsClaim = known.isEmpty();
        Set<String> indirect = known.orElse(Set.of());
        boolean isInLoop = !Collections.disjoint(indirect, topics.outputs()); // Its jobs would wait for each other.
        stepped = topics.inputs().stream().filter(engine::hasPositions).collect(Collectors.toSet());
        if (!hasWarned && !stepped.isEmpty() && (isInLoop || !engine.settings.exactlyOnce())) {
            hasWarned = true;
            LOG.warn(
                    "Results may show a state that the mirrored source never had, {}.",
                    isInLoop
                            ? "since jobs read each other in a loop: make one job of them"
                            : "since a crash repeats records: set processing.guarantee to exactly_once_v2");
        }
        stepped = isInLoop ? Set.of() : stepped;
        hasPlainOrigin = hasPlainTopics() || !indirect.stream().allMatch(engine::hasPositions);
        return awaitsClaim != awaitedBefore || !stepped.equals(steppedBefore);
    }

    boolean awaitsClaim() {
        return awaitsClaim;
    }

    /** Returns whether the application takes no steps. */
    boolean isPlain() {
        return !awaitsClaim && stepped.isEmpty();
    }

    boolean hasPlainTopics() {
        return stepped.size() < topics.inputs().size();
    }

    Stepping atEndOfStep() {
        return hasPlainOrigin ? Stepping.PARTLY_AT_POSITION : Stepping.AT_POSITION;
    }

    /** Plain input waits for the first position too, since its records may look rows up. */
    InputLimits limitsOf(StepRound round) {
        Set<String> limited = round.phase() == StepRound.Phase.LOAD ? topics.inputs() : stepped;
        return new InputLimits(limited::contains, round.ends(), Map.of());
    }

    /** Plain tables pass no gate, since a step may wait for them to load. */
    PlainInputGate newGate(Consumer<?, ?> consumer, TaskSlots tasks) {
        var events = new HashSet<>(topics.inputs());
        events.removeAll(engine.inputPlan.tables().feeds().keySet());
        return new PlainInputGate(consumer, tasks.runningTasks(), stepped, events);
    }

    /** Returns whether this instance's global tables have the rows of a round. */
    boolean globalTablesHaveReached(StepRound round) {
        return engine.globalOffsets.entrySet().stream()
                .allMatch(read -> !stepped.contains(read.getKey().topic())
                        || read.getValue() >= round.ends().getOrDefault(read.getKey(), 0L));
    }

    boolean isLeader(TaskSlots tasks) {
        return !taskTopics.isEmpty() && tasks.isRunning(new TopicPartition(taskTopics.first(), 0));
    }

    /** Returns whether a topic has grown since this thread began to lead, so that no task of the term reads the new partition. */
    boolean hasNewPartition(StepRound round) {
        return !partitions.isEmpty()
                && round.ends().keySet().stream()
                        .anyMatch(each -> taskTopics.contains(each.topic()) && !partitions.contains(each));
    }

    StepMember newMember(TaskSlots tasks) throws InterruptedException {
        String id = UUID.randomUUID().toString();
        StepLeader leader = null;
        if (isLeader(tasks)) {
            partitions = offsets.partitions(taskTopics);
            leader = new StepLeader(
                    positions,
                    topics,
                    id,
                    names(partitions.stream().map(engine::taskOf)),
                    this::internalEnds,
                    host.isOutdated(),
                    System::currentTimeMillis,
                    engine::lastTickMs);
        }
        positions.sync();
        return new StepMember(positions, id, names(tasks.runningTasks().stream().map(StreamTask::id)), leader);
    }

    private static Set<String> names(Stream<TaskId> tasks) {
        return tasks.map(TaskId::toString).collect(Collectors.toSet());
    }

    private Map<TopicPartition, Long> internalEnds() {
        try {
            return offsets.ends(topics.internal());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }
}
