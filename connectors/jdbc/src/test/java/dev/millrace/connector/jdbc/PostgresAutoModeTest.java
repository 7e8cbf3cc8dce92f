package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.values.ValueType;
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
                .extracting(field -> ValueType.of(field.schema()))
                .containsExactly(ValueType.LOCAL_TIMESTAMP, ValueType.DATE);
    }
}
