package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.lockstep.StepMember;
import dev.millrace.streams.lockstep.StepRound;
import dev.millrace.streams.lockstep.StepRound.Phase;
import dev.millrace.streams.lockstep.StepTopics;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.runtime.commit.ProducerSession;
import dev.millrace.streams.runtime.input.HostedInput;
import dev.millrace.streams.runtime.input.InputLimits;
import dev.millrace.streams.runtime.input.PlainInputGate;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Has the tasks of one thread do the {@linkplain StepRound rounds} of their job: limits their input, and flushes, commits and reports when they
 * have read it. It leaves an application without stepped input alone. The stream thread only.
 */
final class StepDriver {
    /** The first wait for a note after records have come. Later ones grow with the time without records. */
    private static final long WAIT_MS_MIN = 5;

    private enum State {
        PLAIN,
        /** The thread has no round, or its global tables are behind. */
        WAITING,
        /** The tasks get one turn in each round, so that plain input and timers are never starved. */
        BEGINNING,
        WORKING,
        COMMITTING,
        /** The round is reported, or needs no report. */
        DONE
    }

    private final Engine engine;
    private final HostedInput host;
    private final Consumer<?, ?> consumer;
    private final Admin admin;
    private final TaskSlots tasks;
    private final Committer committer;
    private State state = State.WAITING;
    private @Nullable StepInputs inputs;
    private @Nullable StepMember member;
    private @Nullable PlainInputGate gate;
    private @Nullable StepRound round;
    private long generation;
    private long commitsSeen;
    private long recordsAtMs;
    private boolean hadRecords;
    private boolean hasClearedClaim;
    private boolean wasPlain;

    /** The producer's offsets at the roll call, and the later ones of the last report. */
    private Map<TopicPartition, Long> writtenBefore = Map.of();

    private Map<TopicPartition, Long> reported = Map.of();

    /** The records that this instance had sent to internal topics when this thread last had no uncommitted ones. */
    private long internalRecords;

    StepDriver(
            Engine engine,
            HostedInput host,
            Consumer<?, ?> consumer,
            Admin admin,
            TaskSlots tasks,
            Committer committer) {
        this.engine = engine;
        this.host = host;
        this.consumer = consumer;
        this.admin = admin;
        this.tasks = tasks;
        this.committer = committer;
        this.recordsAtMs = engine.clock.nowMs();
        tasks.limit(InputLimits.CLOSED, Stepping.UNDER_WAY);
    }

    /** Call it after each assignment, which may have changed the topics or the tasks of other threads. */
    void reset() {
        inputs = null;
        leaveTerm();
    }

    /** Call it when the thread is paused or closed. */
    void halt() {
        if (member != null) {
            member.onHalt();
        }
        generation = tasks.generation();
        reset();
    }

    private void leaveTerm() {
        member = null;
        gate = null;
        hasClearedClaim = false;
        enter(null);
    }

    /** Call it before the tasks get the records. */
    void onPolled(Set<TopicPartition> partitions) {
        hadRecords = !partitions.isEmpty();
        if (hadRecords) {
            recordsAtMs = engine.clock.nowMs();
        }
        if (generation != tasks.generation()) {
            reset(); // The poll has taken tasks away.
        }
        StepInputs known = inputs;
        if (known != null) {
            known.beforeRecordsOf(partitions);
            if (known.refresh()) {
                leaveTerm();
            }
        }
    }

    /** Learns the present round. Returns whether the tasks may process records. */
    boolean beforeTurn(boolean paused) throws InterruptedException {
        if (paused) {
            halt();
        } else if (generation != tasks.generation()) {
            generation = tasks.generation();
            reset();
        }
        if (paused || tasks.running().isEmpty()) {
            return false;
        }
        if (inputs == null) {
            inputs = new StepInputs(engine, host, admin);
            inputs.refresh();
        }
        wasPlain = inputs.isPlain();
        if (wasPlain) {
            stayPlain(inputs);
            return true;
        }
        if (member == null && tasks.allRunning() && !inputs.awaitsClaim()) {
            member = inputs.newMember(tasks);
            gate = inputs.newGate(consumer, tasks);
        }
        follow();
        if (state == State.BEGINNING) {
            state = isIn(Phase.LOAD) ? State.DONE : State.WORKING;
        }
        boolean hasPosition = isBetweenSteps() || (state != State.WAITING && isIn(Phase.READ));
        if (hasPosition && inputs().hasPlainTopics()) {
            tasks.limit(requireNonNull(gate).addTo(tasks.limits()), Stepping.UNDER_WAY);
        }
        return hasPosition || (state != State.WAITING && isIn(Phase.LOAD));
    }

    private void stayPlain(StepInputs known) {
        if (!hasClearedClaim && known.isLeader(tasks)) {
            host.positions().claim(Set.of());
            hasClearedClaim = true;
        }
        if (state != State.PLAIN) {
            state = State.PLAIN;
            tasks.limit(InputLimits.NONE, Stepping.NONE);
            engine.inputLimits = InputLimits.NONE;
            committer.setPace(Committer.Pace.USUAL);
        }
    }

    private void follow() {
        if (member == null) {
            return;
        }
        StepRound next = member.update(engine.clock.nowMs());
        // A round may depend on a claim that has come since the last poll.
        if (member.isDeposed() || inputs().refresh()) {
            leaveTerm();
        } else if (next != null && inputs().hasNewPartition(next)) {
            reset();
        } else if (!Objects.equals(next, round) || state == State.WAITING) {
            enter(next);
        }
    }

    private void enter(@Nullable StepRound next) {
        round = next;
        committer.setPace(Committer.Pace.WITHIN_STEP);
        if (next != null && next.phase() == Phase.READ) {
            engine.inputLimits = inputs().limitsOf(next);
        }
        if (next == null || !inputs().globalTablesHaveReached(next)) {
            state = State.WAITING;
            tasks.limit(InputLimits.CLOSED, wasPlain ? Stepping.NONE : Stepping.UNDER_WAY);
        } else if (next.phase() == Phase.FINISH) {
            state = State.WORKING;
            tasks.limit(tasks.limits(), inputs().atEndOfStep());
        } else {
            state = State.BEGINNING;
            tasks.runningTasks().forEach(task -> {
                task.graph().setStepTime(next.timeMs());
                task.graph().setTick(next.tickMs());
            });
            InputLimits limits = next.phase() == Phase.ROLL_CALL ? InputLimits.CLOSED : inputs().limitsOf(next);
            tasks.limit(isIn(Phase.READ) ? requireNonNull(gate).addTo(limits) : limits, Stepping.UNDER_WAY);
        }
    }

    /**
     * Does and reports as much as is possible without further records. Call it before and after a commit that may be due.
     *
     * @param timeMs the longest time for a flush
     */
    void advance(ProducerSession session, long timeMs) {
        if (member == null) {
            return;
        }
        if (!session.hasUncommitted()) {
            internalRecords = countInternalRecords();
        }
        if (isBetweenSteps() && needsStep(session)) {
            requireNonNull(member).onDone(reported, true, engine.clock.nowMs());
            follow();
        }
        while ((state == State.WORKING && work(session, timeMs)) || (state == State.COMMITTING && isCommitted())) {
            state = State.DONE;
            reported = written(session);
            requireNonNull(member).onDone(reported, isIn(Phase.READ) && awaitsCorrection(), engine.clock.nowMs());
            if (isBetweenSteps()) {
                tasks.limit(tasks.limits(), Stepping.UNDER_WAY); // Another thread may begin the next step first.
                committer.setPace(Committer.Pace.BETWEEN_STEPS);
            }
            follow();
        }
        // An open transaction hides the later records of other threads, which the round may wait for.
        if (state == State.WORKING && !hadRecords && !hasAllTasks() && hasOpenInternalRecords(session)) {
            committer.request();
        }
    }

    /** Returns whether the round is done without a commit. */
    private boolean work(ProducerSession session, long timeMs) {
        if (isIn(Phase.ROLL_CALL)) {
            writtenBefore = session.delivered.all();
            return true;
        }
        if (isIn(Phase.READ)) {
            if (!tasks.haveReached(requireNonNull(round).ends()) || (hasWorkLeft() && !session.hasUncommitted())) {
                return false;
            }
            tasks.runningTasks().forEach(task -> task.graph().onPositionRead());
            if (committer.flushEarly(timeMs) && !hasOpenInternalRecords(session) && !hasWorkLeft()) {
                return true;
            }
        }
        state = State.COMMITTING;
        commitsSeen = committer.commits();
        committer.request();
        return false;
    }

    private boolean isCommitted() {
        if (commitsSeen == committer.commits()) {
            return false;
        }
        commitsSeen = committer.commits();
        state = State.WORKING;
        return !hasWorkLeft();
    }

    private boolean awaitsCorrection() {
        return engine.settings.failurePolicy().processing() == FailureResponse.FAIL
                && inputs().atEndOfStep() == Stepping.AT_POSITION
                && tasks.any(TaskGraph::awaitsCorrection);
    }

    private boolean hasWorkLeft() {
        return tasks.any(isIn(Phase.FINISH) ? TaskGraph::awaitsPosition : TaskGraph::hasDeferredWork);
    }

    /** Results between two steps are announced by a step to the same position. A thread with all tasks takes it in place of a commit. */
    private boolean needsStep(ProducerSession session) {
        boolean hasCommitted = commitsSeen != committer.commits();
        commitsSeen = committer.commits();
        return (hasAllTasks() && inputs().hasPlainTopics() && committer.untilDueMs() == 0)
                || tasks.any(TaskGraph::awaitsStepTime)
                || (round != null
                        && engine.lastTickMs(round.timeMs()) > round.tickMs()) // Another instance has started.
                || (hasCommitted
                        && (tasks.any(TaskGraph::awaitsPosition)
                                || !written(session).equals(reported)));
    }

    private Map<TopicPartition, Long> written(ProducerSession session) {
        StepTopics topics = inputs().topics;
        Map<TopicPartition, Long> written = session.delivered.all();
        written.keySet()
                .removeIf(each -> !topics.outputs().contains(each.topic())
                        && !topics.internal().contains(each.topic()));
        writtenBefore.forEach(written::remove); // Their topics may have been created again.
        return written;
    }

    private boolean hasOpenInternalRecords(ProducerSession session) {
        return session.hasUncommitted() && internalRecords != countInternalRecords();
    }

    private long countInternalRecords() {
        return inputs().topics.internal().stream()
                .mapToLong(topic -> engine.counters().written.of(topic).sum())
                .sum();
    }

    /**
     * Waits for the next round instead of records, if that is more urgent: a note can't end a poll.
     *
     * @return the time that is left for the poll
     */
    long awaitRound(long waitMs) throws InterruptedException {
        if (state == State.BEGINNING || (state == State.WORKING && isIn(Phase.FINISH))) {
            return 0;
        }
        if (state == State.COMMITTING) {
            return committer.isFlushing() ? waitMs : Math.min(waitMs, 1); // A rebalance may put the commit off.
        }
        if (state == State.WAITING || (state == State.WORKING && !hasAllTasks())) {
            boolean awaitsGlobalTables = state == State.WAITING && round != null;
            return member == null
                    ? waitMs
                    : Math.min(waitMs, (awaitsGlobalTables ? 0 : sinceRecordsMs()) + WAIT_MS_MIN);
        }
        if (state != State.DONE
                || (isBetweenSteps() && hasAllTasks() && inputs().hasPlainTopics() && !tasks.holdRecords())) {
            return waitMs;
        }
        long untilMs = engine.clock.nowMs() + (hadRecords ? 0 : Math.min(waitMs, sinceRecordsMs() + WAIT_MS_MIN));
        while (state == State.DONE && engine.clock.nowMs() < untilMs) {
            long version = host.positions().version();
            follow();
            if (state == State.DONE) {
                host.positions().awaitChange(version, Math.max(1, untilMs - engine.clock.nowMs()));
            }
        }
        return 0;
    }

    private long sinceRecordsMs() {
        return engine.clock.nowMs() - recordsAtMs;
    }

    private boolean isBetweenSteps() {
        return state == State.DONE && isIn(Phase.FINISH);
    }

    private boolean isIn(Phase phase) {
        return round != null && round.phase() == phase;
    }

    private boolean hasAllTasks() {
        return member != null && member.hasAllTasks();
    }

    private StepInputs inputs() {
        return requireNonNull(inputs);
    }
}
