package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.source.JdbcSourceTask;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.LogStatus;
import dev.millrace.rows.contract.MirrorOffsetReader;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import dev.millrace.testing.Patience;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Runs a source task as a worker with exactly-once support does: the records of a poll are stored with their offsets. */
final class TestSource implements SourceTaskContext, MirrorOffsetReader, AutoCloseable {

    final Map<String, String> settings = new HashMap<>();
    final Map<Map<String, ?>, Map<String, ?>> offsets = new ConcurrentHashMap<>();

    /** That of a worker that compares rows; null for Kafka Connect. */
    String cluster = "";

    Duration retried = Duration.ZERO;

    boolean prefersBatches;
    int batchedRows;
    private TableSourceTask task;

    /** Takes settings as NAME=VALUE. */
    TestSource(String url, String... more) {
        set(
                "connection.url=" + url,
                "poll.interval.ms=10",
                "incrementing.delay.interval.ms=0",
                "timestamp.delay.interval.ms=0");
        set(more);
    }

    TestSource set(String... more) {
        for (String setting : more) {
            String[] parts = setting.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        return this;
    }

    /** Starts a task at the stored offsets. Records that the last one has read ahead are lost. */
    TestSource start() {
        close();

        task = new JdbcSourceTask();
        task.initialize(this);
        if (prefersBatches) {
            task.preferBatches();
        }
        if (cluster != null && Mirror.isEnabled(settings)) {
            task.initializeMirror(cluster, retried);
        }
        task.start(settings);
        return this;
    }

    List<SourceRecord> poll() {
        try {
            List<SourceRecord> records = cluster == null
                    ? Objects.requireNonNullElse(task.poll(), List.of())
                    : task.read().stream().flatMap(this::records).toList();
            records.forEach(record -> offsets.put(record.sourcePartition(), record.sourceOffset()));
            return records.stream()
                    .filter(record -> !isClaim(record.sourcePartition()))
                    .toList();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public List<String> writtenTopics() {
        return offsets.keySet().stream()
                .map(partition -> (String) partition.get(Mirror.PARTITION))
                .filter(name -> name != null && !name.startsWith("#"))
                .toList();
    }

    static boolean isClaim(Map<String, ?> partition) {
        return String.valueOf(partition.get(Mirror.PARTITION)).startsWith(Mirror.CLAIM_PREFIX);
    }

    /** An event without rows becomes the value of a record without a topic, so that a test sees all in one list. */
    private Stream<SourceRecord> records(SourceEvent event) {
        var offset = new SourceEvent.Offset(Map.of(), Map.of());
        if (event instanceof SourceEvent.Rows rows) {
            batchedRows += rows.records() instanceof ColumnarSourceRecords batch ? batch.size() : 0;
            return rows.records().stream();
        } else if (event instanceof SourceEvent.Changes changes) {
            return changes.records().stream();
        } else if (event instanceof SourceEvent.Offset stored) {
            offset = stored;
        } else if (event instanceof SourceEvent.Progress progress) {
            offset = progress.offset();
        } else if (event instanceof SourceEvent.CompareAside compare) {
            offset = compare.done();
        }
        return Stream.of(new SourceRecord(offset.partition(), offset.value(), null, null, event));
    }

    /** Polls until there are at least as many records. */
    List<SourceRecord> read(int count) {
        return readUntil(records -> records.size() >= count);
    }

    /** Polls until a task that has just started has read its tables to their end. */
    List<SourceRecord> readAll() {
        return readUntil(records -> isCaughtUp());
    }

    /** Does the same without keeping the records. */
    void forEach(Consumer<SourceRecord> action) {
        readUntil(records -> {
            records.forEach(action);
            records.clear();
            return isCaughtUp();
        });
    }

    /** Polls until the task has seen new rows and has had time to return them. */
    List<SourceRecord> readWhileHeldBack() {
        List<SourceRecord> records = readUntil(read -> !read.isEmpty() || !isCaughtUp());
        for (int i = 0; i < 3; i++) {
            records.addAll(poll());
        }
        return records;
    }

    Object declaredTopics() {
        return String.join(",", task.topics());
    }

    long remainingRecords() {
        return task.remainingRows();
    }

    Map<String, LogStatus.Phase> phases() {
        return task.logStatus().phases();
    }

    long delayMs() {
        return task.logStatus().delayMs();
    }

    boolean isCaughtUp() {
        return task.isCaughtUp();
    }

    List<SourceRecord> readUntil(Predicate<List<SourceRecord>> enough) {
        Instant deadline = Instant.now().plus(Patience.LIMIT);
        List<SourceRecord> records = new ArrayList<>();
        while (!enough.test(records)) {
            assertThat(Instant.now())
                    .as("time after %d records", records.size())
                    .isBefore(deadline);
            records.addAll(poll());
        }
        return records;
    }

    /** Returns a field in any letter case, since H2 folds names to capitals. */
    static Object field(SourceRecord record, String name) {
        Struct value = (Struct) record.value();
        return value.get(value.schema().field(name) == null ? name.toUpperCase(Locale.ROOT) : name);
    }

    static List<Integer> ids(List<SourceRecord> records) {
        return records.stream()
                .map(record -> ((Number) field(record, "id")).intValue())
                .toList();
    }

    @Override
    public void close() {
        if (task != null) {
            task.stop();
        }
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
        return null;
    }

    @Override
    public <T> Map<String, Object> offset(Map<String, T> partition) {
        return offsets.containsKey(partition) ? new HashMap<>(offsets.get(partition)) : null;
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        return partitions.stream()
                .filter(offsets::containsKey)
                .collect(Collectors.toMap(partition -> partition, this::offset));
    }
}
