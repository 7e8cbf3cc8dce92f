package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.ValueType;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqliteAutoModeTest extends AutoModeSuite {

    SqliteAutoModeTest() {
        super(TestDatabase.SQLITE);
    }

    @Test
    void a_long_decimal_that_the_sink_has_stored_as_text_is_a_decimal() throws ValueException {
        sql("create table prices (price decimal blob)", "insert into prices values ('12345678901234567890.25')");

        Object price = TestSource.field(
                source.set("table.patterns=prices").start().readAll().get(0), "price");

        assertThat(ConnectValues.toJava(null, price)).isEqualTo(new BigDecimal("12345678901234567890.25"));
    }

    @Test
    void a_copy_in_sqlite_has_each_value_with_its_stored_type() {
        sql(
                "create table loose (id integer primary key, n integer, d date, at datetime, paid boolean, sum numeric, untyped)",
                """
insert into loose values (1, 'n/a', '', 1700000000, 'true', 'abc', '007'),
    (2, 5, '2026-01-02', '2026-01-02 03:04:05', 1, 12.5, 3.0),
    (3, 2.5, '2026-01-02 10:00:00', '2026-01-02T03:04:05Z', 2, 7, x'00'),
    (4, null, 20260102, '2026-01-02', null, 1e-20, 4)""");
        source.set(
                "table.patterns=loose",
                "table.definition.header=true",
                "mixed.types=true",
                "timestamp.granularity=exact_local");
        String values = "select quote(n) || quote(d) || quote(at) || quote(paid) || quote(sum) || quote(untyped) from ";

        try (TestSink target = TestSink.on(TestDatabase.SQLITE)) {
            write(target, "a", source.start().readAll(), "mixed.types", "true");

            assertThat(target.texts(values + "orders"))
                    .hasSize(4)
                    .isEqualTo(database.createQuery(values + "loose")
                            .mapTo(String.class)
                            .list());
        }
    }

    @Test
    void validation_does_not_create_a_missing_file(@TempDir Path folder) {
        Path file = folder.resolve("shop.db");

        assertThat(errors("connection.url=jdbc:sqlite:" + file)).contains("shop.db can't be opened");
        assertThat(file).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "int", "blob", "text", "numeric", "date"})
    void reads_each_row_once_whatever_types_its_key_has(String type) {
        sql(
                "create table loose (name " + type + " primary key, id int)",
                "insert into loose values (-2, 1), (0.1 + 0.2, 2), (7, 3), (9e999, 4), ('a', 5), ('stored text:a', 6),"
                        + " (x'00', 7), (x'ff', 8)");
        source.set("table.patterns=loose", "batch.max.rows=1");

        assertThat(TestSource.ids(readWithRestarts(8))).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8);
    }

    @Test
    void a_column_without_a_type_has_the_widest_one_of_its_values() {
        sql(
                "create table loose (n, x, word, paid boolean)",
                "insert into loose values (null, 1, 3, 1), (5, 2.5, '007', 4)");

        assertThat(source.set("table.patterns=loose", "numeric.mapping=none")
                        .start()
                        .readAll())
                .extracting(record -> record.valueSchema().fields().stream()
                        .map(field -> ConnectTypes.valueType(field.schema()))
                        .toList())
                .containsOnly(List.of(ValueType.INT64, ValueType.DECIMAL, ValueType.STRING, ValueType.INT64));
    }

    @Test
    void a_full_text_index_is_read_without_its_shadow_tables() {
        sql("create virtual table texts using fts5(body)", "insert into texts values ('hello')");

        assertThat(run("table.patterns=texts*")).containsExactly("texts null");
        assertThat(run("table.patterns=texts_config")).containsExactly("texts_config version");
    }

    @Test
    void digits_that_spell_a_day_or_a_time_are_that_time_also_as_a_cursor() {
        sql(
                "create table visits (id integer primary key, at datetime)",
                "insert into visits values (1, 20240302), (2, 20240301101500), (3, 1700000000), (4, 1700000000123)");

        assertThat(source.set("table.patterns=visits", "cursor.column.name=at", "timestamp.granularity=exact")
                        .start()
                        .readAll())
                .extracting(record -> TestSource.field(record, "at"))
                .containsExactly(
                        "2023-11-14T22:13:20Z",
                        "2023-11-14T22:13:20.123Z",
                        "2024-03-01T10:15:00Z",
                        "2024-03-02T00:00:00Z");
    }
}
