package dev.millrace.connector.jdbc;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sink.Sink;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.WarningListener;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Headers;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;

/** Copies from a source to a sink with the short form's settings. Each run starts both tasks, and its topics keep their records. */
final class Copy implements AutoCloseable {

    final Handle from;
    final Handle to;
    final TestSource source;
    final Map<String, String> sink = new HashMap<>();
    final Map<String, List<SinkRecord>> topics = new LinkedHashMap<>();
    final LoggedWarnings warnings = new LoggedWarnings(JdbcSinkTask.class);
    String topicId = "first";
    private final boolean mixesTypes;

    Copy(String fromUrl, String toUrl) {
        WarningListener.OF_THREAD.set(new WarningListener() {
            @Override
            public void onRaised(Problem warning, Logger log) {
                log.warn("{}", warning);
            }

            /** A test that expects no warning expects no note either. */
            @Override
            public void onNoted(Problem note, Logger log) {
                log.warn("note: {}", note);
            }
        });
        from = Jdbi.open(fromUrl);
        to = Jdbi.open(toUrl);
        source = new TestSource(
                        fromUrl,
                        "mode=auto",
                        "pk.mode=auto",
                        "poll.interval.ms=-1",
                        "timestamp.granularity=exact_local")
                .set("table.name.header=true", "table.definition.header=true", "table.description=true");
        sink.putAll(Map.of("name", "copy", "connection.url", toUrl, "pk.mode", "auto", "insert.mode", "upsert"));
        sink.put("exactly.once.offset.reset", "earliest");
        Stream.of(
                        "auto.create",
                        "auto.evolve",
                        "auto.evolve.required",
                        "delete.enabled",
                        "table.description",
                        "connection.validate")
                .forEach(setting -> sink.put(setting, "true"));
        mixesTypes = fromUrl.startsWith("jdbc:sqlite:") && toUrl.startsWith("jdbc:sqlite:");
    }

    /** Runs statements that end in a semicolon and a line break. */
    static void execute(Handle database, String script) {
        Stream.of(script.split(";\n")).filter(sql -> !sql.isBlank()).forEach(sql -> Engine.execute(database, sql));
    }

    static List<String> texts(Handle database, String query) {
        return database.createQuery(query)
                .map((row, context) -> {
                    StringJoiner values = new StringJoiner(" ");
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        values.add(row.getString(i));
                    }
                    return values.toString();
                })
                .list();
    }

    Copy read() {
        source.set("mixed.types=" + mixesTypes);
        sink.put("mixed.types", String.valueOf(mixesTypes));
        for (SourceRecord record : source.start().readAll()) {
            add(
                    record.topic(),
                    record.keySchema(),
                    record.key(),
                    record.valueSchema(),
                    record.value(),
                    record.headers());
        }
        return this;
    }

    /** Adds a row of a source that tells no definitions. */
    Copy add(String topic, int id, Schema type, Object value) {
        Schema schema = SchemaBuilder.struct()
                .field("id", Schema.INT32_SCHEMA)
                .field("v", type)
                .build();
        Headers headers = new ConnectHeaders().add(KeyColumn.header("id"));
        add(
                topic,
                Schema.INT32_SCHEMA,
                id,
                schema,
                new Struct(schema).put("id", id).put("v", value),
                headers);
        return this;
    }

    /** Adds a change of the table t, whose only column is a decimal of any scale. */
    Copy addDecimalKey(String number, boolean deletes) throws ValueException {
        Schema decimal =
                ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build();
        Schema schema = SchemaBuilder.struct().field("id", decimal).build();
        Struct row = new Struct(schema).put("id", ConnectValues.toConnect(decimal, new BigDecimal(number)));
        add("t", schema, row, deletes ? null : schema, deletes ? null : row, new ConnectHeaders());
        return this;
    }

    void add(String name, Schema keySchema, Object key, Schema schema, Object value, Headers headers) {
        List<SinkRecord> topic = topics.computeIfAbsent(name, absent -> new ArrayList<>());
        topic.add(new SinkRecord(
                name, 0, keySchema, key, schema, value, topic.size(), null, TimestampType.NO_TIMESTAMP_TYPE, headers));
    }

    void run() {
        read().write();
    }

    void write() {
        write(Sink.Host.JVM, task -> task.flush(Map.of()));
    }

    /** Delivers the records beyond the sink's offsets, and stops the task after an action. */
    void write(Sink.Host host, Consumer<JdbcSinkTask> atEnd) {
        Worker worker = Worker.strict();
        worker.topicId = topicId;
        JdbcSinkTask task = new JdbcSinkTask(host);
        task.initialize(worker);
        task.start(sink);
        try {
            task.open(topics.keySet().stream()
                    .map(topic -> new TopicPartition(topic, 0))
                    .toList());
            topics.forEach((topic, records) -> task.put(records.subList(
                    worker.rewinds.get(new TopicPartition(topic, 0)).intValue(), records.size())));
            atEnd.accept(task);
        } finally {
            task.stop();
        }
    }

    /** Delivers the records of all topics in one batch, as the changes of a mirror. */
    void writeWhole(Worker worker) {
        worker.topicId = topicId;
        worker.mirrored = topics.keySet();
        JdbcSinkTask task = worker.start(
                sink,
                topics.keySet().stream()
                        .map(topic -> new TopicPartition(topic, 0))
                        .toArray(TopicPartition[]::new));
        try {
            task.put(topics.values().stream()
                    .flatMap(List::stream)
                    .filter(record -> record.kafkaOffset() >= worker.rewinds.get(new TopicPartition(record.topic(), 0)))
                    .toList());
        } finally {
            task.stop();
        }
    }

    /** Returns the sink's verdict on the tables that were read. */
    List<String> check() {
        return new JdbcSinkConnector()
                        .check(
                                sink,
                                topics.values().stream()
                                        .map(records -> records.get(0))
                                        .map(first -> first.newRecord(
                                                first.topic(),
                                                0,
                                                first.keySchema(),
                                                null,
                                                first.valueSchema(),
                                                null,
                                                null))
                                        .map(Table::new)
                                        .toList())
                        .stream()
                        .map(problem -> (problem.isWarning() ? "warning: " : "") + problem)
                        .toList();
    }

    @Override
    public void close() {
        source.close();
        warnings.close();
        WarningListener.OF_THREAD.remove();
        from.close();
        to.close();
    }
}
