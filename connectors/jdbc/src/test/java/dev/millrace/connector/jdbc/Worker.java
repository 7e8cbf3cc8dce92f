package dev.millrace.connector.jdbc;

import dev.millrace.rows.contract.SinkStep;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.TargetFigures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;

/** A runtime's side of a sink task: what the task asked of it, and where records that were set aside went. */
public final class Worker implements SinkTaskContext, TableSinkContext {

    final Map<TopicPartition, Long> rewinds = new HashMap<>();
    final List<SinkRecord> setAside = new ArrayList<>();
    final List<String> reasons = new ArrayList<>();
    Set<String> mirrored = Set.of();
    Set<String> stepped = Set.of();
    SinkStep step;
    Map<String, Map<String, String>> logPositions = Map.of();
    final TargetFigures figures = new TargetFigures();
    Set<String> replaced = Set.of();
    Runnable onSetAside = () -> {};
    long timeoutMs = -1;

    /** The id of all topics; null for a worker that knows none. */
    String topicId;

    private final boolean tolerant;

    private Worker(boolean tolerant) {
        this.tolerant = tolerant;
    }

    static Worker strict() {
        return new Worker(false);
    }

    static Worker tolerant() {
        return new Worker(true);
    }

    JdbcSinkTask start(Map<String, String> settings, TopicPartition... partitions) {
        JdbcSinkTask task = new JdbcSinkTask();
        task.initialize(this);
        task.start(settings);
        task.open(List.of(partitions));
        return task;
    }

    static SinkRecord record(long offset, Schema keySchema, Object key, Schema valueSchema, Object value) {
        return new SinkRecord("orders", 0, keySchema, key, valueSchema, value, offset);
    }

    int partitionCount = Integer.MAX_VALUE;

    @Override
    public Map<String, String> topicIdsOf(Collection<TopicPartition> partitions) {
        return topicId == null
                ? Map.of()
                : partitions.stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .collect(Collectors.toMap(topic -> topic, topic -> topicId));
    }

    @Override
    public boolean exists(TopicPartition partition) {
        return partition.partition() < partitionCount;
    }

    @Override
    public Set<String> requestWholeTransactions() {
        return mirrored;
    }

    @Override
    public Set<String> steppedTopics() {
        return stepped;
    }

    @Override
    public SinkStep step() {
        return step;
    }

    @Override
    public Map<String, Map<String, String>> logPositions() {
        return logPositions;
    }

    @Override
    public boolean replace(Set<String> topics) {
        replaced = topics;
        return true;
    }

    @Override
    public Set<String> completed() {
        return step == null ? Set.of() : replaced;
    }

    @Override
    public boolean awaitCorrection(SinkRecord refused) {
        return mirrored.contains(refused.originalTopic());
    }

    @Override
    public Map<String, String> configs() {
        return Map.of();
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
    public void timeout(long ms) {
        timeoutMs = ms;
    }

    @Override
    public Set<TopicPartition> assignment() {
        return Set.of();
    }

    @Override
    public void pause(TopicPartition... partitions) {}

    @Override
    public void resume(TopicPartition... partitions) {}

    @Override
    public void requestCommit() {}

    @Override
    public ErrantRecordReporter errantRecordReporter() {
        if (!tolerant) {
            return null;
        }
        return (record, error) -> {
            onSetAside.run();
            setAside.add(record);
            reasons.add(error.getMessage());
            return CompletableFuture.completedFuture(null);
        };
    }

    @Override
    public PluginMetrics pluginMetrics() {
        return new PluginMetricsImpl(new Metrics(), Map.of());
    }

    @Override
    public TargetFigures figures() {
        return figures;
    }
}
