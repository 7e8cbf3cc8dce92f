package dev.millrace.rows.connect.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class VersionRecordsTest {
    private final VersionRecords versions = new VersionRecords(InstantSource.fixed(Instant.EPOCH));

    private Struct version(Object key, Object value) {
        return (Struct) versions.of(
                        new SinkRecord("t", 0, null, key, value instanceof Struct own ? own.schema() : null, value, 0))
                .value();
    }

    @Test
    void tables_store_these_hashes() {
        Struct version = version(1, Map.of("n", 2));

        assertThat(version.get(History.KEY_HASH)).isEqualTo("d6b5915c46057bcb005f46f6433df656");
        assertThat(version.get(History.ROW_HASH)).isEqualTo(-5621363969432938106L);
    }

    @Test
    void wider_types_and_columns_of_nulls_change_no_hash() {
        Schema wide = SchemaBuilder.struct()
                .field("added", Schema.OPTIONAL_STRING_SCHEMA)
                .field("n", Decimal.schema(2))
                .build();
        Struct before = version(1, Map.of("n", 20));
        Struct after = version(Map.of("renamed", 1L), new Struct(wide).put("n", new BigDecimal("20.00")));

        assertThat(after.get(History.KEY_HASH)).isEqualTo(before.get(History.KEY_HASH));
        assertThat(after.get(History.ROW_HASH)).isEqualTo(before.get(History.ROW_HASH));
    }

    @Test
    void text_that_moves_between_columns_is_a_change() {
        assertThat(Stream.of(
                                Map.of("a", "xy"),
                                Map.of("b", "xy"),
                                Map.of("a", "x", "b", "y"),
                                Map.of("a", "xy", "b", ""))
                        .map(row -> version(1, row).get(History.ROW_HASH)))
                .doesNotHaveDuplicates();
    }

    @Test
    void a_source_keeps_its_own_column_of_the_same_name_and_its_nested_values() {
        Struct nested = new Struct(
                        SchemaBuilder.struct().field("day", Schema.INT32_SCHEMA).build())
                .put("day", 7);
        Struct version = version(
                1,
                new Struct(SchemaBuilder.struct()
                                .field("Valid_To", nested.schema())
                                .build())
                        .put("Valid_To", nested));

        assertThat(version.getStruct("source_Valid_To").get("day")).isEqualTo(7);
        assertThat(version.get(History.TO)).isNull();
    }
}
