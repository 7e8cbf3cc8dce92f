package dev.millrace.connector.csv.sink;

import dev.millrace.connector.storage.store.local.FileOpener;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.TargetFigures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;

/** The worker of a sink task, with a clock that tests move, and the folder that the task writes to. */
public final class SinkWorker implements SinkTaskContext, TableSinkContext {
    private final TargetFigures figures = new TargetFigures();

    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    final Path output;
    final Map<TopicPartition, Long> rewinds = new HashMap<>();
    final List<String> reasons = new ArrayList<>();
    long nowMs;
    Map<String, String> topicIds = Map.of();
    FileOpener opener = FileOpener.DISK;
    private final boolean tolerant;

    private SinkWorker(Path output, boolean tolerant) {
        this.output = output;
        this.tolerant = tolerant;
    }

    static SinkWorker strict(Path output) {
        return new SinkWorker(output, false);
    }

    /** Sets failed records aside. */
    static SinkWorker tolerant(Path output) {
        return new SinkWorker(output, true);
    }

    CsvSinkTask start(String... settings) {
        return startWith(List.of(ORDERS), settings);
    }

    CsvSinkTask startWith(Collection<TopicPartition> partitions, String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("name", "export", "output.path", output.toString()));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        rewinds.keySet().removeAll(partitions);
        CsvSinkTask task = new CsvSinkTask(() -> nowMs, opener);
        task.initialize(this);
        task.start(all);
        task.open(partitions);
        return task;
    }

    static SinkRecord record(long offset, Object value) {
        return record(offset, null, value);
    }

    static SinkRecord record(long offset, Schema schema, Object value) {
        return new SinkRecord(
                ORDERS.topic(),
                ORDERS.partition(),
                Schema.STRING_SCHEMA,
                "k" + offset,
                schema,
                value,
                offset,
                1_700_000_000_000L + offset,
                TimestampType.CREATE_TIME);
    }

    /** Returns texts as records with the given offsets. */
    static List<SinkRecord> records(long from, long to) {
        List<SinkRecord> records = new ArrayList<>();
        for (long offset = from; offset < to; offset++) {
            records.add(record(offset, "row " + offset));
        }
        return records;
    }

    /** Returns the offset that the task lets the worker commit after it has received all records below the given one. */
    static long committed(CsvSinkTask task, long next) {
        return task.preCommit(Map.of(ORDERS, new OffsetAndMetadata(next)))
                .get(ORDERS)
                .offset();
    }

    static void close(CsvSinkTask task) {
        task.close(List.of(ORDERS));
        task.stop();
    }

    /** Returns the text of all files that readers see, by name. */
    Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        for (Path file : paths(false)) {
            try {
                files.put(output.relativize(file).toString(), Files.readString(file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }

    /** Returns the temporary files. */
    List<Path> temporaryFiles() {
        return paths(true);
    }

    private List<Path> paths(boolean isTemporary) {
        try (Stream<Path> paths = Files.walk(output)) {
            return paths.filter(Files::isRegularFile)
                    .filter(path -> !path.startsWith(output.resolve(".csv-sink")))
                    .filter(path -> path.getFileName().toString().startsWith(".") == isTemporary)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Map<String, String> topicIdsOf(Collection<TopicPartition> partitions) {
        return topicIds;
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
            reasons.add(error.getMessage());
            return CompletableFuture.completedFuture(null);
        };
    }

    @Override
    public PluginMetrics pluginMetrics() {
        throw new UnsupportedOperationException();
    }

    @Override
    public TargetFigures figures() {
        return figures;
    }
}
