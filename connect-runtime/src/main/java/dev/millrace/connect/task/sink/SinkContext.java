package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.InstanceMetrics;
import dev.millrace.connect.whole.SinkBuffers;
import dev.millrace.rows.contract.SinkStep;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.TargetFigures;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.IllegalWorkerStateException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a sink task to the runtime. Offsets, timeouts and commit requests take effect when the connector's call
 * returns, pauses at once. Task's thread only, except {@link #requestCommit}.
 */
public final class SinkContext implements SinkTaskContext, TableSinkContext {

    private static final long NO_TIMEOUT = -1;

    private final Map<String, String> config;
    private final Consumer<byte[], byte[]> consumer;
    private final @Nullable ErrantRecordReporter reporter;
    private final InstanceMetrics metrics;
    private final TopicIdLookup topicIds;
    private final TargetFigures figures;
    private final Supplier<String> stateFolder;
    private final SinkBuffers buffers;
    private final Predicate<Set<String>> onReplace;
    private final Map<TopicPartition, Long> rewinds = new HashMap<>();
    private final PausedPartitions pauses;
    private long timeoutMs = NO_TIMEOUT;
    private volatile boolean commitRequested;
    private volatile boolean reporterTaken;
    private boolean wholeTransactions;
    private boolean prefersBatches;
    private @Nullable SinkStep step;
    private Set<String> completed = Set.of();
    private Supplier<Map<String, Map<String, String>>> logPositions = Map::of;

    SinkContext(
            SinkTaskSettings settings,
            Consumer<byte[], byte[]> consumer,
            PausedPartitions pauses,
            @Nullable ErrantRecordReporter reporter,
            PluginMetrics metrics,
            SinkBuffers buffers,
            Predicate<Set<String>> onReplace,
            Supplier<String> stateFolder) {
        this.stateFolder = stateFolder;
        this.onReplace = onReplace;
        this.buffers = buffers;
        this.topicIds = settings.topicIds();
        this.figures = settings.counters().target();
        this.config = Map.copyOf(settings.config());
        this.consumer = consumer;
        this.pauses = pauses;
        this.reporter = reporter;
        this.metrics = new InstanceMetrics(metrics);
    }

    @Override
    public Map<String, String> configs() {
        return config;
    }

    @Override
    public void offset(Map<TopicPartition, Long> offsets) {
        rewinds.putAll(offsets);
    }

    @Override
    public void offset(TopicPartition partition, long offset) {
        rewinds.put(partition, offset);
    }

    @Override
    public void timeout(long durationMs) {
        timeoutMs = durationMs;
    }

    @Override
    public Set<TopicPartition> assignment() {
        return consumer.assignment();
    }

    @Override
    public void pause(TopicPartition... partitions) {
        try {
            pauses.pause(List.of(partitions));
        } catch (IllegalStateException e) {
            throw new IllegalWorkerStateException("Only partitions that are assigned to the task can be paused", e);
        }
    }

    @Override
    public void resume(TopicPartition... partitions) {
        try {
            pauses.resume(List.of(partitions));
        } catch (IllegalStateException e) {
            throw new IllegalWorkerStateException("Only partitions that are assigned to the task can be resumed", e);
        }
    }

    @Override
    public void requestCommit() {
        commitRequested = true;
    }

    @Override
    public @Nullable ErrantRecordReporter errantRecordReporter() {
        reporterTaken = true;
        return reporter;
    }

    @Override
    public PluginMetrics pluginMetrics() {
        return metrics;
    }

    /** Returns the known ids of topics by their names. This method is documented for plugins that don't use the contract. */
    public Map<String, Uuid> topicIds(Set<String> topics) {
        return topicIds.idsOf(topics);
    }

    @Override
    public Map<String, String> topicIdsOf(Collection<TopicPartition> partitions) {
        return topicIds(partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet())).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, id -> id.getValue().toString()));
    }

    @Override
    public Set<TopicPartition> begun(Set<TopicPartition> partitions) {
        return committed(partitions).entrySet().stream()
                .filter(commit -> commit.getValue() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Override
    public Map<TopicPartition, Long> committed(Set<TopicPartition> partitions) {
        return consumer.committed(partitions).entrySet().stream()
                .filter(commit -> commit.getValue() != null)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, commit -> commit.getValue().offset()));
    }

    @Override
    public Map<TopicPartition, Long> endsOf(Set<TopicPartition> partitions) {
        try {
            return consumer.endOffsets(partitions, Duration.ofSeconds(5));
        } catch (TimeoutException noLeader) { // One partition without a leader must not hold up the others.
            return Map.of();
        }
    }

    @Override
    public boolean exists(TopicPartition partition) {
        return partition.partition() < consumer.partitionsFor(partition.topic()).size();
    }

    @Override
    public void preferBatches() {
        prefersBatches = true;
    }

    boolean prefersBatches() {
        return prefersBatches;
    }

    @Override
    public Set<String> requestWholeTransactions() {
        wholeTransactions = true;
        return buffers.mirroredTopics();
    }

    @Override
    public Set<String> steppedTopics() {
        return buffers.steppedTopics();
    }

    @Override
    public boolean awaitCorrection(SinkRecord refused) {
        return buffers.awaitCorrection(
                new TopicPartition(refused.originalTopic(), refused.originalKafkaPartition()),
                refused.originalKafkaOffset());
    }

    @Override
    public @Nullable SinkStep step() {
        return step;
    }

    @Override
    public Map<String, Map<String, String>> logPositions() {
        return logPositions.get();
    }

    void setLogPositions(Supplier<Map<String, Map<String, String>>> lookup) {
        logPositions = lookup;
    }

    @Override
    public boolean replace(Set<String> topics) {
        return onReplace.test(topics);
    }

    @Override
    public Set<String> completed() {
        return completed;
    }

    @Override
    public TargetFigures figures() {
        return figures;
    }

    @Override
    public String stateFolder() {
        return stateFolder.get();
    }

    void setBatch(@Nullable SinkStep ofBatch, Set<String> completedTopics) {
        completed = completedTopics;
        step = ofBatch;
    }

    boolean wantsWholeTransactions() {
        return wholeTransactions;
    }

    /** Returns the offsets that the task has requested since the last call. */
    Map<TopicPartition, Long> takeRewinds() {
        Map<TopicPartition, Long> taken = new HashMap<>(rewinds);
        rewinds.clear();
        return taken;
    }

    /** Returns the requested wait before records are delivered again, or {@code otherwise}. */
    long takeTimeout(long otherwise) {
        long taken = timeoutMs;
        timeoutMs = NO_TIMEOUT;
        return taken == NO_TIMEOUT ? otherwise : taken;
    }

    boolean takeCommitRequest() {
        boolean taken = commitRequested;
        commitRequested = false;
        return taken;
    }

    boolean isReporterTaken() {
        return reporterTaken;
    }

    /** Drops the pauses and metrics of a task instance that has stopped. */
    void instanceStopped() {
        pauses.resume(consumer.assignment());
        metrics.clear();
    }

    void revoked(Collection<TopicPartition> partitions) {
        rewinds.keySet().removeAll(partitions);
    }
}
