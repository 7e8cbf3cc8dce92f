package dev.millrace.streams.testing;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.config.StateSettings;
import dev.millrace.streams.evolution.TableAggregate;
import dev.millrace.streams.evolution.TopicRole;
import dev.millrace.streams.evolution.TopicRoles;
import dev.millrace.streams.evolution.TopologyChange;
import dev.millrace.streams.memory.MemoryInput;
import dev.millrace.streams.memory.TopicLog;
import dev.millrace.streams.operator.Caller;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.FirstRelease;
import dev.millrace.streams.plan.InputPlan;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PartitionCounts;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.OperatorChain;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import dev.millrace.streams.state.table.GlobalStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** The tasks of a {@link TopologyDriver}, their uncommitted output, and the wall clock. */
final class DrivenApplication {

    private static final InputLag TABLES_LOADING = new InputLag() {
        @Override
        public boolean hasMore(TopicPartition partition) {
            return false;
        }

        @Override
        public boolean tablesLoading() {
            return true;
        }
    };

    final Counters counters = new Counters();

    private final Settings settings;
    private final MemoryAccount memory;
    private final TopicLog log;
    private final int partitions;
    private final Map<String, Integer> internalCounts = new HashMap<>();
    private final List<DrivenTask> tasks = new ArrayList<>();
    private final List<Output> uncommitted = new ArrayList<>();
    private final Queue<MemoryInput> turns = MemoryInput.newQueue();

    /** Writes the global tables. It has no uncommitted work, so a crash leaves it as it is. */
    private @Nullable DrivenTask global;

    private InputPlan inputs = InputPlan.NONE;
    private List<TopicRole> roles = List.of();
    private boolean commitsByItself = true;
    private boolean commitsEachRecord;
    private long nowMs;
    private int rebalances;

    private record Output(
            TopicPartition partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            @Nullable Headers headers) {}

    DrivenApplication(Settings settings, TopicLog log, int partitions, long nowMs) {
        this.settings = settings;
        this.log = log;
        this.partitions = partitions;
        this.nowMs = nowMs;
        this.memory = accountOf(settings);
    }

    /** Operators spill only in a test that sets a limit, since that may add results in between. */
    private MemoryAccount accountOf(Settings given) {
        if (!given.given().containsKey(StateSettings.MEMORY_MAX_BYTES)) {
            return MemoryAccount.unlimited();
        }
        long rowBytes = StateSettings.parse(given.given()).memoryBytesMax() / 2;
        return new MemoryAccount(
                () -> tasks.stream()
                        .mapToLong(task -> task.tables.memoryBytes())
                        .sum(),
                used -> rowBytes);
    }

    /** Builds the tasks of a topology. They continue from the offsets and stores of the previous tasks, if any. */
    void start(TopologyPlan plan) {
        var named = new InternalTopics(settings.applicationId(), plan);
        Predicate<String> hasRecords = topic -> !log.of(topic).isEmpty();
        List<TopicRole> resolved = new TopologyChange(roles, TopicRoles.of(named), Map.of()).resolve(hasRecords);
        InternalTopics topics = named.withNames(resolved.stream().collect(toMap(TopicRole::name, TopicRole::topic)));
        Set<String> continued = roles.stream().map(TopicRole::topic).collect(toSet());
        TableAggregate.of(named).forEach(aggregate -> aggregate.check(topics.renamed(), continued, hasRecords));
        roles = resolved;
        commitsEachRecord = !FirstRelease.canBuild(plan);
        inputs = topics.inputPlan();
        TaskBlueprint blueprint = blueprint(topics);
        startGlobal(blueprint);

        List<DrivenTask> previous = List.copyOf(tasks);
        tasks.clear();
        PartitionCounts counts = PartitionCounts.resolve(
                plan, plan.externalSourceTopics().stream().collect(toMap(topic -> topic, topic -> partitions)));
        counts.repartitionTopics().forEach((topic, count) -> internalCounts.put(topics.physical(topic), count));
        for (TaskId id : new TreeSet<>(counts.tasks())) {
            SubTopology sub = plan.subTopologies().get(id.subTopology());
            List<TopicPartition> read = sub.sourceTopics().stream()
                    .filter(topic -> id.partition() < counts.of(topic))
                    .map(topic -> new TopicPartition(topics.physical(topic), id.partition()))
                    .toList();
            var task = new DrivenTask(id, read, log, blueprint, this::collect);
            previous.forEach(task::continueFrom);
            tasks.add(task);
        }
        tasks.forEach(task -> task.open(memory));
    }

    private TaskBlueprint blueprint(InternalTopics topics) {
        var globalStores = new HashMap<String, GlobalStore>();
        return new TaskBlueprint(
                topics,
                settings.defaults(),
                settings.failurePolicy(),
                settings.cacheBytes() == 0 ? 0 : Integer.MAX_VALUE,
                counters,
                () -> Instant.ofEpochMilli(nowMs),
                store -> globalStores.computeIfAbsent(store.name(), name -> GlobalStore.inMemory(store)));
    }

    private void startGlobal(TaskBlueprint blueprint) {
        SubTopology sub = blueprint.topics().plan().globalSubTopology();
        List<TopicPartition> read = sub.sourceTopics().stream()
                .flatMap(topic -> IntStream.range(0, partitions).mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
        global = new DrivenTask(new TaskId(sub.id(), 0), read, log, blueprint.withoutDeadLetters(), this::collect);
        global.open();
    }

    Stream<OperatorChain> chains() {
        return tasks.stream().map(DrivenTask::chain);
    }

    private Stream<StreamTask> tasks() {
        return tasks.stream().map(DrivenTask::task);
    }

    OperatorChain globalChain() {
        return requireNonNull(global).chain();
    }

    long nowMs() {
        return nowMs;
    }

    void pipe(String topic, byte @Nullable [] key, byte @Nullable [] value, Headers headers, long timestampMs) {
        var partition = new TopicPartition(topic, log.partitionFor(topic, key, countOf(topic)));
        append(new Output(partition, key, value, timestampMs, headers));
        run();
    }

    void advance(long timeMs) {
        nowMs += timeMs;
        Map<StreamTask, Long> lastRecordMs = lastRecordMs();
        run();
        if (lastRecordMs.values().stream()
                .anyMatch(lastMs -> nowMs - lastMs >= inputs.time().idleMs())) {
            closeWindows(nowMs, lastRecordMs);
        }
    }

    void endInput() {
        closeWindows(CaughtUpTimes.END, lastRecordMs());
        commitFor("endInput");
    }

    private Map<StreamTask, Long> lastRecordMs() {
        return tasks().collect(toMap(task -> task, task -> task.graph().lastRecordMs()));
    }

    /** Closes windows by the rules of an application, except that the results of one round don't end the idle time of the next. */
    private void closeWindows(long asOfMs, Map<StreamTask, Long> lastRecordMs) {
        var before = new HashMap<TopicPartition, OffsetAndMetadata>();
        while (true) {
            commit();
            if (hasOpenCalls()) {
                return;
            }
            var committed = new HashMap<TopicPartition, OffsetAndMetadata>();
            var ends = new HashMap<TopicPartition, Long>();
            tasks.forEach(task -> task.describe(committed, ends));
            if (committed.equals(before)
                    && tasks().noneMatch(task -> task.graph().hasDeferredWork())) {
                return; // The last round has moved no offset and no mark.
            }
            before = committed;
            var catchUp = new CaughtUpTimes(inputs.flow());
            catchUp.onOffsets(asOfMs, committed, ends);
            tasks().forEach(task ->
                    task.closeWindows(catchUp.byPartition(), requireNonNull(lastRecordMs.get(task)), () -> false));
            run();
        }
    }

    void commitWhenTold() {
        commitsByItself = false;
    }

    void commit() {
        if (inputs.loadsTables()) {
            settle(TABLES_LOADING);
        }
        settle(InputLag.NONE);
    }

    /** Commits for a method of the driver that can't do without it. */
    private void commitFor(String method) {
        commit();
        if (hasOpenCalls()) {
            throw new IllegalStateException(
                    "Calls of mapAsync are open: complete their futures, then call " + method + "() again.");
        }
    }

    private boolean hasOpenCalls() {
        return tasks().anyMatch(task -> task.graph().callWaitMs() != Caller.NO_CALLS);
    }

    private void settle(InputLag lag) {
        do {
            commitOnce();
        } while (step(lag));
        commitOnce();
    }

    void crash() {
        close();
        tasks.forEach(task -> task.open(memory));
        run();
    }

    void checkpoint() {
        commitFor("checkpoint");
        tasks.forEach(task -> task.tables.checkpoint(nowMs, true));
    }

    void rebalance() {
        commitFor("rebalance");
        for (DrivenTask task : tasks) {
            task.tables.checkpoint(nowMs, (task.id.partition() + rebalances) % 2 == 0);
        }
        rebalances++;
        crash();
    }

    /** Closes the tasks, and drops their uncommitted work. */
    void close() {
        turns.clear();
        uncommitted.clear();
        tasks.forEach(DrivenTask::close);
    }

    /** Processes the new records, as far as that needs no commit that the test has put off. */
    void run() {
        if (inputs.loadsTables()) {
            run(TABLES_LOADING);
        }
        if (commitsByItself || !inputs.loadsTables()) {
            run(InputLag.NONE);
        }
    }

    private void run(InputLag lag) {
        do {
            if (commitsByItself && commitsEachRecord) {
                takeTurns(lag);
            }
            step(lag);
            if (commitsByItself) {
                commitOnce();
            }
        } while (requireNonNull(global).hasUnreadInput() || tasks.stream().anyMatch(DrivenTask::hasUnreadInput));
    }

    /**
     * Processes the new records one at a time, with a commit after each. No state expires in between: one input record may close a window
     * on both sides of a join, through two repartition topics.
     */
    private void takeTurns(InputLag lag) {
        requireNonNull(global).step(nowMs, lag);
        while (!turns.isEmpty()) {
            MemoryInput input = turns.remove();
            DrivenTask reader = tasks.stream()
                    .filter(task -> task.id.equals(input.task))
                    .findAny()
                    .orElseThrow();
            reader.task().add(input.partition, input.take(1));
            if (input.lag() > 0) {
                turns.add(input);
            }
            reader.process(nowMs, lag);
            commitOnce(chain -> chain.flushWithoutExpiry(() -> false));
        }
    }

    /** Passes new records to the tasks and processes them. Returns whether there were any. */
    private boolean step(InputLag lag) {
        turns.clear();
        boolean processed = requireNonNull(global).step(nowMs, lag);
        for (DrivenTask task : tasks) {
            processed |= task.step(nowMs, lag);
        }
        return processed;
    }

    private void commitOnce() {
        commitOnce(chain -> chain.flush(() -> false));
    }

    private void commitOnce(Predicate<OperatorChain> flush) {
        boolean flushed = true;
        for (DrivenTask task : tasks) {
            flushed &= flush.test(task.chain());
        }
        if (!flushed) {
            return;
        }
        tasks.forEach(task -> task.chain().beforeCommit());
        tasks.forEach(DrivenTask::commit);
        uncommitted.forEach(this::append);
        uncommitted.clear();
    }

    private void append(Output output) {
        log.append(output.partition, output.key, output.value, output.timestampMs, output.headers);
        for (DrivenTask task : tasks) {
            MemoryInput input = task.inputs.get(output.partition);
            if (input != null && input.lag() == 1) {
                turns.add(input);
            }
        }
    }

    private void collect(
            String topic,
            int partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            @Nullable Headers headers) {
        int chosen = partition >= 0 ? partition : log.partitionFor(topic, key, countOf(topic));
        uncommitted.add(new Output(new TopicPartition(topic, chosen), key, value, timestampMs, headers));
    }

    private int countOf(String physicalTopic) {
        return internalCounts.getOrDefault(physicalTopic, partitions);
    }
}
