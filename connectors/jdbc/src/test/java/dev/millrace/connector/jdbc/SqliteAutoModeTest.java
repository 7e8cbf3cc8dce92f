package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteAutoModeTest extends AutoModeSuite {

    SqliteAutoModeTest() {
        super(TestDatabase.SQLITE);
    }

    @Test
    void a_long_decimal_that_the_sink_has_stored_as_text_is_a_decimal() {
        sql("create table prices (price decimal blob)", "insert into prices values ('12345678901234567890.25')");

        Object price = TestSource.field(
                source.set("table.patterns=prices").start().readAll().get(0), "price");

        assertThat((BigDecimal) price).isEqualByComparingTo("12345678901234567890.25");
    }

    @Test
    void validation_does_not_create_a_missing_file(@TempDir Path folder) {
        Path file = folder.resolve("shop.db");

        assertThat(errors("connection.url=jdbc:sqlite:" + file)).contains("shop.db can't be opened");
        assertThat(file).doesNotExist();
    }
}
