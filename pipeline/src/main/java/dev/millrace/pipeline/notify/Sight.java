package dev.millrace.pipeline.notify;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.pipeline.verdict.Verdict;
import dev.millrace.rows.contract.LogStatus.Phase;
import dev.millrace.rows.contract.problem.Code;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One look at a part. It has no text of an error, which may quote a record.
 *
 * @param backlog a large lag, or a mirror's long delay; 0 for a small one
 * @param impact null unless the part keeps tables from being right, or is out of memory
 */
record Sight(State state, long backlog, @Nullable Impact impact) {

    /** The limit of the shipped alert. */
    private static final long LAG_MAX = 10_000;

    private static final long DELAY_MS_MAX = 60_000;

    /** The brokers' disks count as a part, so that a warning about them hides no later failure of a sink. */
    static final String DISK = "the disk";

    enum State {
        WORKING,
        FAILED,
        /** Retrying or stalled. */
        BLOCKED,
        /** Without a worker, or stopped by an operation. Both usually pass. */
        ABSENT,
        /** Paused, stopped, or waiting for its turn. */
        RESTING
    }

    Sight(State state, long backlog) {
        this(state, backlog, null);
    }

    /** A part may work although its tables are wrong. Rows that are set aside don't come back by themselves, while a lost table may. */
    Sight with(Impact found) {
        if (found.code() == Code.STALE) {
            return new Sight(State.FAILED, backlog, found);
        }
        if (state != State.WORKING || found.code() == Code.SUSPENDED) {
            return new Sight(state, backlog, found);
        }
        return new Sight(found.verdict() == Verdict.INCOMPLETE ? State.FAILED : State.BLOCKED, backlog, found);
    }

    /** Looks at those of the connectors that exist, and at the disk. Reads only the worker's memory. */
    static Map<String, Sight> of(RunningWorker worker, Collection<String> connectors) {
        PlanImage image = worker.storage().plan().image();
        Map<String, Sight> sights = new TreeMap<>();
        for (String name : connectors) {
            ConnectorPlan plan = image.connector(name);
            if (plan != null) {
                StatusDetails details = worker.statuses().details(plan, ConnectorType.UNKNOWN);
                sights.put(
                        name,
                        new Sight(
                                image.suspended().containsKey(name) ? State.ABSENT : state(plan, details),
                                backlog(details, worker.statuses().mirror(name)),
                                ofHeap(details.trouble())));
            }
        }
        sights.put(
                DISK, worker.disks().problem().map(disk -> ofDisk(disk.code())).orElse(new Sight(State.WORKING, 0)));
        return sights;
    }

    private static @Nullable Impact ofHeap(@Nullable Trouble trouble) {
        return trouble != null && trouble.problem().code() == Code.OUT_OF_MEMORY ? Impact.OF_HEAP : null;
    }

    private static Sight ofDisk(Code code) {
        Verdict verdict = code == Code.FULL_DISK ? Verdict.STOPPED : Verdict.CURRENT;
        return new Sight(State.BLOCKED, 0, new Impact(verdict, code, List.of(), 0));
    }

    private static State state(ConnectorPlan plan, StatusDetails details) {
        if (plan.target() != TargetState.RUNNING) {
            return State.RESTING;
        }
        if (details.parts().anyMatch(part -> part.state() == RunState.FAILED)) {
            return State.FAILED;
        }
        if (details.trouble() != null) {
            return State.BLOCKED;
        }
        if (details.parts().anyMatch(part -> !part.activity().waitsFor().isEmpty())) {
            return State.RESTING;
        }
        return details.tasks().size() >= plan.tasks().size()
                        && details.parts()
                                .allMatch(part -> part.state() == RunState.RUNNING
                                        && !part.activity().isJobStarting())
                ? State.WORKING
                : State.ABSENT;
    }

    /** Takes the last known lags: a slow sink is often in a long call, and measures none then. */
    private static long backlog(StatusDetails details, @Nullable MirrorFigures mirror) {
        // A comparison is as old as its pause, which the user has chosen.
        if (mirror != null && mirror.delayMs() != null && !mirror.phases().containsValue(Phase.COMPARED.label())) {
            return mirror.delayMs() > DELAY_MS_MAX ? mirror.delayMs() : 0;
        }
        long lag = details.tasks().stream()
                .mapToLong(task ->
                        Objects.requireNonNullElse(task.activity().flow().lag(), 0L))
                .sum();
        return lag > LAG_MAX ? lag : 0;
    }
}
