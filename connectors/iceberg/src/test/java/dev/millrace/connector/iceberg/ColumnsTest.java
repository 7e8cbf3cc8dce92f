package dev.millrace.connector.iceberg;

import static dev.millrace.connector.iceberg.FakeWorker.struct;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.iceberg.catalog.Lake;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.type.LogicalType;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColumnsTest {

    @TempDir
    Path folder;

    private FakeWorker worker;

    @BeforeEach
    void start() {
        worker = FakeWorker.ofMirror(folder);
    }

    @AfterEach
    void stop() {
        worker.close();
    }

    private String typeOf(String column) {
        return worker.table().schema().findType(column).toString();
    }

    @Test
    void adds_and_widens_columns_without_a_rewrite_also_in_keys_and_partitions() {
        worker.settings.putAll(Map.of("iceberg.partition", "truncate(10, id)", "iceberg.maintenance.enabled", "false"));
        worker.put(1, 0.5f);
        worker.put(2, 0.5f);
        worker.flush();
        worker.put(3, 0.5f);
        worker.put(4, 0.5f);
        worker.send(struct("id", 1L), struct("id", 1L, "NOTE", 0.1, "extra", "x"));
        worker.put(3L, null);
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 0.1 x", "2 0.5 null", "4 0.5 null");
        assertThat(worker.table().currentSnapshot().summary()).doesNotContainKey("deleted-data-files");
        assertThat(List.of(typeOf("id"), typeOf("note"))).containsExactly("long", "double");
    }

    @Test
    void rewrites_earlier_rows_for_a_type_that_iceberg_cannot_promote() {
        worker = new FakeWorker(folder);
        worker.put(1, 7);
        worker.put(2, 8);
        worker.flush();
        worker.put(3, new SchemaAndValue(ConnectTypes.decimal(3, 1).build(), new BigDecimal("1.5")));
        worker.put("2", "text");
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 7", "2 text", "3 1.5");
    }

    @Test
    void takes_a_narrower_type_only_with_all_rows() {
        worker.put(1, "007");
        worker.put(2, "8");
        worker.flush();
        worker.put(2, 9);
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 007", "2 9");
        worker.close();
        worker.put(1, 7);
        worker.put(2, 9);
        worker.flush();
        assertThat(typeOf("note")).isEqualTo("int");
    }

    @Test
    void extends_nested_values() {
        for (Struct item : List.of(struct("a", 1), struct("a", 2L, "b", Map.of("k", true)))) {
            worker.put(
                    worker.topic.size(),
                    new SchemaAndValue(SchemaBuilder.array(item.schema()).build(), List.of(item)));
            worker.flush();
        }
        assertThat(worker.rows()).containsExactly("0 [{\"a\":1}]", "1 [{\"a\":2,\"b\":{\"k\":true}}]");
    }

    @Test
    void infers_the_columns_of_records_without_a_schema() {
        worker.send("x", Map.of("n", 1L));
        worker.send("y", Map.of("n", 1.5, "tags", List.of("a")));
        worker.send("z", Map.of("n", 2L));
        worker.send("z", null);
        worker.flush();
        assertThat(worker.rows()).containsExactly("x 1 null", "y 1.5 [\"a\"]");
    }

    @Test
    void keeps_the_types_of_a_prepared_table() throws IOException {
        worker.lake()
                .create(
                        "orders",
                        new org.apache.iceberg.Schema(
                                NestedField.required(1, "id", Types.LongType.get()),
                                NestedField.required(2, "note", Types.DateType.get())),
                        PartitionSpec.unpartitioned(),
                        Map.of());
        worker.table().updateProperties().remove(Lake.CREATED).commit();
        worker.tolerates = true;
        worker.put(1, "2024-02-29");
        worker.put(2, "infinity");
        worker.put(3, 5);
        worker.send(struct("id", 4), struct("id", 4));
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 2024-02-29");
        assertThat(worker.refusals).hasSize(3).allMatch(line -> line.contains("field note"));
    }

    @Test
    void batches_give_the_rows_and_refusals_of_single_records() {
        worker.tolerates = true;
        SampleRows.flat(12_000).forEach(row -> worker.send(struct("id", row.get("id")), row));
        worker.flush();
        try (var batched = FakeWorker.ofMirror(folder.resolve("batches"))) {
            batched.tolerates = true;
            batched.batches = true;
            batched.topic.addAll(worker.topic);
            batched.flush();
            assertThat(batched.rows()).hasSizeGreaterThan(9_000).isEqualTo(worker.rows());
            assertThat(batched.refusals).isNotEmpty().isEqualTo(worker.refusals);
            assertThat(batched.madeRecords).isLessThan(worker.topic.size() / 2);
        }
    }

    @Test
    void statistics_prune_files_and_lose_no_row_beside_nan() {
        worker.settings.put("iceberg.maintenance.enabled", "false");
        worker.put(1, Double.NaN);
        worker.put(2, 5.0);
        worker.flush();
        worker.put(3, 1.0);
        worker.flush();
        assertThat(worker.table().newScan().filter(Expressions.equal("id", 3)).planFiles())
                .hasSize(1);
        assertThat(worker.table()
                        .newScan()
                        .filter(Expressions.equal("note", 5.0))
                        .planFiles())
                .hasSize(1);
        assertThat(worker.table().newScan().filter(Expressions.isNaN("note")).planFiles())
                .anyMatch(task -> task.file().recordCount() == 2);
    }

    @Test
    void follows_a_renamed_key() {
        Stream.of(1, 2)
                .forEach(id -> worker.send(id, struct("id", id)).headers().add(KeyColumn.header("id")));
        worker.flush();
        worker.send(2, null).headers().add(KeyColumn.header("ident"));
        worker.send(1, struct("ident", 1)).headers().add(KeyColumn.header("ident"));
        worker.flush();
        assertThat(worker.rows()).containsExactly("1");
        assertThat(worker.table().schema().findColumnName(1)).isEqualTo("ident");
    }

    @Test
    void makes_text_of_numbers_that_no_number_type_holds_together() {
        worker.put(1, 9_007_199_254_740_993L);
        worker.flush();
        worker.put(2, 1.5);
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 9007199254740993", "2 1.5");
    }

    @Test
    void an_empty_table_takes_rows_of_two_types() {
        worker.put(1, "a");
        worker.put(1, null);
        worker.flush();
        worker.put(2, 5);
        worker.put(3, "b");
        worker.flush();
        assertThat(worker.rows()).containsExactly("2 5", "3 b");
    }

    @Test
    void a_filter_finds_uuids_of_both_signs() {
        List<UUID> ids = List.of(new UUID(1, 0), new UUID(-1, 0));
        ids.forEach(id -> worker.put(
                new SchemaAndValue(ConnectTypes.builder(LogicalType.UUID).build(), id.toString()), "a"));
        worker.flush();
        assertThat(ids)
                .allSatisfy(id -> assertThat(worker.table()
                                .newScan()
                                .filter(Expressions.equal("id", id))
                                .planFiles())
                        .hasSize(1));
    }

    @Test
    void refuses_the_placeholder_of_debezium_in_a_map() {
        worker.put(1, Map.of("__debezium_unavailable_value", ""));
        assertThatThrownBy(worker::flush).hasMessageContaining("placeholder");
    }

    private static SchemaAndValue unscaled(String number) throws ValueException {
        var schema = ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build();
        return new SchemaAndValue(schema, ConnectValues.toConnect(schema, new BigDecimal(number)));
    }

    @Test
    void a_decimal_without_a_scale_gets_the_digits_of_an_average() throws ValueException {
        List<String> averages = List.of("2.5", "0.33333333333333333333", "7", "0.000033333333333333333333");
        for (String average : averages) {
            worker.put(averages.indexOf(average), unscaled(average));
            worker.flush();
        }
        assertThat(typeOf("note")).isEqualTo("decimal(38, 24)");
        assertThat(worker.table().schema().identifierFieldNames()).containsExactly("id");
        assertThat(worker.rows().stream().map(row -> new BigDecimal(row.substring(2)).stripTrailingZeros()))
                .containsExactlyElementsOf(
                        averages.stream().map(BigDecimal::new).toList());
    }

    @Test
    void a_decimal_is_refused_if_earlier_rows_leave_no_room_for_its_digits() throws ValueException {
        worker.tolerates = true;
        worker.put(1, unscaled("9".repeat(20)));
        worker.flush();
        worker.put(2, unscaled("0." + "3".repeat(20)));
        worker.flush();
        assertThat(worker.rows()).hasSize(1);
        assertThat(worker.refusals).singleElement().asString().contains("more digits");
    }

    @Test
    void decimals_that_become_text_get_no_padding_and_a_warning() throws ValueException {
        worker = new FakeWorker(folder);
        worker.put(1, unscaled("19.9"));
        worker.put(2, unscaled("500"));
        worker.flush();
        worker.put(3, "on request");
        try (var warnings = new LoggedWarnings(IcebergSinkConnector.class)) {
            worker.flush();
            assertThat(warnings.lines()).singleElement().asString().contains("is text now");
        }
        assertThat(worker.rows()).containsExactly("1 19.9", "2 500", "3 on request");
    }

    @Test
    void names_the_partition_that_keeps_a_type() {
        worker.settings.put("iceberg.partition", "note");
        worker.put(1, 5);
        worker.flush();
        worker.put(2, "five");
        assertThatThrownBy(worker::flush).hasMessageContaining("a partition or sort order keeps the type");
    }

    @Test
    void warns_that_the_metadata_of_a_users_table_piles_up() {
        worker.put(0, "a");
        worker.flush();
        worker.table()
                .updateProperties()
                .remove("write.metadata.delete-after-commit.enabled")
                .commit();
        try (var warnings = new LoggedWarnings(IcebergSinkConnector.class)) {
            for (int id = 1; id < 12; id++) {
                worker.put(id, "a");
                worker.commit();
            }
            assertThat(warnings.lines()).singleElement().asString().contains("delete-after-commit");
        }
    }
}
