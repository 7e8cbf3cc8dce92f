package dev.millrace.connector.elasticsearch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.connect.connector.ConnectorContext;
import org.apache.kafka.connect.source.SourceConnectorContext;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.source.TransactionContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.awaitility.Awaitility;

/** The worker of a source: starts connector and tasks, and stores the offsets of records. */
final class SourceWorker implements SourceConnectorContext, SourceTaskContext, OffsetStorageReader, AutoCloseable {

    /** The last record of each transaction that a task has ended. */
    final List<SourceRecord> transactionEnds = new ArrayList<>();

    private final Map<String, String> settings = new HashMap<>();
    private final Map<Map<String, ?>, Map<String, Object>> offsets = new HashMap<>();
    private final List<ElasticsearchSourceTask> tasks = new ArrayList<>();
    private final CountDownLatch reconfiguration = new CountDownLatch(1);
    private ElasticsearchSourceConnector connector;

    SourceWorker(String url, String... more) {
        settings.putAll(Map.of(
                "name",
                "documents",
                "connection.url",
                url,
                "delay.interval.ms",
                "0",
                "poll.interval.ms",
                "20",
                "index.poll.interval.ms",
                "50",
                "retry.backoff.ms",
                "1"));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
    }

    /** Starts the connector and its tasks, after the records that are stored. */
    SourceWorker start(int tasksMax) {
        connector = new ElasticsearchSourceConnector();
        connector.initialize((ConnectorContext) this);
        connector.start(settings);
        List<Map<String, String>> configs = Awaitility.await()
                .pollDelay(Duration.ZERO)
                .until(() -> connector.taskConfigs(tasksMax), found -> !found.isEmpty());
        for (Map<String, String> config : configs) {
            ElasticsearchSourceTask task = new ElasticsearchSourceTask();
            task.initialize(this);
            task.start(config);
            tasks.add(task);
        }
        return this;
    }

    int taskCount() {
        return tasks.size();
    }

    /** Returns records until there are as many as expected; the caller stores them. */
    List<SourceRecord> read(int count) {
        List<SourceRecord> records = new ArrayList<>();
        Awaitility.await().until(() -> {
            for (ElasticsearchSourceTask task : tasks) {
                List<SourceRecord> batch = task.poll();
                records.addAll(batch == null ? List.of() : batch);
            }
            return records.size() >= count;
        });
        return records;
    }

    /** Returns all records up to the first poll of each task that finds no more. */
    List<SourceRecord> readAll() throws InterruptedException {
        List<SourceRecord> records = new ArrayList<>();
        for (ElasticsearchSourceTask task : tasks) {
            for (List<SourceRecord> batch = task.poll(); batch != null; batch = task.poll()) {
                records.addAll(batch);
            }
        }
        return records;
    }

    /** Stores the offsets of records, as a JSON converter returns them. */
    void store(Collection<SourceRecord> records) {
        records.forEach(record -> offsets.put(record.sourcePartition(), new HashMap<>(record.sourceOffset())));
    }

    /** Waits until the connector wants its tasks to be configured again. */
    void awaitReconfiguration() throws InterruptedException {
        reconfiguration.await();
    }

    void stop() {
        tasks.forEach(ElasticsearchSourceTask::stop);
        tasks.clear();
        if (connector != null) {
            connector.stop();
        }
    }

    @Override
    public void close() {
        stop();
    }

    @Override
    public void requestTaskReconfiguration() {
        reconfiguration.countDown();
    }

    @Override
    public void raiseError(Exception error) {
        throw new AssertionError(error);
    }

    @Override
    public Map<String, String> configs() {
        return settings;
    }

    @Override
    public OffsetStorageReader offsetStorageReader() {
        return this;
    }

    @Override
    public PluginMetrics pluginMetrics() {
        return new PluginMetricsImpl(new Metrics(), Map.of());
    }

    @Override
    public TransactionContext transactionContext() {
        return new TransactionContext() {
            @Override
            public void commitTransaction() {
                throw new UnsupportedOperationException();
            }

            @Override
            public void commitTransaction(SourceRecord record) {
                transactionEnds.add(record);
            }

            @Override
            public void abortTransaction() {
                throw new UnsupportedOperationException();
            }

            @Override
            public void abortTransaction(SourceRecord record) {
                throw new UnsupportedOperationException();
            }
        };
    }

    @Override
    public <T> Map<String, Object> offset(Map<String, T> partition) {
        return offsets.get(partition);
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        Map<Map<String, T>, Map<String, Object>> found = new HashMap<>();
        partitions.forEach(partition -> found.put(partition, offsets.get(partition)));
        return found;
    }
}
