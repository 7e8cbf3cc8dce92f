package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.SampledSuite;
import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@SampledSuite(value = 5, always = "describes_each_table_as_its_records_are")
class MariaDbAutoModeTest extends AutoModeSuite {

    MariaDbAutoModeTest() {
        super(TestDatabase.MARIADB);
    }

    @Test
    void reads_invisible_columns_in_their_place() {
        sql(
                "create table memos (id int primary key, origin varchar(9) invisible, body varchar(9))",
                "insert into memos (id, origin, body) values (1, 'import', 'hello')");

        assertThat(source.set("table.patterns=memos")
                        .start()
                        .readAll()
                        .get(0)
                        .value()
                        .toString())
                .isEqualToIgnoringCase("Struct{id=1,origin=import,body=hello}");
    }

    @Test
    void a_boolean_column_with_other_numbers_has_numbers_in_all_rows() {
        sql(
                "create table payments (id int primary key, method tinyint(1), paid boolean, sent bit(1))",
                "insert into payments values (1, 1, 1, 1), (2, 4, 0, 0)");

        assertThat(source.set("table.patterns=payments").start().readAll())
                .extracting(record -> record.value().toString())
                .containsExactly(
                        "Struct{id=1,method=1,paid=true,sent=true}", "Struct{id=2,method=4,paid=false,sent=false}");
    }

    @Test
    void a_zero_date_is_null_for_targets_that_lack_it_and_changes_the_schema_once() {
        sql(
                "set sql_mode = ''",
                "create table visits (id int primary key, gone datetime not null)",
                "insert into visits values (1, '2024-03-01'), (2, 0), (3, '2024-03-01'), (4, 0)");

        List<SourceRecord> records = source.set(
                        "table.patterns=visits", "timestamp.granularity=exact_local_zero_null", "batch.max.rows=1")
                .start()
                .readAll();

        assertThat(records)
                .extracting(record -> TestSource.field(record, "gone") == null)
                .containsExactly(false, true, false, true);
        assertThat(records)
                .extracting(
                        record -> record.valueSchema().field("gone").schema().isOptional())
                .containsExactly(false, true, true, true);
        assertThat(warnings.lines()).anyMatch(line -> line.matches("Column gone .* arrives as null.*"));
    }
}
