package dev.millrace.streams.process;

import dev.millrace.streams.operator.Backfill;
import dev.millrace.streams.operator.Caller;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.operator.window.WindowQueries;
import dev.millrace.streams.plan.InputPlan;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.time.InputRule;
import dev.millrace.streams.process.progress.CommittedNumbers;
import dev.millrace.streams.process.progress.QueryClock;
import dev.millrace.streams.process.progress.TaskWatermarks;
import dev.millrace.streams.state.ProcessorStore;
import dev.millrace.streams.state.ReadOnlyKeyValueStore;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.StoreReader;
import dev.millrace.streams.state.TaskStore;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The operators and stores of a task, in the order of the program: the results of one may change the next. */
public final class OperatorChain implements TaskGraph {

    private final TaskContext context;
    private final InputPlan inputs;
    private final InternalTopics topics;
    private final CommittedNumbers numbers;
    private final Map<PlanNode, NodeSetup> nodes = new LinkedHashMap<>();
    private final Map<PlanNode, Operator> operators = new LinkedHashMap<>();

    /** Sources by the topic's name on the broker. */
    private final Map<String, SourceOperator> sources = new HashMap<>();

    private final TaskWatermarks watermarks;
    private final WindowClosing closing;
    private final Caller[] callers;
    private final Backfill[] backfills;

    private long lastRecordMs;

    public OperatorChain(SubTopology sub, TaskSetup task, TaskBlueprint blueprint) {
        this.context = new TaskContext(task, blueprint);
        this.topics = blueprint.topics();
        this.numbers = new CommittedNumbers(task.committed().values(), CommittedNumbers.Overflow.of(topics.plan()));
        if (sub.nodes().stream().anyMatch(node -> node.step() instanceof RelationStep.Timed)) {
            context.queryClock = new QueryClock(numbers, context.wallClockMs());
        }
        for (PlanNode node : sub.nodes()) {
            var setup = new NodeSetup(node, context, blueprint, task.tables(), numbers, nodes);
            Operator operator = setup.build();
            nodes.put(node, setup);
            operators.put(node, operator);
            if (node.step() instanceof Step.Source source) {
                source.topics().forEach(topic -> sources.put(topics.physical(topic), (SourceOperator) operator));
            }
        }
        this.callers =
                operators.values().stream().filter(Caller.class::isInstance).toArray(Caller[]::new);
        this.backfills =
                nodes.values().stream().flatMap(node -> node.backfills.stream()).toArray(Backfill[]::new);
        this.inputs = blueprint.inputs();
        this.watermarks = new TaskWatermarks(task.watermarks(), task.committed().keySet(), operators, topics, numbers);
        this.closing = new WindowClosing(sub, nodes, topics, inputs.flow(), numbers, watermarks);
    }

    @Override
    public long lastRecordMs() {
        return lastRecordMs;
    }

    @Override
    public boolean mayBeReplaying() {
        return context.mayBeReplay;
    }

    @Override
    public void onCaughtUp() {
        context.mayBeReplay = false;
    }

    public HeldChanges changes() {
        return context.changes;
    }

    /** Returns the stores of one value per key and window. */
    public List<TaskStore> stores() {
        return nodes.values().stream().flatMap(node -> node.taskStores.stream()).toList();
    }

    /** Returns the stores of the program's processors. */
    public List<ProcessorStore> processorStores() {
        return nodes.values().stream()
                .flatMap(node -> node.storesByName.values().stream())
                .filter(ProcessorStore.class::isInstance)
                .map(ProcessorStore.class::cast)
                .toList();
    }

    /** Returns the global table with this store, if the task writes it. */
    public Optional<ReadOnlyKeyValueStore<?, ?>> globalTable(String store) {
        return nodes.entrySet().stream()
                .filter(node -> node.getKey().step() instanceof Step.GlobalTable table
                        && table.store().name().equals(store))
                .<ReadOnlyKeyValueStore<?, ?>>map(node -> node.getValue().globalTable(node.getKey()))
                .findAny();
    }

    /** Returns the stores of windowed aggregates, of any kind of windows. */
    public List<WindowQueries> windowStores() {
        return operators.values().stream()
                .filter(WindowQueries.class::isInstance)
                .map(WindowQueries.class::cast)
                .toList();
    }

    @Override
    public List<StoreReader> storeReaders() {
        return nodes.entrySet().stream()
                .flatMap(node -> StoreReaders.of(node.getKey(), node.getValue()).stream())
                .toList();
    }

    @Override
    public @Nullable Source source(String topic) {
        SourceOperator source = sources.get(topic);
        return source == null
                ? null
                : new ChainSource(source, context, topics.repartitionTopics().contains(topic));
    }

    @Override
    public InputRule ruleOf(String topic) {
        return inputs.ruleOf(topic);
    }

    @Override
    public Map<String, RestorableStore> changelogs() {
        var changelogs = new HashMap<String, RestorableStore>();
        nodes.values().forEach(node -> changelogs.putAll(node.changelogs));
        return changelogs;
    }

    @Override
    public void start() {
        lastRecordMs = context.wallClockMs();
        Arrays.stream(backfills).forEach(Backfill::start);
        operators.values().forEach(Operator::start);
        context.memory().add(operators.values());
    }

    @Override
    public void beforeStep() {
        watermarks.resume();
        for (Caller caller : callers) {
            caller.forwardResults();
        }
        if (context.time != null) {
            context.time.onWallClock().runDue(context.wallClockMs());
        }
    }

    @Override
    public void afterStep(long nowMs) {
        if (context.takeHadRecords()) {
            lastRecordMs = context.wallClockMs();
            closing.onRecords();
        }
        context.betweenRecords();
        operators.values().forEach(Operator::afterStep);
        context.drops.maybeReport(context.taskId, nowMs);
        context.recentDrops.maybePublish(nowMs);
    }

    @Override
    public boolean isFull() {
        return watermarks.isBehind() || callsAreFull() || isBackfilling();
    }

    private boolean callsAreFull() {
        for (Caller caller : callers) {
            if (caller.isFull()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isBackfilling() {
        for (Backfill backfill : backfills) {
            if (!backfill.isDone()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long callWaitMs() {
        long waitMs = Caller.NO_CALLS;
        for (Caller caller : callers) {
            waitMs = Math.min(waitMs, caller.waitMs());
        }
        return waitMs;
    }

    @Override
    public boolean closeWindows(List<Input> inputs, long lastRecordMs, BooleanSupplier timeIsUp) {
        return closing.close(inputs, lastRecordMs, releaseLimit(timeIsUp));
    }

    /** Returns when to stop sending held results. The next commit waits for all calls, so results must not pile up before them. */
    private BooleanSupplier releaseLimit(BooleanSupplier timeIsUp) {
        return () -> callsAreFull() || timeIsUp.getAsBoolean();
    }

    @Override
    public void onWatermark(String topic, long watermarkMs, long eventTimeMs) {
        watermarks.onInput(topic, watermarkMs, eventTimeMs);
    }

    @Override
    public void setFiniteInput(boolean finite) {
        watermarks.setFiniteInput(finite);
        if (context.queryClock != null) {
            context.queryClock.setFiniteInput(finite);
        }
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        boolean flushed = flushWithoutExpiry(timeIsUp);
        if (flushed && !context.collector.isAtLeastOnce()) {
            expire();
        }
        return flushed;
    }

    /** Sends all that a commit must include, and leaves expired state to a later flush. */
    public boolean flushWithoutExpiry(BooleanSupplier timeIsUp) {
        long nowMs = context.wallClockMs();
        if (context.queryClock != null) {
            context.queryClock.beforeFlush(context.stepping, nowMs, lastRecordMs);
        }
        context.firstLoad().beforeFlush();
        BooleanSupplier limit = releaseLimit(timeIsUp);
        for (Map.Entry<PlanNode, NodeSetup> node : nodes.entrySet()) {
            watermarks.advance(node.getKey(), nowMs, limit);
            if (!node.getValue().flush(timeIsUp)) {
                return false;
            }
        }
        watermarks.onFlushed();
        context.commitRequested = false;
        return true;
    }

    /** Deletes expired state. With at-least-once, that has to wait until the clocks are committed. */
    public void expire() {
        if (!watermarks.isBehind()) {
            operators.values().forEach(Operator::expire);
        }
    }

    @Override
    public void beforeCommit() {
        context.firstLoad().beforeCommit();
        operators.values().forEach(Operator::beforeCommit);
    }

    @Override
    public void setStepping(Stepping stepping) {
        context.stepping = stepping;
    }

    @Override
    public void onPositionRead() {
        context.firstLoad().onInputRead();
    }

    @Override
    public void setStepTime(long timeMs) {
        if (context.queryClock != null) {
            context.queryClock.onStep(timeMs, context.wallClockMs());
        }
    }

    @Override
    public void setTick(long timeMs) {
        if (context.queryClock != null) {
            context.queryClock.onTick(timeMs);
        }
    }

    @Override
    public boolean awaitsStepTime() {
        return context.queryClock != null && context.queryClock.awaitsStep(context.wallClockMs());
    }

    @Override
    public long changesAwaitingPosition() {
        return operators.values().stream()
                        .mapToLong(Operator::changesAwaitingPosition)
                        .sum()
                + (context.firstLoad().hasResultsLeft() ? 1 : 0);
    }

    @Override
    public boolean awaitsCorrection() {
        return operators.values().stream().anyMatch(Operator::awaitsCorrection);
    }

    @Override
    public boolean hasDeferredWork() {
        return isBackfilling()
                || context.firstLoad().hasResultsLeft()
                || numbers.hasPositive(CommittedLong.DEFERRED_TAG);
    }

    @Override
    public boolean commitRequested() {
        return context.commitRequested
                || watermarks.isBehind()
                || isBackfilling()
                || context.firstLoad().hasResultsLeft();
    }

    @Override
    public long heldBytes() {
        return operators.values().stream().mapToLong(Operator::heldBytes).sum();
    }

    @Override
    public LongFunction<String> offsetMetadata() {
        return numbers.metadata(awaitsPosition());
    }

    @Override
    public void close() {
        context.memory().remove(operators.values());
        context.recentDrops.publish();
        operators
                .values()
                .forEach(operator -> Utils.closeQuietly(operator::close, "an operator of task " + context.taskId));
    }
}
