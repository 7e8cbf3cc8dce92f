package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SourceFixture.Sample.EXACT;
import static dev.millrace.connector.jdbc.SourceFixture.Sample.OTHER_TYPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.testing.SampledSuite;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@SampledSuite(value = 5, always = "holds_rows_back_until_an_earlier_transaction_ends")
class H2SourceTest extends ConcurrentSourceSuite {

    H2SourceTest() {
        super(TestDatabase.H2);
    }

    @Test
    void writes_decimals_readably_for_json_without_a_schema() {
        source.set("value.converter.schemas.enable=false");
        assertArrive(
                new Sample("decimal(9)", "7", 7),
                new Sample("decimal(18)", "7", 7L),
                new Sample("decimal(15, 2)", "9.9", 9.9),
                new Sample("decimal(16, 2)", "9.9", "9.90"));
    }

    @Test
    void rounds_no_decimal_for_the_best_fit() {
        source.set("numeric.mapping=best_fit");
        assertArrive(
                new Sample("decimal(15, 2)", "9.9", 9.9), new Sample("decimal(16, 2)", "9.9", new BigDecimal("9.90")));
    }

    @Test
    void warns_of_decimals_that_a_double_rounds() {
        source.set("numeric.mapping=best_fit_eager_double");
        assertArrive(
                new Sample("decimal(30, 20)", "9.9", 9.9),
                new Sample("decimal(30, 20)", "0.10000000000000001", 0.1, "set numeric.mapping=none"),
                new Sample("decimal(402, 1)", "1e400", new BigDecimal("1e400").setScale(1), OTHER_TYPE));
    }

    @Test
    void rounds_no_key() {
        sql(
                "create table parts (id decimal(30, 20) primary key)",
                "insert into parts values (0.1), (0.10000000000000001)");
        source.set("mode=bulk", "poll.interval.ms=-1", "numeric.mapping=best_fit_eager_double", "pk.mode=record_key");
        assertThat(source.start().readAll())
                .extracting(SourceRecord::key)
                .containsExactly(0.1, new BigDecimal("0.10000000000000001000"));
    }

    @Test
    void takes_the_settings_of_moved_configs() {
        source.set(
                "quote.sql.identifiers=never",
                "transaction.isolation.mode=READ_COMMITTED",
                "numeric.precision.mapping=true");
        assertArrive(new Sample("decimal(9)", "7", 7));
        sql("alter table samples add column \"id\" int");
        assertThatThrownBy(source.set("incrementing.column.name=id").start()::readAll)
                .hasMessageContainingAll("quote.sql.identifiers", "several columns named id");
    }

    @Test
    void warns_once_of_timestamps_in_the_future() {
        sql(
                "create table orders (id int primary key, changed timestamp not null)",
                "insert into orders values (1, '2999-01-01')");
        source.set("mode=timestamp", "timestamp.column.name=changed").start().readAll();
        assertThat(warnings.lines()).singleElement().asString().contains("table PUBLIC.ORDERS", "set db.timezone");
    }

    @ParameterizedTest
    @CsvSource({
        "micros_string, -876544, " + EXACT,
        "nanos_string, -876543211,",
        "micros_iso_datetime_string, 1969-12-31T23:59:59.123456Z, " + EXACT,
        "exact, 1969-12-31T23:59:59.123456789Z,"
    })
    void keeps_fractions_of_milliseconds(String granularity, String expected, String warning) {
        source.set("timestamp.granularity=" + granularity);
        assertArrive(new Sample("timestamp(9) with time zone", "'1969-12-31 23:59:59.123456789Z'", expected, warning));
    }

    @Test
    void refuses_an_offset_of_another_column() {
        sql("create table orders (id int primary key, number int)", "insert into orders values (9, 1)");
        source.set("mode=incrementing").start().readAll();
        source.set("incrementing.column.name=number").start();
        assertThatThrownBy(source::readAll).hasMessageContainingAll("table PUBLIC.ORDERS", "(ID)", "(NUMBER)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "table.whitelist=t1,public.t2,t3",
                "table.blacklist=t4",
                "table.include.list=.*\\.public\\.t[123]"
            })
    void reads_each_selected_table_in_one_task(String selection) {
        IntStream.rangeClosed(1, 4)
                .forEach(id -> sql("create table t%1$d (id int primary key) as select %1$d".formatted(id)));
        JdbcSourceConnector connector = new JdbcSourceConnector();
        connector.start(source.set("mode=incrementing", selection).settings);
        List<Integer> ids = new ArrayList<>();
        for (Map<String, String> task : connector.taskConfigs(2)) {
            source.settings.putAll(task);
            source.offsets.clear();
            ids.addAll(TestSource.ids(source.start().readAll()));
        }
        assertThat(ids).containsExactlyInAnyOrder(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"select file_read('orders.txt')", "select 1; select 2"})
    void refuses_a_query_that_reaches_beyond_the_tables(String query) {
        source.set("mode=bulk", "topic.prefix=a", "query=" + query);
        assertThatThrownBy(source::start).hasMessageContaining("can run code or open files");
    }
}
