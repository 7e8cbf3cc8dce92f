package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.BOOLEAN_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.jdbc.confluent.ConfluentJdbcSinkConnector;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs configs of Confluent's JDBC sink. */
class ConfluentSinkTest {

    private final ConfluentJdbcSinkConnector connector = new ConfluentJdbcSinkConnector();
    private TestSink sink = TestSink.onH2(";DATABASE_TO_LOWER=TRUE");
    private JdbcSinkTask task;

    @AfterEach
    void stop() {
        if (task != null) {
            task.stop();
        }
        sink.close();
    }

    /** Takes settings as NAME=VALUE. */
    private Map<String, String> config(String... settings) {
        Map<String, String> config = new HashMap<>(Map.of("name", "moved", "connection.url", sink.url));
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            config.put(parts[0], parts[1]);
        }
        return config;
    }

    private List<String> errors(String... settings) {
        return connector.validate(config(settings)).configValues().stream()
                .flatMap(value -> value.errorMessages().stream())
                .toList();
    }

    private void write(SinkRecord record, String... settings) {
        connector.start(config(settings));
        task = Worker.strict().start(connector.taskConfigs(1).get(0), new TopicPartition(record.topic(), 0));
        task.put(List.of(record));
    }

    private static SinkRecord order(String topic) {
        SinkRecord order = record(0, "id", INT64_SCHEMA, 1L);
        return new SinkRecord(topic, 0, null, null, order.valueSchema(), order.value(), 0);
    }

    private List<String> tables() {
        return sink.texts("SELECT table_schema, table_name FROM information_schema.tables"
                + " WHERE table_schema <> 'information_schema'");
    }

    @Test
    void a_dot_in_the_topic_separates_schema_and_table() {
        sink.database.execute("CREATE SCHEMA shop");
        sink.database.execute("CREATE TABLE shop.orders (id BIGINT)");
        write(order("shop.orders"));
        assertThat(sink.texts("SELECT id FROM shop.orders")).containsExactly("1");
    }

    @Test
    void quotes_keep_the_dots_of_the_topic() {
        write(order("shop.orders"), "auto.create=true", "table.name.format=\"public\".\"${topic}\"");
        assertThat(tables()).contains("public shop.orders");
    }

    @Test
    void a_topic_with_too_many_dots_fails_with_the_remedy() {
        assertThatThrownBy(() -> write(order("a.b.c.d")))
                .hasMessageContainingAll("topic a.b.c.d names no table", "table.name.format");
    }

    @Test
    void no_table_is_created_without_auto_create() {
        sink.database.execute("CREATE TABLE orders (id BIGINT)");
        write(order("orders"));
        assertThat(tables()).containsExactly("public orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto.create=true", "exactly.once=true"})
    void plain_inserts_store_their_offsets_where_tables_may_be_created(String setting) {
        sink.database.execute("CREATE TABLE orders (id BIGINT)");
        write(order("orders"), setting);
        assertThat(sink.texts("SELECT next_offset FROM millrace_sink_offsets")).containsExactly("1");
    }

    @Test
    void text_goes_to_the_column_record_value() {
        write(Worker.record(0, null, null, STRING_SCHEMA, "hello"), "auto.create=true");
        assertThat(sink.texts("SELECT record_value FROM orders")).containsExactly("hello");
    }

    @Test
    void leftovers_of_other_sinks_have_no_effect() {
        write(order("orders"), "auto.create=true", "topics.to.tables.mapping=orders:sold", "connection.pool.size=5");
        assertThat(tables()).contains("public orders");
    }

    @Test
    void the_driver_gets_other_settings_of_the_connection() {
        sink.database.execute("CREATE SCHEMA shop");
        write(order("orders"), "auto.create=true", "connection.SCHEMA=shop");
        assertThat(tables()).contains("shop orders");
    }

    @Test
    void a_date_is_not_moved_to_the_day_before() {
        try (var warnings = new LoggedWarnings(ConfluentJdbcSinkConnector.class)) {
            write(
                    record(0, "shipped", org.apache.kafka.connect.data.Date.SCHEMA, new Date(0)),
                    "auto.create=true",
                    "db.timezone=PST");
            assertThat(sink.texts("SELECT shipped FROM orders")).containsExactly("1970-01-01");
            assertThat(warnings.lines()).singleElement().asString().contains("date.timezone");
        }
    }

    @Test
    void debeziums_times_are_numbers_in_the_columns_that_confluents_sink_creates() {
        sink.database.execute("CREATE TABLE orders (due INT, placed BIGINT)");
        write(record(
                0,
                "due",
                ConnectTypes.builder(LogicalType.DATE).build(),
                19_783,
                "placed",
                ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP).build(),
                1_709_287_200_000_001L));
        assertThat(sink.texts("SELECT * FROM orders")).containsExactly("19783 1709287200000001");
    }

    @Test
    void times_are_milliseconds_in_the_columns_that_confluents_sink_creates_in_sqlite() {
        sink.close();
        sink = TestSink.on(TestDatabase.SQLITE);
        sink.database.execute("CREATE TABLE orders (due NUMERIC, opens NUMERIC, placed NUMERIC, paid INTEGER)");
        write(record(
                0,
                "due",
                org.apache.kafka.connect.data.Date.SCHEMA,
                new Date(86_400_000),
                "opens",
                Time.SCHEMA,
                new Date(3_600_001),
                "placed",
                Timestamp.SCHEMA,
                new Date(1_709_287_200_001L),
                "paid",
                BOOLEAN_SCHEMA,
                true));
        assertThat(sink.texts("SELECT * FROM orders")).containsExactly("86400000 3600001 1709287200001 1");
    }

    @Test
    void settings_without_an_effect_on_the_result_are_accepted() {
        assertThat(
                        errors(
                                "batch.size=0",
                                "dialect.name=GenericDatabaseDialect",
                                "mssql.use.merge.holdlock=false",
                                "timestamp.fields.list=",
                                "date.calendar.system=PROLEPTIC_GREGORIAN",
                                "jdbc.credentials.provider.class=io.confluent.connect.jdbc.util.DefaultJdbcCredentialsProvider"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timestamp.fields.list=created           | TimestampConverter
            jdbc.credentials.provider.class=a.Vault | connection.password
            table.name.format="a.b"                 | RegexRouter
            connection.INIT=SELECT 1                | can run code
            """)
    void a_setting_that_would_change_the_result_is_refused_with_its_remedy(String setting, String remedy) {
        assertThat(errors(setting))
                .singleElement()
                .asString()
                .startsWith(setting.substring(0, setting.indexOf('=')) + ": ")
                .contains(remedy);
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:postgresql://localhost/shop, socketFactory",
        "jdbc:mysql://localhost/shop, allowLoadLocalInfile",
        "jdbc:sqlite:shop.db, enable_load_extension"
    })
    void a_property_of_the_driver_is_refused_like_that_setting_in_the_url(String url, String property) {
        assertThat(errors("connection.url=" + url, "connection." + property + "=true"))
                .singleElement()
                .asString()
                .contains(property, "can run code");
    }
}
