package dev.millrace.streams.runtime;

import dev.millrace.rows.position.Positions;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.config.StandbySettings;
import dev.millrace.streams.config.StateSettings;
import dev.millrace.streams.disk.LocalState;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.disk.StateDirectory;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.plan.InputPlan;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.LocalRoute;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopicLayout;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.count.DroppedRecords;
import dev.millrace.streams.process.count.InputGaps;
import dev.millrace.streams.process.progress.QueryClock;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.runtime.commit.FutureTimestamps;
import dev.millrace.streams.runtime.group.GroupView;
import dev.millrace.streams.runtime.input.HostedInput;
import dev.millrace.streams.runtime.input.InputLimits;
import dev.millrace.streams.runtime.input.InputStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shared by the threads of a running application. Immutable except for the counters and the progress of the input, which are thread-safe. */
public final class Engine {

    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    final Settings settings;
    final FrontEnd frontEnd;
    final TopicLayout topics;
    final String processId;
    final Clients clients;
    final StateSettings stateSettings;

    /** Null without standbys and warm-ups. */
    final @Nullable StandbySettings standbySettings;

    final StateDirectory state;
    private final Counters counters;
    private final Map<Integer, Throwable> retried = new ConcurrentHashMap<>();
    private final Set<String> internalTopics = new HashSet<>();
    final Clock clock;
    final long startWallClockMs = System.currentTimeMillis();
    final BooleanSupplier paused;

    final InputPlan inputPlan;
    final List<LocalRoute> localRoutes;
    final WatermarkPlan watermarkPlan;
    final FutureTimestamps futureTimestamps;
    final @Nullable HostedInput hostedInput;

    /** Null unless the application is a query that has ticks. */
    final @Nullable Ticks ticks;

    /** The limits of the step that a thread has last begun; null until the threads know them. */
    volatile @Nullable InputLimits inputLimits;

    /** Published by the {@link InputWatcher}. */
    volatile InputStatus input = InputStatus.NONE;

    /** Whether the input is known to be finite from the start, and whether a caller waits for its end. Set by the {@link InputWatcher}. */
    volatile boolean expectsEnd;

    volatile boolean awaitsEnd;

    /** The offsets up to which this instance has read the topics of its global stores. */
    final Map<TopicPartition, Long> globalOffsets = new ConcurrentHashMap<>();

    public Engine(
            Settings settings,
            FrontEnd frontEnd,
            String processId,
            Counters counters,
            Clock clock,
            BooleanSupplier paused,
            Hosting hosting) {
        this.paused = paused;
        this.hostedInput = hosting.input();
        this.inputLimits = hostedInput == null ? InputLimits.NONE : null;
        this.settings = settings;
        this.frontEnd = frontEnd;
        this.topics = frontEnd.topics();
        this.inputPlan = topics.inputPlan();
        this.watermarkPlan = topics.watermarkPlan();
        this.futureTimestamps = FutureTimestamps.of(topics, inputPlan.time());
        this.processId = processId;
        this.clients = new Clients(settings, frontEnd, processId, hosting);
        this.localRoutes = clients.partitionsByHash() ? frontEnd.localRoutes() : List.of();
        this.stateSettings = StateSettings.parse(settings.given());
        this.standbySettings = StandbySettings.parse(settings.given());
        MemoryBudget shared = settings.given().containsKey(StateSettings.MEMORY_MAX_BYTES) ? null : hosting.memory();
        this.state = new StateDirectory(
                LocalState.folder(settings.stateDir(), settings.applicationId(), processId),
                shared != null
                        ? shared
                        : new MemoryBudget(
                                stateSettings.memoryBytesMax(),
                                Runtime.getRuntime().maxMemory()));
        this.counters = counters;
        internalTopics.addAll(topics.repartitionTopics());
        topics.operators()
                .forEach(operator -> internalTopics.addAll(operator.changelogs().keySet()));
        if (topics instanceof InternalTopics own) {
            internalTopics.addAll(own.heldChangelogs());
        }
        this.clock = clock;
        this.ticks = settings.given().get(Settings.QUERY_TICK_MS) instanceof Long intervalMs
                ? new Ticks(
                        intervalMs,
                        startWallClockMs,
                        hostedInput == null ? null : hostedInput.positions(),
                        () -> input.finite())
                : null;
    }

    long lastTickMs(long nowMs) {
        return ticks == null ? QueryClock.UNKNOWN : ticks.lastTickMs(nowMs);
    }

    /** Kept for programs built with the first version of the library. */
    public Engine(Settings settings, InternalTopics topics, String processId, Counters counters) {
        this(
                settings,
                new DslFrontEnd(settings, topics),
                processId,
                counters,
                new SystemClock(),
                () -> false,
                Hosting.NONE);
    }

    /**
     * Builds each sub-topology once, so that a missing serde fails the constructor of the application.
     *
     * @throws dev.millrace.streams.errors.TopologyException naming the operator
     */
    public static void check(Settings settings, InternalTopics topics) {
        var blueprint = new TaskBlueprint(topics, settings.defaults(), settings.failurePolicy(), 0, new Counters());
        RecordCollector nowhere = (topic, partition, key, value, timestampMs, headers) -> {};
        var subs = new ArrayList<>(topics.plan().subTopologies());
        if (subs.isEmpty() && !topics.globalTopics().isEmpty()) {
            throw new TopologyException("The topology has only global tables: add a stream that joins them.");
        }
        subs.add(topics.plan().globalSubTopology());
        for (SubTopology sub : subs) {
            var partitions = new HashMap<TopicPartition, Long>();
            sub.sourceTopics().forEach(topic -> partitions.put(new TopicPartition(topics.physical(topic), 0), -1L));
            var tried = new StreamTask(new TaskId(sub.id(), 0), sub, blueprint, nowhere, partitions);
            LOG.debug(
                    "Sub-topology {} can be built, with {} changelogs.",
                    sub.id(),
                    tried.graph().changelogs().size());
        }
    }

    public Clients clients() {
        return clients;
    }

    /** Returns the topics, with the names under which the application continues those of an earlier topology. */
    public TopicLayout topics() {
        return topics;
    }

    public String processId() {
        return processId;
    }

    /** Returns whether the settings ask for standbys or warm-ups. */
    public boolean hasStandbys() {
        return standbySettings != null;
    }

    public GroupView group() {
        return clients.group;
    }

    /** Returns the records that this instance has taken from the input topics, without the repartition topics and global tables. */
    public long inputRecords() {
        return counters.read.sumWithout(internalTopics);
    }

    /** Returns the records that this instance has sent to the output topics, without the internal topics and dead letters. */
    public long outputRecords() {
        long deadLetters = counters.deadLettered.sum(); // First, since a dead letter is counted after it is sent.
        return counters.written.sumWithout(internalTopics) - deadLetters;
    }

    /** See {@link Counters#droppedAfterEnd}. */
    public long droppedAfterEnd() {
        return counters.droppedAfterEnd.sum();
    }

    public InputGaps inputGaps() {
        return counters.gaps;
    }

    public DroppedRecords droppedRecords() {
        return counters.dropped;
    }

    /** Notes that a thread begins again at its last commit, or is replaced. Any thread. */
    public void onRetry(int thread, Throwable cause) {
        retried.put(thread, cause);
    }

    /** Notes that a thread has committed, or has nothing left to do. */
    void onProgress(int thread) {
        retried.remove(thread);
    }

    /** Returns the error of a thread that has made no progress since. Any thread. */
    public Optional<Throwable> retriedError() {
        return retried.values().stream().findFirst();
    }

    Counters counters() {
        return counters;
    }

    /** Returns the input and repartition topics, by their names on the broker. */
    Set<String> inputTopics() {
        var names = new TreeSet<>(topics.externalInputs());
        names.addAll(topics.repartitionTopics());
        return names;
    }

    boolean hasPositions(String topic) {
        return hostedInput != null && hostedInput.positions().kindOf(topic) != Positions.Kind.PLAIN;
    }

    TaskId taskOf(TopicPartition partition) {
        Integer sub = topics.subTopologyOf(partition.topic());
        if (sub == null) {
            throw new IllegalArgumentException("Nothing reads " + partition);
        }
        return new TaskId(sub, partition.partition());
    }

    /** Reads the system's clock at each call. */
    private static final class SystemClock implements Clock {

        @Override
        public long nowMs() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public long roughlyNowMs() {
            return nowMs();
        }
    }
}
