package dev.millrace.pipeline.simulation;

import dev.millrace.pipeline.simulation.events.Moment;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import dev.millrace.pipeline.simulation.thread.SimulatedProcess;
import dev.millrace.pipeline.simulation.thread.SimulatedThread;
import dev.millrace.simulation.Timeline;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Breaks the processes, the log and the databases, at once or at a {@link Moment}. Each fault ends by itself. */
final class Faults {

    enum Kind {
        KILL,
        KILL_AND_LOSE_DISK,
        FREEZE_WORKER,
        FREEZE_THREAD,
        CUT_LOG,
        DELAY_MARKERS,
        STOP_SOURCE,
        STOP_SOURCE_AND_LOSE_ITS_LOG,
        SLOW_SOURCE,
        STOP_TARGET,
        LOCK_TARGET,
        COMPACT_LOG
    }

    /** A delay of this length must be noticed. */
    static final long UNTIL_STALE_MS = Layout.STALE_MS + 12_000;

    private static final int FAULTS_MAX = 4;
    private static final int STORM_FAULTS = 8;
    private static final long GAP_MS_MAX = 8_000;
    private static final long STORM_GAP_MS_MAX = 4_000;
    private static final long SLOW_COMMIT_MS_MAX = 600;
    private static final long VERY_SLOW_COMMIT_MS_MAX = 6_000;
    private static final long RECOVERY_MS = 1_000;
    private static final long FIRST_LOAD_MS = 4_000;
    private static final long SHORT_MS = 8_000;

    /** Longer than a worker's session, a task's time to stop, and an idle transaction's limit. */
    private static final long LONG_MS = 20_000;

    /** Longer than the log lets a transaction stay open. */
    private static final long VERY_LONG_MS = 70_000;

    private static final List<Kind> KINDS = List.of(
            Kind.KILL,
            Kind.KILL,
            Kind.KILL,
            Kind.KILL_AND_LOSE_DISK,
            Kind.FREEZE_WORKER,
            Kind.FREEZE_THREAD,
            Kind.FREEZE_THREAD,
            Kind.CUT_LOG,
            Kind.DELAY_MARKERS,
            Kind.STOP_SOURCE,
            Kind.STOP_SOURCE_AND_LOSE_ITS_LOG,
            Kind.SLOW_SOURCE,
            Kind.STOP_TARGET,
            Kind.STOP_TARGET,
            Kind.LOCK_TARGET,
            Kind.COMPACT_LOG);

    private static final List<Kind> STORMS =
            List.of(Kind.KILL, Kind.KILL, Kind.FREEZE_THREAD, Kind.CUT_LOG, Kind.STOP_SOURCE, Kind.STOP_TARGET);

    private final World world;
    private final Timeline time;
    private final Operator operator;
    private boolean quietsSource;
    private long endMs;
    private int restarting;

    Faults(World world, Operator operator) {
        this.world = world;
        this.time = world.time();
        this.operator = operator;
    }

    /** Returns whether the source has no transactions now. Further ones could hide a fault's harm, since they start new steps. */
    boolean isSourceQuiet() {
        return quietsSource && time.nowMs() < endMs + RECOVERY_MS;
    }

    /** Strikes a few times, and waits until all faults have ended. A storm repeats one fault at short gaps, so that it also meets the recovery from it. */
    void play() {
        quietsSource = time.oneIn(3);
        if (time.oneIn(3)) {
            slowDown(time.anyOf(world.layout().parts()), SLOW_COMMIT_MS_MAX);
        } else if (time.oneIn(6)) {
            Scheduler.pause(time.random().nextLong(GAP_MS_MAX));
            strikeOnce(Kind.SLOW_SOURCE);
        }
        if (time.oneIn(3)) {
            Kind kind = time.anyOf(STORMS);
            Moment moment = time.anyOf(momentsOf(kind));
            for (int left = STORM_FAULTS; left > 0; left--) {
                Scheduler.pause(world.drawMs(STORM_GAP_MS_MAX));
                arm(kind, moment, () -> world.drawMs(STORM_GAP_MS_MAX));
            }
        } else {
            for (int left = time.random().nextInt(FAULTS_MAX + 1); left > 0; left--) {
                Scheduler.pause(world.drawMs(GAP_MS_MAX));
                // Only another worker can take the place of a frozen one.
                strikeOnce(world.machines().size() > 1 && time.oneIn(3) ? Kind.FREEZE_WORKER : time.anyOf(KINDS));
            }
        }
        awaitEnd();
    }

    /** Freezes the sink's worker just before a write, for so long that the other worker takes its place. */
    void freezeSink() {
        Scheduler.pause(GAP_MS_MAX);
        arm(Kind.FREEZE_WORKER, Moment.BEFORE_TARGET_BEGIN, () -> LONG_MS);
        Scheduler.pause(GAP_MS_MAX);
        awaitEnd();
    }

    /** Kills a job's worker just after its commits. The source is quiet after each kill, so the successor finds only the records of the unfinished step. */
    void killJobs() {
        quietsSource = true;
        for (int left = FAULTS_MAX; left > 0; left--) {
            Scheduler.pause(SHORT_MS / 2);
            arm(Kind.KILL, Moment.AFTER_JOB_COMMIT, () -> world.drawMs(SHORT_MS / 2));
        }
        awaitEnd();
    }

    private void awaitEnd() {
        Scheduler.pause(world.drawMs(GAP_MS_MAX));
        world.events().disarm();
        Scheduler.pause(Math.max(0, endMs - time.nowMs()));
        Scheduler.await(() -> restarting == 0, Scheduler.FOREVER);
    }

    /** Draws the mirror's first load out from milliseconds to seconds, and returns at some time within those. */
    void prolongFirstLoad() {
        long untilMs = time.nowMs() + FIRST_LOAD_MS;
        world.events().tell("the first load is slow");
        world.events().count("fault: a slow first load");
        world.events().delayWith(moment -> {
            boolean isOfLoad = moment == Moment.SOURCE_STATEMENT || moment == Moment.AFTER_APPEND;
            if (isOfLoad && time.nowMs() < untilMs && isThreadOf(Layout.SOURCE)) {
                Scheduler.pause(world.drawMs(SLOW_COMMIT_MS_MAX));
            }
        });
        Scheduler.pause(time.random().nextLong(FIRST_LOAD_MS));
    }

    /** Stops or slows the source, or slows one part down, for so long that its tables may become stale. */
    void delayUntilStale() {
        if (time.oneIn(3)) {
            // A mirror that starts without its source can't even name its tables.
            strike(Kind.STOP_SOURCE, world.machines().get(0), "", UNTIL_STALE_MS);
            world.machines().forEach(machine -> strike(Kind.KILL, machine, "", 0));
        } else if (time.oneIn(2)) {
            strike(Kind.SLOW_SOURCE, world.machines().get(0), "", UNTIL_STALE_MS);
        } else {
            slowDown(time.anyOf(world.layout().parts()), VERY_SLOW_COMMIT_MS_MAX);
        }
        Scheduler.pause(UNTIL_STALE_MS);
        world.events().disarm();
    }

    /** Makes each commit of one part slow, so that the others get ahead of it. */
    private void slowDown(String part, long commitMsMax) {
        world.events().tell(part + " is slow");
        world.events().count("fault: a slow part");
        world.events().delayWith(moment -> {
            if ((moment == Moment.BEFORE_LOG_COMMIT || moment == Moment.BEFORE_TARGET_COMMIT) && isThreadOf(part)) {
                Scheduler.pause(world.drawMs(commitMsMax));
            }
        });
    }

    private static boolean isThreadOf(String part) {
        return Thread.currentThread().getName().contains(Layout.connectorOf(part));
    }

    private void strikeOnce(Kind kind) {
        if (kind == Kind.KILL && time.oneIn(4)) {
            // The successor starts while its predecessor's last commit is still on its way to the partitions.
            strike(
                    Kind.DELAY_MARKERS,
                    time.anyOf(world.machines()),
                    "",
                    time.random().nextLong(SHORT_MS));
        }
        if (kind != Kind.FREEZE_THREAD && time.oneIn(4)) {
            strike(kind, time.anyOf(world.machines()), "", drawDurationMs(kind));
        } else {
            arm(kind, time.anyOf(momentsOf(kind)), () -> drawDurationMs(kind));
        }
    }

    private List<Moment> momentsOf(Kind kind) {
        return switch (kind) {
            case STOP_SOURCE, STOP_SOURCE_AND_LOSE_ITS_LOG, SLOW_SOURCE ->
                List.of(Moment.SOURCE_STATEMENT, Moment.WITHIN_SOURCE_TRANSACTION, Moment.AFTER_LOG_COMMIT);
            case STOP_TARGET, LOCK_TARGET ->
                List.of(
                        Moment.TARGET_STATEMENT,
                        Moment.BEFORE_TARGET_BEGIN,
                        Moment.BEFORE_TARGET_COMMIT,
                        Moment.AFTER_TARGET_COMMIT);
            case KILL -> time.oneIn(3) ? List.of(Moment.AFTER_LOG_COMMIT) : List.of(Moment.values());
            // The worker wakes with a write that its successor has made already.
            case FREEZE_WORKER ->
                List.of(
                        Moment.AFTER_APPEND,
                        Moment.BEFORE_LOG_COMMIT,
                        Moment.BEFORE_TARGET_BEGIN,
                        Moment.BEFORE_TARGET_COMMIT);
            default -> List.of(Moment.values());
        };
    }

    private long drawDurationMs(Kind kind) {
        return switch (kind) {
            case KILL, KILL_AND_LOSE_DISK -> world.drawMs(SHORT_MS);
            case FREEZE_WORKER, FREEZE_THREAD ->
                time.oneIn(6) ? VERY_LONG_MS : time.random().nextLong(LONG_MS);
            case SLOW_SOURCE -> time.random().nextLong(2 * LONG_MS);
            default -> world.drawMs(LONG_MS);
        };
    }

    private void arm(Kind kind, Moment moment, LongSupplier durationMs) {
        world.events()
                .arm(
                        moment,
                        () -> world.machines().stream()
                                .filter(machine -> machine.process().equals(SimulatedProcess.current()))
                                .forEach(
                                        machine -> strike(kind, machine, " " + words(moment), durationMs.getAsLong())));
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private void strike(Kind kind, Machine machine, String when, long durationMs) {
        String place = when.isEmpty()
                ? machine.toString()
                : machine + ", thread " + Thread.currentThread().getName();
        world.events().tell(words(kind) + when + " for " + durationMs + " ms (" + place + ")");
        world.events().count("fault: " + words(kind) + (when.isEmpty() ? "" : "," + when));

        endMs = Math.max(endMs, time.nowMs() + durationMs);
        switch (kind) {
            case KILL, KILL_AND_LOSE_DISK -> kill(machine, durationMs, kind == Kind.KILL_AND_LOSE_DISK);
            case FREEZE_WORKER -> machine.process().freeze(durationMs);
            case FREEZE_THREAD -> freezeThread(durationMs);
            case CUT_LOG ->
                (time.oneIn(2) ? List.of(machine) : world.machines())
                        .forEach(each -> world.log().cutOff(each.process(), durationMs));
            case DELAY_MARKERS -> world.log().delayMarkers(durationMs);
            case STOP_SOURCE_AND_LOSE_ITS_LOG -> world.shop().goDownAndDiscardLog(durationMs);
            case STOP_SOURCE -> world.shop().server.goDown(durationMs);
            case SLOW_SOURCE -> world.shop().slowDown(durationMs);
            case STOP_TARGET -> world.target().goDown(durationMs);
            case LOCK_TARGET -> world.target().lock(durationMs);
            case COMPACT_LOG -> world.log().compact();
        }
    }

    private void kill(Machine machine, long downMs, boolean losesDisk) {
        SimulatedProcess process = machine.process();
        if (!process.isKilled()) {
            restartLater(() -> {
                process.release();
                if (losesDisk) {
                    machine.wipeDisk();
                }
                Scheduler.pause(downMs);
                machine.start();
            });
            process.kill();
        }
    }

    /** The operator restarts the part of a task that hangs. The worker then abandons that task, which wakes after its successor has begun. */
    private void freezeThread(long durationMs) {
        SimulatedThread.current().freeze(durationMs);
        world.layout().parts().stream()
                .filter(Faults::isThreadOf)
                .forEach(part -> restartLater(() -> operator.restart(part)));
    }

    /** Runs a restart on a thread of its own. {@link #play} waits for its end. */
    private void restartLater(World.Work restart) {
        restarting++;
        world.spawn("restart", () -> {
            restart.run();
            restarting--;
        });
    }
}
