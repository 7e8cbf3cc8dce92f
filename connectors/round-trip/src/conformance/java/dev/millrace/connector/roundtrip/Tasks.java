package dev.millrace.connector.roundtrip;

import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkConnectorContext;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceConnectorContext;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Runs a connector's one task to its end, as a worker without stored offsets would. A task's failure is thrown. */
final class Tasks {

    private Tasks() {}

    static List<SourceRecord> read(SourceConnector connector, Map<String, String> settings, int count) {
        OffsetStorageReader noOffsets = context(OffsetStorageReader.class, Map.of("offsets", Map.of()));
        Map<String, Object> answers = Map.of("offsetStorageReader", noOffsets, "configs", settings);
        connector.initialize(context(SourceConnectorContext.class, answers));
        SourceTask task = (SourceTask) Utils.newInstance(connector.taskClass());
        task.initialize(context(SourceTaskContext.class, answers));
        List<SourceRecord> records = new ArrayList<>();
        try {
            task.start(taskSettings(connector, settings));
            repeatUntil(connector, "has read " + count + " records", () -> {
                List<SourceRecord> polled = task.poll();
                records.addAll(polled == null ? List.of() : polled);
                return records.size() >= count;
            });
            return records;
        } finally {
            task.stop();
            connector.stop();
        }
    }

    /** Writes records of one partition, whose offsets begin at 0. */
    static void write(
            SinkConnector connector,
            Map<String, String> settings,
            List<SinkRecord> records,
            BiConsumer<SinkRecord, Throwable> deadLetters) {
        TopicPartition partition = new TopicPartition(records.get(0).topic(), 0);
        ErrantRecordReporter reporter = (record, cause) -> {
            deadLetters.accept(record, cause);
            return CompletableFuture.completedFuture(null);
        };
        Map<String, Object> answers =
                Map.of("errantRecordReporter", reporter, "assignment", Set.of(partition), "configs", settings);
        connector.initialize(context(SinkConnectorContext.class, answers));
        SinkTask task = (SinkTask) Utils.newInstance(connector.taskClass());
        task.initialize(context(SinkTaskContext.class, answers));
        Map<TopicPartition, OffsetAndMetadata> end = Map.of(partition, new OffsetAndMetadata(records.size()));
        try {
            task.start(taskSettings(connector, settings));
            task.open(end.keySet());
            task.put(records);
            repeatUntil(connector, "has written all records", () -> {
                task.flush(new HashMap<>(end));
                return end.equals(task.preCommit(new HashMap<>(end)));
            });
            task.close(end.keySet());
        } finally {
            task.stop();
            connector.stop();
        }
    }

    private static Map<String, String> taskSettings(Connector connector, Map<String, String> settings) {
        connector.start(settings);
        repeatUntil(connector, "has a task", () -> !connector.taskConfigs(1).isEmpty());
        return connector.taskConfigs(1).get(0);
    }

    private static void repeatUntil(Connector connector, String condition, Callable<Boolean> step) {
        await(connector.getClass().getSimpleName() + " " + condition)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(step);
    }

    /** Returns a worker's context that answers these methods by their names, and ignores all other calls. */
    private static <T> T context(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getReturnType() == PluginMetrics.class
                        ? context(PluginMetrics.class, Map.of())
                        : answers.get(method.getName())));
    }
}
