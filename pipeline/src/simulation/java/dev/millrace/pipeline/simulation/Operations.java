package dev.millrace.pipeline.simulation;

import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.simulation.database.Workload;
import dev.millrace.pipeline.simulation.result.KnownFault;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import dev.millrace.simulation.Timeline;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The acts of the operator and of the source's administrator, one at a time. */
final class Operations {

    private static final long PAUSE_MS_MAX = 45_000;

    private final World world;
    private final Timeline time;
    private final Operator operator;
    private final Workload workload;
    private boolean isWidened;

    private interface Act {
        void run() throws SQLException, InterruptedException;
    }

    Operations(World world, Operator operator, Workload workload) {
        this.world = world;
        this.time = world.time();
        this.operator = operator;
        this.workload = workload;
    }

    void perform() throws SQLException, InterruptedException {
        Map<String, Act> acts = new HashMap<>();
        acts.put("pause and resume", this::pauseAndResume);
        acts.put("reload", () -> rewind(Action.RELOAD, Layout.SOURCE));
        acts.put("change a key", () -> alter(workload::changeKey));
        if (!world.layout().jobs().isEmpty()) {
            acts.put(
                    "recompute",
                    () -> rewind(Action.RECOMPUTE, time.anyOf(world.layout().jobs())));
        }
        if (world.shop().table(Workload.REFUNDS) == null) {
            acts.put("create a table", workload::createRefunds);
        }
        if (!workload.hasLevels()) {
            acts.put("add a column", workload::addLevels);
        }
        if (!isWidened) {
            acts.put("widen a column", this::widen);
        }
        String name = time.anyOf(List.copyOf(acts.keySet()));
        world.events().tell(name);
        world.events().count("operation: " + name);
        acts.get(name).run();
    }

    private void rewind(Action action, String part) throws InterruptedException {
        String name = time.oneIn(2) ? Layout.PIPELINE : Layout.connectorOf(part);
        operator.operate(new OperationRequest(action, name, List.of(), false));
        world.events().tell("the " + action.word() + " of " + name + " has ended");
    }

    /** The pauses of two parts may overlap, so that waiting records move on to a part that waits too. */
    private void pauseAndResume() throws InterruptedException {
        List<String> parts = Stream.generate(() -> time.anyOf(world.layout().parts()))
                .limit(2)
                .distinct()
                .toList();
        for (String part : parts) {
            setState(part, time.oneIn(4) ? TargetState.STOPPED : TargetState.PAUSED);
            Scheduler.pause(world.drawMs(PAUSE_MS_MAX / parts.size()));
        }
        for (String part : parts) {
            setState(part, TargetState.RUNNING);
            Scheduler.pause(world.drawMs(PAUSE_MS_MAX / 4));
        }
    }

    /** Pauses one part for so long that its tables become stale. */
    void pauseUntilStale() throws InterruptedException {
        String part = time.anyOf(world.layout().parts());
        world.events().count("operation: a long pause");
        setState(part, time.oneIn(4) ? TargetState.STOPPED : TargetState.PAUSED);
        Scheduler.pause(Faults.UNTIL_STALE_MS);
        setState(part, TargetState.RUNNING);
    }

    private void setState(String part, TargetState state) throws InterruptedException {
        world.events().tell(part + " is set to " + state);
        operator.setState(part, state);
    }

    private void widen() throws SQLException, InterruptedException {
        isWidened = true;
        alter(workload::widenAmount);
    }

    /** Changes the orders in a way that the plans of their views do not fit. */
    private void alter(Act alteration) throws SQLException, InterruptedException {
        boolean recomputes =
                !world.layout().jobs().isEmpty() && world.run().excuses(KnownFault.OUTDATED_PLAN_SPOILS_VIEW);
        if (recomputes) {
            world.excuses().onOutdatedPlan();
        }
        alteration.run();
        if (recomputes) {
            Scheduler.pause(world.drawMs(PAUSE_MS_MAX / 4));
            world.events().tell("apply --recompute");
            operator.applyAndRecompute();
            world.excuses().onRecomputed();
        }
    }
}
