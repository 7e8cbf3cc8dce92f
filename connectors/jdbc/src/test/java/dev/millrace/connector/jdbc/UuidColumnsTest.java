package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.ColumnType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UuidColumnsTest {

    /** Mirrors store the kinds that they read, so another kind would have them read their tables again. */
    @ParameterizedTest
    @ValueSource(strings = {"postgresql:shop", "mariadb://db/shop", "h2:mem:shop", "duckdb:", "sqlite::memory:"})
    void each_dialect_knows_a_column_of_uuids_and_reads_it_as_text(String url) {
        SqlTypes types = Dialects.of("jdbc:" + url).types();

        assertThat(types.existing("uuid").kind()).isEqualTo(ColumnType.Kind.UUID);
        assertThat(types.table().read("uuid", 0, 0)).isEqualTo(ColumnType.read(ColumnType.Kind.TEXT));
    }
}
