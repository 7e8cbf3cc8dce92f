package dev.millrace.streams.runtime;

import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.process.schedule.TaskTurns;
import dev.millrace.streams.runtime.commit.ProducerSession;
import dev.millrace.streams.runtime.input.ConsumerLag;
import dev.millrace.streams.runtime.input.InputStatus;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a thread does between two polls, and how long a poll may wait. The tasks process records, close their idle windows and
 * commit, each for a bounded time. A commit that waits for calls to a service leaves the waiting to the poll. The stream thread only.
 */
final class TaskScheduler {

    /** The shortest time that tasks work between two polls, even when a commit is due. */
    static final long WORK_MS_MIN = 10;

    /** The longest time that tasks work between two polls; at most half of {@code max.poll.interval.ms}. */
    private static final long WORK_MS_MAX = 200;

    private final Engine engine;
    private final Clock clock;
    private final TaskSlots tasks;
    private final Committer committer;
    private final ConsumerLag lag;
    private final @Nullable StepDriver steps;
    private final TaskTurns turns;
    private final long workMsMax;

    private InputStatus appliedInput = InputStatus.NONE;
    private boolean workLeft;

    TaskScheduler(Engine engine, TaskSlots tasks, Committer committer, ConsumerLag lag, @Nullable StepDriver steps) {
        this.steps = steps;
        this.engine = engine;
        this.clock = engine.clock;
        this.tasks = tasks;
        this.committer = committer;
        this.lag = lag;
        this.turns = new TaskTurns(clock, tasks.exchange, tasks.memory);
        this.workMsMax = Math.min(WORK_MS_MAX, engine.clients.maxPollIntervalMs() / 2);
    }

    /** Returns how long the next poll may wait for records. */
    long pollWaitMs() {
        long dueMs = Math.min(tasks.callWaitMs(), committer.isFlushing() ? Long.MAX_VALUE : committer.untilDueMs());
        return workLeft ? 0 : Math.min(engine.settings.pollMs(), dueMs);
    }

    /** Returns whether the tasks need new records to go on. */
    boolean isIdle() {
        return !workLeft && !tasks.hasOpenCalls();
    }

    /**
     * Lets the tasks work, and commits if that is due.
     *
     * @param paused whether the tasks may only commit
     */
    void run(ProducerSession session, boolean paused) throws InterruptedException {
        boolean mayProcess = steps == null ? !paused : steps.beforeTurn(paused);
        tasks.followTicks();
        if (!committer.isFlushing()) {
            workLeft = mayProcess && process();
        }
        advanceSteps(session);
        maybeCommit(session);
        advanceSteps(session);
        session.sendHeld();
        if (mayProcess && !tasks.hasOpenCalls()) {
            workLeft |= tasks.commitRequested(); // Released results may need several commits.
        }
    }

    private void advanceSteps(ProducerSession session) {
        if (steps != null) {
            steps.advance(session, workMsMax);
        }
    }

    /** Forgets the unfinished work, after its tasks were dropped. */
    void reset() {
        workLeft = false;
        committer.reset();
    }

    /** Returns whether the time was up before the work was done. */
    private boolean process() {
        lag.refresh(engine.input);
        lag.limit(tasks.limits());
        long workMs = Math.max(WORK_MS_MIN, Math.min(workMsMax, committer.untilDueMs()));
        boolean recordsLeft = turns.process(tasks.runningTasks(), clock.nowMs() + workMs, lag);
        boolean windowsLeft = !closeWindows(clock.nowMs() + workMsMax);
        return recordsLeft || windowsLeft;
    }

    /** Passes a new status of the input to the tasks. Returns false if windows are left: they close in several steps, each with a commit. */
    @SuppressWarnings("ReferenceEquality") // An equal status is new to a task that was rebuilt or has had records.
    private boolean closeWindows(long deadlineMs) {
        InputStatus input = engine.input;
        if (input.caughtUpMs().isEmpty() || input == appliedInput) {
            return true;
        }
        for (StreamTask task : tasks.runningTasks()) {
            if (!task.closeWindows(
                    input.caughtUpMs(), task.graph().lastRecordMs(), () -> clock.roughlyNowMs() >= deadlineMs)) {
                committer.request();
                return false;
            }
        }
        appliedInput = input;
        return true;
    }

    private void maybeCommit(ProducerSession session) {
        boolean hadCalls = tasks.hasOpenCalls();
        committer.maybeCommit(session, workMsMax);
        if (tasks.hasOpenCalls()) {
            workLeft &= !committer.isFlushing(); // The commit waits for the calls, and the next poll does the waiting.
        } else {
            workLeft |= hadCalls || committer.isFlushing(); // Records may have waited for the calls.
        }
    }
}
