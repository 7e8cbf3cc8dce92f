package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.ValueType;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PostgresAutoModeTest extends AutoModeSuite {

    PostgresAutoModeTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @Test
    void local_timestamps_stay_local_and_an_infinite_date_stays_a_date() {
        sql(
                "create table terms (at timestamp, until date)",
                "insert into terms values ('2024-03-01 10:00:00.0001', 'infinity')");

        Schema schema = source.set("table.patterns=terms", "timestamp.granularity=exact_local")
                .start()
                .readAll()
                .get(0)
                .valueSchema();

        assertThat(schema.fields())
                .extracting(field -> ConnectTypes.valueType(field.schema()))
                .containsExactly(ValueType.LOCAL_TIMESTAMP, ValueType.DATE);
    }

    @Test
    void a_numeric_without_declared_digits_keeps_the_scale_of_each_value_also_after_a_first_nan() {
        sql(
                "create table shares (id int primary key, share numeric)",
                "insert into shares values (1, 'NaN'), (2, 1.50), (3, 100), (4, null)");

        try (TestSink target = TestSink.on(TestDatabase.POSTGRESQL)) {
            write(
                    target,
                    "a",
                    source.set("table.patterns=shares", "table.definition.header=true")
                            .start()
                            .readAll());

            assertThat(target.texts("select share + 0 from orders order by id"))
                    .containsExactly("NaN", "1.50", "100", "null");
        }
    }

    private void a_city_and_a_capital_with_one_key() {
        sql(
                "create table city (id int primary key)",
                "create table capital (primary key (id)) inherits (city)",
                "insert into city values (1)",
                "insert into capital values (1), (2)");
    }

    @Test
    void a_parent_has_only_its_own_rows_if_a_child_is_read_too() {
        a_city_and_a_capital_with_one_key();
        sql("create table village () inherits (city)");

        assertThat(run("table.patterns=c*")).containsExactly("capital 1", "capital 2", "city 1");
        assertThat(warnings.lines()).anyMatch(line -> line.startsWith("The rows of [public.village] are not read"));
    }

    @Test
    void a_parent_alone_has_its_key_only_if_its_children_do_not_repeat_it() {
        a_city_and_a_capital_with_one_key();
        assertThat(run("table.patterns=city")).containsExactly("city null", "city null", "city null");

        sql("delete from capital where id = 1");
        source.offsets.clear();

        assertThat(run()).containsExactly("city 1", "city 2");
    }

    private void trips_in_partitions() {
        sql(
                "create table trips (id int primary key) partition by range (id)",
                "create table trips_a partition of trips for values from (0) to (10)",
                "create table trips_b partition of trips for values from (10) to (99) partition by range (id)",
                "create table trips_b1 partition of trips_b for values from (10) to (20)",
                "insert into trips values (1), (11)");
        source.set("table.patterns=trip*");
    }

    @Test
    void a_partitioned_table_is_read_once_under_its_own_name() {
        trips_in_partitions();

        assertThat(run()).containsExactly("trips 1", "trips 11");
        assertThat(run()).isEmpty();
    }

    @Test
    void a_copy_that_has_begun_with_the_partitions_goes_on_with_them() {
        trips_in_partitions();
        sql("delete from trips where id = 11");
        assertThat(run("table.types=TABLE")).containsExactly("trips_a 1");
        source.settings.remove("table.types");

        sql("insert into trips values (11)");

        assertThat(run()).containsExactly("trips_b1 11");
    }

    @Test
    void an_excluded_partition_stays_out() {
        trips_in_partitions();

        assertThat(run("table.blacklist=trips_a")).containsExactly("trips_b1 11");
    }

    @Test
    void warns_of_a_table_whose_policies_hide_rows() {
        sql(
                "create role tenant",
                "grant select on orders, events to tenant",
                "alter table orders enable row level security",
                "create policy first on orders using (id = 1)");

        assertThat(run("table.patterns=orders,events", "connection.url=" + url + "&options=-c%20role=tenant"))
                .containsExactly("events 1", "orders 1");
        assertThat(warnings.lines())
                .filteredOn(line -> line.contains("row-level security"))
                .singleElement(STRING)
                .startsWith("Table public.orders");
    }

    @Test
    void an_array_with_several_dimensions_is_a_document_that_fits_an_array_and_a_new_column() {
        String row = "(1, '{{1,2},{3,NULL}}', '{{2024-03-01},{infinity}}', '{{\"a\\\"b\"}}', '{{\"\\\\x00ff\"}}')";
        String columns = " (id int primary key, n int[], days date[], words text[], raw bytea[])";
        sql("create table boards" + columns, "insert into boards values " + row);
        List<SourceRecord> records = source.set("table.patterns=boards", "table.definition.header=true")
                .start()
                .readAll();

        try (TestSink postgres = TestSink.on(TestDatabase.POSTGRESQL);
                TestSink sqlite = TestSink.on(TestDatabase.SQLITE)) {
            postgres.database.execute("create table orders" + columns);
            write(postgres, "a", records);
            write(sqlite, "a", records);

            assertThat(postgres.texts("select cast(o as text) from orders o"))
                    .containsExactly(database.createQuery("select cast(b as text) from boards b")
                            .mapTo(String.class)
                            .one());
            assertThat(sqlite.texts("select n, days from orders"))
                    .containsExactly("[[1,2],[3,null]] [[\"2024-03-01\"],[\"infinity\"]]");
        }
    }
}
