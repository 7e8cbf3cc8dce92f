package dev.millrace.pipeline.simulation;

import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.simulation.database.Workload;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import dev.millrace.rows.type.ValueType;
import dev.millrace.simulation.Timeline;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Table;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The acts of the operator and of the source's administrator, one at a time. */
final class Operations {

    private static final long PAUSE_MS_MAX = 45_000;
    private static final long ABSENCE_MS_MAX = 20_000;
    private static final List<String> EDITS = List.of(
            "UPDATE orders SET amount = -1 WHERE id = (SELECT min(id) FROM orders)",
            "DELETE FROM orders WHERE id = (SELECT min(id) FROM orders)",
            "INSERT INTO orders (id, region) VALUES (-1, 0)");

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
        Map<String, Act> acts = changesOfSource();
        acts.put("pause and resume", this::pauseAndResume);
        acts.put("reload", () -> rewind(Action.RELOAD, Layout.SOURCE));
        if (!world.layout().jobs().isEmpty()) {
            acts.put(
                    "recompute",
                    () -> rewind(Action.RECOMPUTE, time.anyOf(world.layout().jobs())));
        }
        performAnyOf(acts);
    }

    void changeSource() throws SQLException, InterruptedException {
        performAnyOf(changesOfSource());
    }

    private Map<String, Act> changesOfSource() {
        Map<String, Act> acts = new HashMap<>();
        acts.put("change a key", () -> alter(workload::changeKey));
        if (world.shop().table(Workload.REFUNDS) == null) {
            acts.put("create a table", workload::createRefunds);
        }
        if (!workload.hasLevels()) {
            acts.put("add a column", workload::addLevels);
        }
        if (!isWidened) {
            acts.put("widen a column", this::widen);
        }
        return acts;
    }

    private void performAnyOf(Map<String, Act> acts) throws SQLException, InterruptedException {
        String name = time.anyOf(List.copyOf(acts.keySet()));
        world.events().tell(name);
        world.events().count("operation: " + name);
        acts.get(name).run();
    }

    private void rewind(Action action, String part) throws SQLException, InterruptedException {
        String name = time.oneIn(2) ? Layout.PIPELINE : Layout.connectorOf(part);
        replan(() -> operator.operate(new OperationRequest(action, name, List.of(), false)));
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

    /** Deletes the pipeline with its topics, and deploys it again. Its tables keep the rows that the source deletes meanwhile. */
    void beginAgain() throws InterruptedException {
        Scheduler.pause(time.random().nextLong(ABSENCE_MS_MAX));
        world.events().tell("purge");
        world.events().count("operation: purge and apply");
        world.excuses().onHarm();
        operator.operate(new OperationRequest(Action.PURGE, Layout.PIPELINE, List.of(), false));
        Scheduler.pause(time.random().nextLong(ABSENCE_MS_MAX));
        world.events().tell("apply");
        operator.apply();
        world.excuses().onHarmMet();
    }

    /** Lets the records of the orders expire while one of their readers is stopped, perhaps before its first read. */
    void loseRecords() throws InterruptedException {
        Scheduler.pause(time.oneIn(2) ? 0 : time.random().nextLong(ABSENCE_MS_MAX));
        String reader = world.layout().jobs().isEmpty() || time.oneIn(2) ? Layout.SINK : View.FIRST_JOB;
        String topic = Layout.SOURCE + "." + Workload.ORDERS;
        setState(reader, TargetState.STOPPED);
        Scheduler.await(() -> world.log().has(topic), Scheduler.FOREVER);
        Scheduler.pause(time.random().nextLong(ABSENCE_MS_MAX));
        world.events().tell("the records of " + topic + " expire");
        world.events().count("fault: records expire");
        world.excuses().onHarm();
        world.log().expire(topic);
        world.excuses().onHarmMet();
        setState(reader, TargetState.RUNNING);
    }

    /** Edits, deletes or adds a row of the orders' copy by hand. A later change of that row in the source may mend it. */
    void editTarget() throws SQLException {
        while (world.target()
                .query("SELECT 1 FROM sqlite_master WHERE name = 'orders'")
                .isEmpty()) {
            Scheduler.pause(ABSENCE_MS_MAX / 10);
        }
        Scheduler.pause(time.random().nextLong(ABSENCE_MS_MAX));
        String edit = time.anyOf(EDITS);
        world.events().tell("in the target: " + edit);
        world.events().count("fault: a row of the target is edited");
        world.excuses().onEditedTarget();
        world.target().edit(edit);
    }

    private void setState(String part, TargetState state) throws InterruptedException {
        world.events().tell(part + " is set to " + state);
        operator.setState(part, state);
    }

    private void widen() throws SQLException, InterruptedException {
        isWidened = true;
        alter(workload::widenAmount);
    }

    /** Changes the orders. The operator does not know of that, and looks at the verdicts some time later. */
    private void alter(Act alteration) throws SQLException, InterruptedException {
        List<Table> planned = plannedTables();
        alteration.run();
        if (!fit(planned)) {
            world.events().count("operation: a change outdates a plan");
            world.excuses().onOutdatedPlan();
        }
        Scheduler.pause(world.drawMs(PAUSE_MS_MAX));
        followAdvice();
    }

    /** Runs the command that a verdict advises, if there is one. The manual allows {@code apply --recompute} too. */
    void followAdvice() throws SQLException, InterruptedException {
        OperationRequest advice = operator.advice().orElse(null);
        if (advice != null) {
            // One way for the whole run, or a later apply would hide that the advice has failed.
            boolean applies = advice.action() == Action.RECOMPUTE && world.run().seed() % 4 == 0;
            world.events().tell(applies ? "apply --recompute" : advice.label() + ", as advised");
            world.events()
                    .count("operator: follows the advice to " + advice.action().word());
            replan(applies ? operator::applyAndRecompute : () -> operator.operate(advice));
        }
    }

    private void replan(Act command) throws SQLException, InterruptedException {
        world.excuses().onReplanning();
        command.run();
        if (!fit(plannedTables())) {
            world.excuses().onOutdatedPlan();
        } else {
            world.excuses().onFittingPlan();
        }
    }

    private List<Table> plannedTables() throws InterruptedException {
        return world.layout().jobs().isEmpty() ? List.of() : operator.plannedTables(View.FIRST_JOB);
    }

    /** Returns whether a plan has the present type of the orders' amount, and a key of theirs that is unique. */
    private boolean fit(List<Table> planned) {
        List<String> key = world.shop().table(Workload.ORDERS).key();
        return planned.stream()
                .filter(table -> table.topic().endsWith(Workload.ORDERS))
                .allMatch(orders -> orders.key().containsAll(key)
                        && isWidened
                                == (Column.named("amount", orders.columns())
                                                .orElseThrow()
                                                .type()
                                                .kind()
                                        == ValueType.DECIMAL));
    }
}
