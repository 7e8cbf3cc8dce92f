package dev.millrace.connect.mirror;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.connect.KeyColumn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class TableKeyTest {

    private final TableKey before = keyedByFirst("id", "code", "name");

    private static TableKey keyedByFirst(String... columns) {
        Map<String, Integer> row = new LinkedHashMap<>();
        List.of(columns).forEach(column -> row.put(column, 1));
        var record = new SourceRecord(null, null, "t", null, 1, null, row);
        record.headers().add(KeyColumn.header(columns[0]));
        return TableKey.of(record);
    }

    @Test
    void may_get_another_name_or_other_columns_beside_it() {
        assertThatNoException().isThrownBy(() -> before.requireSame(keyedByFirst("number", "code", "name"), "t"));
        assertThatNoException().isThrownBy(() -> before.requireSame(keyedByFirst("id", "price"), "t"));
    }

    @Test
    void must_not_move_to_another_column() {
        for (TableKey next : List.of(keyedByFirst("code", "name"), keyedByFirst("code", "id", "name"))) {
            assertThatThrownBy(() -> before.requireSame(next, "t")).hasMessageContaining("from [id] to [code]");
        }
    }
}
