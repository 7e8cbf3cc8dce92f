package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.ValueType;
import org.apache.kafka.connect.data.Schema;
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
}
