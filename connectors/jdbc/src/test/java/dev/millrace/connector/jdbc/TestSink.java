package dev.millrace.connector.jdbc;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Sink tasks on a database, and a connection of its own that prepares tables and looks at them. */
final class TestSink implements AutoCloseable {

    static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    final String url;
    final Handle database;
    private final List<JdbcSinkTask> tasks = new ArrayList<>();

    TestSink(String url) {
        this.url = url;
        this.database = Jdbi.open(url);
    }

    /** @param settings for the URL, such as {@code ;DATABASE_TO_LOWER=TRUE} */
    static TestSink onH2(String settings) {
        return new TestSink(TestDatabase.H2.newDatabase() + settings);
    }

    static TestSink on(TestDatabase database) {
        return new TestSink(database.newDatabase());
    }

    Map<String, String> settings(String... keysAndValues) {
        Map<String, String> settings = new HashMap<>();
        settings.put("name", "warehouse");
        settings.put("connection.url", url);
        settings.put("auto.create", "true");
        settings.put("quote.sql.identifiers", "never");
        settings.put("connection.attempts", "1");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return settings;
    }

    JdbcSinkTask start(Worker worker, String... settings) {
        JdbcSinkTask task = worker.start(settings(settings), PARTITION);
        tasks.add(task);
        return task;
    }

    <T> T catalog(Function<Catalog, T> question) {
        try (Database own = Database.connect(new JdbcSinkConfig(settings()).connection())) {
            return question.apply(own.catalog());
        }
    }

    /** Each row's values; a single value stands for itself. */
    List<Object> rows(String sql) {
        return database.createQuery(sql)
                .map((row, context) -> {
                    List<Object> values = new ArrayList<>();
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        values.add(row.getObject(i));
                    }
                    return values.size() == 1 ? values.get(0) : values;
                })
                .list();
    }

    /** Each row's values as text, separated by blanks. */
    List<String> texts(String sql) {
        return database.createQuery(sql)
                .map((row, context) -> {
                    StringJoiner values = new StringJoiner(" ");
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        values.add(row.getString(i));
                    }
                    return values.toString();
                })
                .list();
    }

    static List<Object> row(Object... values) {
        return Arrays.asList(values);
    }

    /** @param fields name, schema and value of each */
    static SinkRecord record(long offset, Object... fields) {
        SchemaBuilder schema = SchemaBuilder.struct();
        for (int i = 0; i < fields.length; i += 3) {
            schema.field((String) fields[i], (Schema) fields[i + 1]);
        }
        Struct value = new Struct(schema.build());
        for (int i = 0; i < fields.length; i += 3) {
            value.put((String) fields[i], fields[i + 2]);
        }
        return Worker.record(offset, null, null, value.schema(), value);
    }

    /** A record without a schema. */
    static SinkRecord plain(long offset, Map<String, Object> value) {
        return Worker.record(offset, null, null, null, value);
    }

    @Override
    public void close() {
        tasks.forEach(JdbcSinkTask::stop);
        database.close();
    }
}
