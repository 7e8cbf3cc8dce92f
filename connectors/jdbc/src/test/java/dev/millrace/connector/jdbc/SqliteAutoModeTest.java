package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import java.math.BigDecimal;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
