package dev.millrace.connector.elasticsearch;

import static org.awaitility.Awaitility.await;

import dev.millrace.rows.contract.TableSinkContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;

/** The worker of a sink task: passes records to it, and keeps those that it reports as failed. */
public class Worker implements SinkTaskContext {
    /** Millrace's worker, which tells when a replaced topic is complete. */
    static final class Own extends Worker implements TableSinkContext {
        Set<String> replaced = Set.of();
        Set<String> completed = Set.of();

        Own() {
            super(false);
        }

        @Override
        public boolean replace(Set<String> topics) {
            replaced = topics;
            return true;
        }

        @Override
        public Set<String> completed() {
            return completed;
        }
    }

    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    final List<SinkRecord> setAside = new ArrayList<>();
    final List<String> reasons = new ArrayList<>();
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

    ElasticsearchSinkTask start(String url, String... settings) {
        Map<String, String> all =
                new HashMap<>(Map.of("name", "search", "connection.url", url, "retry.backoff.ms", "1"));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        ElasticsearchSinkTask task = new ElasticsearchSinkTask();
        task.initialize(this);
        task.start(all);
        task.open(List.of(ORDERS));
        return task;
    }

    public static SinkRecord record(long offset, Object key, Object value) {
        return new SinkRecord(
                "orders", 0, null, key, null, value, offset, 1_700_000_000_000L, TimestampType.CREATE_TIME);
    }

    /** Returns the offset that the task lets the worker commit after it has received all records below the given one. */
    static long committed(ElasticsearchSinkTask task, long next) {
        return task.preCommit(Map.of(ORDERS, new OffsetAndMetadata(next)))
                .get(ORDERS)
                .offset();
    }

    /** Waits until the task lets the worker commit the given offset. */
    static void awaitCommitted(ElasticsearchSinkTask task, long next) {
        await().pollInterval(Duration.ofMillis(5)).until(() -> committed(task, next) == next);
    }

    @Override
    public Map<String, String> configs() {
        return Map.of();
    }

    @Override
    public void offset(Map<TopicPartition, Long> offsets) {}

    @Override
    public void offset(TopicPartition partition, long offset) {}

    @Override
    public void timeout(long ms) {}

    @Override
    public Set<TopicPartition> assignment() {
        return Set.of(ORDERS);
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
            synchronized (this) {
                setAside.add(record);
                reasons.add(error.getMessage());
            }
            return CompletableFuture.completedFuture(null);
        };
    }

    @Override
    public PluginMetrics pluginMetrics() {
        return null;
    }
}
