package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.TimestampExtractor;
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
import dev.millrace.streams.operator.foreignkey.ForeignKeyOperators;
import dev.millrace.streams.operator.join.JoinOperators;
import dev.millrace.streams.operator.rank.RankOperators;
import dev.millrace.streams.operator.stream.StreamOperators;
import dev.millrace.streams.operator.table.TableOperators;
import dev.millrace.streams.operator.window.WindowOperators;
import dev.millrace.streams.plan.BackfillMark;
import dev.millrace.streams.plan.ForeignKeyStep;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.JoinStep;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RankStep;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.plan.WindowStep;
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
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Builds the operator of one node in a task, connects it to its parents, and holds the stores that it opens. */
final class NodeSetup implements OperatorSetup {

    /** The options that set the serdes of a repartition topic. */
    private static final String REGROUPING = "Grouped or Repartitioned";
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
        this.earlier = earlier;
    }

    Operator build() {
        if (node.step() instanceof Step.SideStream stream) {
            operator = setupOf(node.parents().get(0)).sideOutput(stream.side());
            return operator;
        }
        JoinKeys.check(node, blueprint.defaults());
        Operator built = create(node.step());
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

    private Operator create(Step step) {
        if (step instanceof Step.Source source) {
            return source(source);
        } else if (step instanceof Step.Sink sink) {
            return sink.messages() ? new MessageSinkOperator(this, context, topics.physical(sink.topic())) : sink(sink);
        } else if (step instanceof Step.GlobalTable) {
            return new GlobalTableOperator(this, context, globalTable(node));
        } else if (step instanceof StreamStep.DropNullKeys guard && keepsNullKeys(guard.topic())) {
            return StreamOperators.create(new StreamStep.PassThrough(), this);
        } else if (step instanceof StreamStep stream) {
            return StreamOperators.create(stream, this);
        } else if (step instanceof TableStep table) {
            return TableOperators.create(table, this);
        } else if (step instanceof ForeignKeyStep foreignKey) {
            return ForeignKeyOperators.create(foreignKey, this);
        } else if (step instanceof WindowStep window) {
            return WindowOperators.create(window, this);
        } else if (step instanceof RankStep rank) {
            return RankOperators.create(rank, this);
        }
        return JoinOperators.create((JoinStep) step, this);
    }

    private Operator source(Step.Source source) {
        TimestampExtractor extractor = source.timestampExtractor();
        boolean internal = source.topics().stream().anyMatch(this::isInternal);
        TimestampExtractor fallback =
                internal ? TimestampExtractor.RECORD_TIME : blueprint.defaults().timestampExtractor();
        String read = source.topics().stream().map(topics::physical).collect(Collectors.joining(", "));
        String place = "topic '" + read + "'";
        Defaults defaults = blueprint.defaults();
        SerdeUse.Pair serdes = internal
                ? serdes(place, REGROUPING, source.keySerde(), source.valueSerde())
                : SerdeUse.Pair.of(
                        name(),
                        place,
                        "Consumed",
                        defaults.forInput(source.keySerde(), true, name()),
                        defaults.forInput(source.valueSerde(), false, name()));
        return new SourceOperator(this, serdes, extractor != null ? extractor : fallback);
    }

    private Operator sink(Step.Sink sink) {
        String topic = topics.physical(sink.topic());
        String place = "topic '" + topic + "'";
        Defaults defaults = blueprint.defaults();
        SerdeUse.Pair serdes = isInternal(sink.topic())
                ? checked(serdes(place, REGROUPING, sink.keySerde(), sink.valueSerde()), topic)
                : SerdeUse.Pair.of(
                        name(), place, "Produced", defaults.outputKeySerde(sink), defaults.outputValueSerde(sink));
        return new SinkOperator(this, context, topic, serdes);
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
    public TableOperator parentTable(int parent) {
        return table(node.parents().get(parent));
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
        S store = factory.apply(new StoreSetup(spec, serdes(spec), changelog, writer, tables));
        storesByName.put(spec.name(), store);
        if (spec.logged()) {
            changelogs.put(changelog, store);
        }
        return store;
    }

    @Override
    public ChangelogFormat format(StoreSpec store) {
        return new ChangelogFormat(serdes(store), topics.changelog(store), false);
    }

    @Override
    public ChangelogFormat format(String topic, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        String physical = topics.physical(topic);
        return new ChangelogFormat(
                checked(serdes("topic '" + physical + "'", "Grouped or Materialized", keySerde, valueSerde), physical),
                physical,
                false);
    }

    @Override
    public SideOutput sideOutput(Side side) {
        return sideOutputs.computeIfAbsent(side, first -> new SideOutput(this, side));
    }

    @Override
    public EventClock clock(StoreSpec store, long graceMs) {
        String changelog = topics.changelog(store);
        EventClock clock = numbers.openClock(changelog, graceMs, topics.plan().time());
        return context.watermarks.waits(node)
                ? clock.waiting(numbers.open(changelog, 'h', clock.timeMs()), context::sourceTimeMs)
                : clock;
    }

    @Override
    public CommittedLong committedLong(StoreSpec store, char tag, long initial) {
        return numbers.open(topics.changelog(store), tag, initial);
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
        context.mayBeReplay = context.collector.isAtLeastOnce();
        return () -> context.mayBeReplay;
    }

    private NodeSetup setupOf(PlanNode other) {
        return requireNonNull(earlier.get(other), () -> other + " does not come before " + node);
    }

    private SerdeUse.Pair serdes(StoreSpec store) {
        SerdeUse.Pair serdes =
                serdes("store '" + store.name() + "'", "Materialized", store.keySerde(), store.valueSerde());
        return KeyTypeCheck.forStore(serdes, store, topics, numbers);
    }

    private SerdeUse.Pair checked(SerdeUse.Pair serdes, String repartitionTopic) {
        return KeyTypeCheck.forTopic(serdes, repartitionTopic, topics, numbers);
    }

    private SerdeUse.Pair serdes(
            String place, String option, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        Defaults defaults = blueprint.defaults();
        return SerdeUse.Pair.of(name(), place, option, defaults.keySerde(keySerde), defaults.valueSerde(valueSerde));
    }

    private boolean isInternal(String topic) {
        return topics.plan().repartitionTopics().containsKey(topic);
    }

    private boolean keepsNullKeys(String topic) {
        return requireNonNull(topics.plan().repartitionTopics().get(topic)).keepsNullKeys();
    }
}
