package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSource.field;
import static dev.millrace.connector.jdbc.TestSource.ids;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.jdbc.confluent.ConfluentJdbcSourceConnector;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

/** Runs configs of Confluent's JDBC source, also from its offsets. */
class ConfluentSourceTest extends SourceFixture {

    private static final Map<String, String> ORDERS = Map.of("protocol", "1", "table", "PUBLIC.ORDERS");

    /** 2024-03-01 10:00:00.123456 in UTC. */
    private static final long MILLIS = 1_709_287_200_123L;

    private static final long NANOS = 123_456_000L;

    ConfluentSourceTest() {
        super(TestDatabase.H2);
    }

    private Map<String, String> taskConfig(String... settings) {
        var connector = new ConfluentJdbcSourceConnector();
        connector.start(source.set(settings).settings);
        return connector.taskConfigs(1).get(0);
    }

    private List<SourceRecord> read(String... settings) {
        Map<String, String> translated = taskConfig(settings);
        source.settings.clear();
        source.settings.putAll(translated);
        return source.start().readAll();
    }

    private void createOrders() {
        sql("create table orders (id int primary key, changed timestamp(6) not null, price numeric(8, 2))", """
                insert into orders values (1, '2024-03-01 10:00:00.123455', 9.5), (2, '2024-03-01 10:00:00.123456', 1),
                (3, '2024-03-01 10:00:00.123456', 1), (4, '2024-03-01 10:00:00.123457', 1)""");
    }

    @Test
    void continues_after_the_stored_number() {
        createOrders();
        source.offsets.put(ORDERS, Map.of("incrementing", 2L));
        assertThat(ids(read("mode=incrementing"))).containsExactly(3, 4);
    }

    @Test
    void continues_after_all_rows_of_the_stored_timestamp() {
        createOrders();
        source.offsets.put(ORDERS, Map.of("timestamp", MILLIS, "timestamp_nanos", NANOS));
        assertThat(ids(read("mode=timestamp", "timestamp.column.name=changed"))).containsExactly(4);
    }

    @Test
    void continues_among_the_rows_of_one_timestamp_in_the_zone_of_the_database() {
        createOrders();
        source.offsets.put(
                ORDERS, Map.of("timestamp", MILLIS - 3_600_000, "timestamp_nanos", NANOS, "incrementing", 2L));
        assertThat(ids(read(
                        "mode=timestamp+incrementing", "timestamp.column.name=changed", "db.timezone=Europe/Berlin")))
                .containsExactly(3, 4);
    }

    @Test
    void continues_from_an_offset_without_a_protocol() {
        createOrders();
        source.offsets.put(Map.of("table", "ORDERS"), Map.of("incrementing", 3L));
        assertThat(ids(read("mode=incrementing"))).containsExactly(4);
    }

    @Test
    void an_offset_with_a_protocol_overrides_one_without() {
        createOrders();
        source.offsets.put(Map.of("table", "ORDERS"), Map.of("incrementing", 1L));
        source.offsets.put(ORDERS, Map.of("incrementing", 3L));
        assertThat(ids(read("mode=incrementing"))).containsExactly(4);
    }

    @Test
    void continues_a_query() {
        createOrders();
        source.offsets.put(Map.of("query", "query"), Map.of("incrementing", 3L));
        assertThat(ids(read(
                        "mode=incrementing",
                        "incrementing.column.name=o.id",
                        "query=select o.id from orders o",
                        "topic.prefix=ids")))
                .containsExactly(4);
    }

    @Test
    void a_record_has_no_key_and_the_name_of_its_table_whatever_is_left_over_from_other_connectors() {
        createOrders();
        SourceRecord first = read(
                        "mode=incrementing", "topic.prefix=db-", "pk.mode=record_value", "incrementing.initial=3")
                .get(0);
        assertThat(field(first, "id")).isEqualTo(1);
        assertThat(first.key()).isNull();
        assertThat(first.topic()).isEqualTo("db-ORDERS");
        assertThat(first.valueSchema().name()).isEqualTo("ORDERS");
    }

    @Test
    void decimals_stay_decimals_for_json_without_a_schema_with_a_warning() {
        createOrders();
        try (var logged = new LoggedWarnings(ConfluentJdbcSourceConnector.class)) {
            SourceRecord first = read(
                            "mode=incrementing",
                            "value.converter=org.apache.kafka.connect.json.JsonConverter",
                            "value.converter.schemas.enable=false")
                    .get(0);
            assertThat(field(first, "price")).isEqualTo(new BigDecimal("9.50"));
            assertThat(logged.lines()).singleElement().asString().contains("decimal.format=NUMERIC");
        }
    }

    @Test
    void the_old_setting_for_precision_counts_without_the_new_one() {
        assertThat(taskConfig("mode=bulk", "numeric.precision.mapping=true"))
                .containsEntry("numeric.mapping", "precision_only");
        assertThat(taskConfig("numeric.mapping=BEST_FIT")).containsEntry("numeric.mapping", "best_fit");
    }

    @Test
    void the_decimals_of_mysql_are_not_mapped() {
        assertThat(taskConfig("mode=bulk", "numeric.mapping=best_fit", "connection.url=jdbc:mysql://localhost/shop"))
                .containsEntry("numeric.mapping", "none");
    }

    @Test
    void the_text_of_a_timestamp_is_local_unless_the_zone_repeats_that_time() {
        sql(
                "create table events (id int primary key, happened timestamp(6) with time zone)",
                "insert into events values (1, '2024-10-27 00:30:00.000001+00'), (2, '2024-10-27 01:30:00+00')");
        List<SourceRecord> records = read(
                "mode=incrementing", "timestamp.granularity=nanos_iso_datetime_string", "db.timezone=Europe/Berlin");
        assertThat(records)
                .map(record -> field(record, "happened"))
                .containsExactly("2024-10-27T02:30:00.000001000", "2024-10-27T01:30:00Z");
    }
}
