package dev.millrace.connect.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.KeyColumn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class TableKeyTest {

    private final TableKey before = keyedByFirst(Schema.INT32_SCHEMA, "id", "code", "name");

    private static TableKey keyedByFirst(Schema type, String... columns) {
        Map<String, Integer> row = new LinkedHashMap<>();
        List.of(columns).forEach(column -> row.put(column, 1));
        var record = new SourceRecord(null, null, "t", type, 1, null, row);
        record.headers().add(KeyColumn.header(columns[0]));
        return TableKey.of(record);
    }

    @Test
    void stays_with_another_name_a_wider_number_or_other_columns_beside_it() {
        assertThat(List.of(
                        keyedByFirst(Schema.INT32_SCHEMA, "number", "code", "name"),
                        keyedByFirst(Schema.INT64_SCHEMA, "id", "price")))
                .noneMatch(before::isReplacedBy);
    }

    @Test
    void is_replaced_by_another_column_or_by_text() {
        assertThat(List.of(
                        keyedByFirst(Schema.INT32_SCHEMA, "code", "name"),
                        keyedByFirst(Schema.INT32_SCHEMA, "code", "id", "name"),
                        keyedByFirst(Schema.STRING_SCHEMA, "id", "code", "name")))
                .allMatch(before::isReplacedBy);
    }
}
