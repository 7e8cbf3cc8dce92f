package dev.millrace.connector.jdbc.postgres.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InexactRowsTest {

    private static final int TABLE = 7;

    private final InexactRows rows = new InexactRows();

    private static byte[][] key(int id) {
        return new byte[][] {Integer.toString(id).getBytes(UTF_8)};
    }

    @Test
    void a_row_is_exact_where_the_log_ended_at_its_lookup() {
        rows.add(TABLE, key(1), 100);

        assertThat(rows.areExactAt(99)).isFalse();
        assertThat(rows.areExactAt(100)).isTrue();
    }

    @Test
    void a_row_is_exact_with_its_own_next_change() {
        rows.add(TABLE, key(1), 100);
        rows.onChange(TABLE, key(2));
        rows.onChange(TABLE + 1, key(1));
        assertThat(rows.areExactAt(10)).isFalse();

        rows.onChange(TABLE, key(1));

        assertThat(rows.areExactAt(20)).isTrue();
    }

    @Test
    void rows_beyond_the_limit_wait_for_their_position() {
        for (int id = 0; id <= InexactRows.ROWS_MAX; id++) {
            rows.add(TABLE, key(id), 100 + id);
        }
        for (int id = 0; id <= InexactRows.ROWS_MAX; id++) {
            rows.onChange(TABLE, key(id));
        }

        assertThat(rows.areExactAt(99)).isFalse();
        assertThat(rows.areExactAt(100)).isTrue();
    }
}
