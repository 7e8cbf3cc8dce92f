package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.Backfill;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Punctuations;
import dev.millrace.streams.operator.SideOutput;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.operator.TaskTime;
import dev.millrace.streams.plan.BackfillMark;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.time.TimePolicy;
import dev.millrace.streams.process.progress.CommittedNumbers;
import dev.millrace.streams.state.ChangelogFormat;
import dev.millrace.streams.state.ChangelogWriter;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.StoreSetup;
import dev.millrace.streams.state.TaskStore;
import dev.millrace.streams.state.table.Tables;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The surroundings of one operator in a task: connects it to its parents, and holds the stores that it opens. */
final class NodeSetup implements OperatorSetup {

    /** Identifies the task's own clock among those of its stores. */
    private static final String STREAM_TIME = "stream time";

    final List<TaskStore> taskStores = new ArrayList<>();
    final Map<String, RestorableStore> changelogs = new HashMap<>();
    final Map<String, RestorableStore> storesByName = new HashMap<>();
    final List<Backfill> backfills = new ArrayList<>();

    private final PlanNode node;
    private final TaskContext context;
    private final TaskBlueprint blueprint;
    private final InternalTopics topics;
    private final Tables tables;
    private final CommittedNumbers numbers;
    private final NodeSerdes serdes;
    private final Map<PlanNode, NodeSetup> earlier;
    private final Map<Side, SideOutput> sideOutputs = new EnumMap<>(Side.class);
    private @Nullable Operator operator;

    NodeSetup(
            PlanNode node,
            TaskContext context,
            TaskBlueprint blueprint,
            Tables tables,
            CommittedNumbers numbers,
            Map<PlanNode, NodeSetup> earlier) {
        this.node = node;
        this.context = context;
        this.blueprint = blueprint;
        this.topics = blueprint.topics();
        this.tables = tables;
        this.numbers = numbers;
        this.serdes = new NodeSerdes(node.name(), blueprint.defaults(), topics, numbers);
        this.earlier = earlier;
    }

    Operator build() {
        if (node.step() instanceof Step.SideStream stream) {
            operator = setupOf(node.parents().get(0)).sideOutput(stream.side());
            return operator;
        }
        JoinKeys.check(node, blueprint.defaults());
        Operator built = new OperatorFactory(this, context, blueprint, serdes).create(node);
        for (int index = 0; index < node.parents().size(); index++) {
            setupOf(node.parents().get(index)).operator().addChild(built.input(index));
        }
        operator = built;
        return built;
    }

    Operator operator() {
        return requireNonNull(operator);
    }

    /** Closes the operator's windows and sends their results. Returns false if the time was up before. */
    boolean onIdle(Idleness idleness, BooleanSupplier timeIsUp) {
        operator().onIdle(idleness);
        return flush(timeIsUp);
    }

    /** Flushes the operator, then its stores. Returns false if the time was up before. */
    boolean flush(BooleanSupplier timeIsUp) {
        backfills.forEach(Backfill::step);
        boolean done = operator().flush(timeIsUp);
        for (TaskStore store : taskStores) {
            done = done && store.flush(timeIsUp);
        }
        return done;
    }

    @Override
    public String name() {
        return node.name();
    }

    @Override
    public OperatorContext context() {
        return context;
    }

    @Override
    public TableOperator table(PlanNode table) {
        return (TableOperator) setupOf(table).operator();
    }

    @Override
    public GlobalRows globalTable(PlanNode table) {
        StoreSpec store = ((Step.GlobalTable) table.step()).store();
        return new GlobalRows(table, blueprint.globalStores().apply(store).rows(), blueprint.defaults());
    }

    @Override
    public Operator parent(int parent) {
        return operator(node.parents().get(parent));
    }

    @Override
    public Operator operator(PlanNode earlierNode) {
        return setupOf(earlierNode).operator();
    }

    @Override
    public List<TableOperator> parentTables() {
        return node.parents().stream()
                .map(parent -> setupOf(parent).operator())
                .filter(TableOperator.class::isInstance)
                .map(TableOperator.class::cast)
                .toList();
    }

    @Override
    public int partition() {
        return context.taskId.partition();
    }

    @Override
    public int dirtyKeysMax() {
        return Math.max(0, blueprint.dirtyKeysMax());
    }

    @Override
    public TaskStore openStore(StoreSpec spec) {
        TaskStore store = openStore(
                spec,
                setup -> new TaskStore(
                        spec, setup.serdes(), setup.topic(), setup.changelog(), blueprint.dirtyKeysMax(), tables));
        taskStores.add(store);
        return store;
    }

    @Override
    public <S extends RestorableStore> S openStore(StoreSpec spec, Function<StoreSetup, S> factory) {
        String changelog = topics.changelog(spec);
        ChangelogWriter writer =
                spec.logged() ? context.changes.writer(changelog, earlier.size()) : ChangelogWriter.NONE;
        S store = factory.apply(new StoreSetup(spec, serdes.ofStore(spec), changelog, writer, tables));
        storesByName.put(spec.name(), store);
        if (spec.logged()) {
            changelogs.put(changelog, store);
        }
        return store;
    }

    @Override
    public ChangelogFormat format(StoreSpec store) {
        return new ChangelogFormat(serdes.ofStore(store), topics.changelog(store), false);
    }

    @Override
    public ChangelogFormat format(String topic, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        String physical = topics.physical(topic);
        return new ChangelogFormat(serdes.ofMessages(physical, keySerde, valueSerde), physical, false);
    }

    @Override
    public SideOutput sideOutput(Side side) {
        return sideOutputs.computeIfAbsent(side, first -> new SideOutput(this, side));
    }

    @Override
    public boolean closesWindowsWhenIdle() {
        return topics.plan().time().idleMs() != TimePolicy.NEVER;
    }

    @Override
    public boolean waitsForWatermark() {
        return context.watermarks.waits(node);
    }

    @Override
    public EventClock clock(StoreSpec store, long graceMs) {
        String changelog = topics.changelog(store);
        EventClock clock = numbers.openClock(changelog, graceMs, topics.plan().time());
        return waitsForWatermark()
                ? clock.waiting(
                        numbers.openCombinable(changelog, 'h', clock.timeMs(), Math::max), context::sourceTimeMs)
                : clock;
    }

    @Override
    public CommittedLong committedLong(StoreSpec store, char tag, long initial) {
        return numbers.open(topics.changelog(store), tag, initial);
    }

    @Override
    public CommittedLong committedLong(String purpose) {
        return numbers.open(name() + " " + purpose, 'o', 0);
    }

    @Override
    public Backfill backfill(BackfillMark mark, Backfill.Receiver receiver) {
        var backfill = new Backfill(this, mark, receiver);
        backfills.add(backfill);
        return backfill;
    }

    @Override
    public RestorableStore store(PlanNode owner, String name) {
        return requireNonNull(setupOf(owner).storesByName.get(name));
    }

    @Override
    public TaskTime taskTime() {
        if (context.time == null) {
            EventClock streamTime =
                    numbers.openClock(STREAM_TIME, 0, topics.plan().time());
            context.time = new TaskTime(streamTime, new Punctuations(), new Punctuations());
        }
        return context.time;
    }

    @Override
    public BooleanSupplier replayCheck() {
        boolean atLeastOnce = context.collector.isAtLeastOnce();
        if (topics.plan().subTopology(context.taskId.subTopology()).sourceTopics().stream()
                .map(topics::physical)
                .anyMatch(context.exchange.topics()::contains)) {
            return () -> atLeastOnce; // The writers replay what has bypassed the topic, at any time and on any thread.
        }
        context.mayBeReplay = atLeastOnce;
        return () -> context.mayBeReplay;
    }

    private NodeSetup setupOf(PlanNode other) {
        return requireNonNull(earlier.get(other), () -> other + " does not come before " + node);
    }
}
