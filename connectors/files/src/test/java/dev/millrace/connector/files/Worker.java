package dev.millrace.connector.files;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.TargetFigures;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Runs tasks as a worker does, and keeps their offsets and refused records. */
final class Worker implements OffsetStorageReader {

    static final TopicPartition ROWS = new TopicPartition("rows", 0);

    final List<String> refusals = new ArrayList<>();
    final Map<Object, Object> rewinds = new HashMap<>();

    /** The topics that the next batch completes; null for a worker of Kafka Connect. */
    Set<String> completed;

    int taskIndex;
    int taskCount = 1;
    private final Map<Map<String, ?>, Map<String, Object>> offsets = new HashMap<>();
    private final Map<String, String> common;

    Worker() {
        this(Map.of());
    }

    Worker(Map<String, String> common) {
        this.common = common;
    }

    Map<String, String> settings(Object... namesAndValues) {
        Map<String, String> settings =
                new HashMap<>(Map.of("name", "test", "topic", "rows", "empty.poll.wait.ms", "1"));
        settings.putAll(common);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            settings.put(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
        }
        return settings;
    }

    SourceTask start(SourceConnector connector, Object input, Object... more) {
        Map<String, String> settings = settings(more);
        settings.put("input.path", input.toString());
        connector.start(settings);
        SourceTask task = (SourceTask) Utils.newInstance(connector.taskClass());
        task.initialize(context(SourceTaskContext.class));
        task.start(connector.taskConfigs(taskCount).get(taskIndex));
        return task;
    }

    List<SourceRecord> read(SourceConnector connector, Object input, Object... more) throws InterruptedException {
        SourceTask task = start(connector, input, more);
        try {
            return drain(task);
        } finally {
            task.stop();
        }
    }

    static List<SourceRecord> drain(SourceTask task) throws InterruptedException {
        List<SourceRecord> records = new ArrayList<>();
        for (List<SourceRecord> batch = task.poll(); batch != null; batch = task.poll()) {
            records.addAll(batch);
        }
        return records;
    }

    void commit(SourceRecord record) {
        offsets.put(record.sourcePartition(), new HashMap<>(record.sourceOffset()));
    }

    SinkTask start(SinkConnector connector, Object output, Object... more) {
        Map<String, String> settings = settings(more);
        settings.put("output.path", output.toString());
        SinkTask task = (SinkTask) Utils.newInstance(connector.taskClass());
        task.initialize(context(SinkTaskContext.class));
        task.start(settings);
        task.open(List.of(ROWS));
        return task;
    }

    void write(SinkConnector connector, Object output, List<?> values, Object... more) {
        SinkTask task = start(connector, output, more);
        task.put(records(values)
                .subList(((Number) Objects.requireNonNullElse(rewinds.remove(ROWS), 0)).intValue(), values.size()));
        task.flush(Map.of());
        task.stop();
    }

    static List<SinkRecord> records(List<?> values) {
        return IntStream.range(0, values.size())
                .mapToObj(i -> record(i, i, values.get(i)))
                .toList();
    }

    static SinkRecord record(long offset, Object key, Object value) {
        return new SinkRecord(
                ROWS.topic(),
                0,
                null,
                key,
                value instanceof Struct struct ? struct.schema() : null,
                value,
                offset,
                1_772_366_400_000L + offset,
                TimestampType.CREATE_TIME);
    }

    /** Returns the values as JSON with single quotes, and a dead letter as its line and reason. */
    static List<String> texts(List<SourceRecord> records) throws ValueException {
        List<String> texts = new ArrayList<>();
        for (SourceRecord record : records) {
            texts.add(
                    record.value() instanceof Struct
                            ? new JsonWriter(ValueText.COMPACT)
                                    .text(null, record.value())
                                    .replace('"', '\'')
                            : record.headers().lastWithName("json.line").value() + " "
                                    + record.headers()
                                            .lastWithName("json.reason")
                                            .value());
        }
        return texts;
    }

    /** Returns the files that readers see, relative to a folder. */
    static List<String> files(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.filter(Files::isRegularFile)
                    .map(path -> folder.relativize(path).toString())
                    .filter(name -> !("/" + name).contains("/."))
                    .sorted()
                    .toList();
        }
    }

    private <T> T context(Class<T> type) {
        ErrantRecordReporter reporter = (record, cause) -> {
            refusals.add(cause.getMessage());
            return CompletableFuture.completedFuture(null);
        };
        Class<?>[] types = completed == null ? new Class<?>[] {type} : new Class<?>[] {type, TableSinkContext.class};
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), types, (proxy, method, arguments) -> switch (method.getName()) {
                    case "offsetStorageReader" -> this;
                    case "errantRecordReporter" -> reporter;
                    case "offset" -> rewinds.put(arguments[0], arguments[1]);
                    case "topicIdsOf" -> Map.of();
                    case "figures" -> new TargetFigures();
                    case "replace" -> true;
                    case "completed" -> completed;
                    default -> null;
                }));
    }

    @Override
    public <T> Map<String, Object> offset(Map<String, T> partition) {
        return offsets.get(partition);
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        return partitions.stream()
                .distinct()
                .filter(offsets::containsKey)
                .collect(Collectors.toMap(partition -> partition, offsets::get));
    }
}
