package dev.millrace.connector.iceberg;

import static dev.millrace.connector.iceberg.FakeWorker.struct;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.iceberg.catalog.Lake;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.types.Types;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns of a table for which a record has no field. */
class AbsentFieldsTest {

    private static final SchemaAndValue NULL =
            new SchemaAndValue(SchemaBuilder.string().optional().build(), null);

    @TempDir
    Path folder;

    private FakeWorker worker;
    private LoggedWarnings warnings;

    @BeforeEach
    void start() {
        worker = new FakeWorker(folder);
        warnings = new LoggedWarnings(IcebergSinkConnector.class);
    }

    @AfterEach
    void stop() {
        warnings.close();
        worker.close();
    }

    private void putOnlyKey(int id) {
        worker.send(struct("id", id), struct("id", id));
    }

    @Nested
    class WithDefault {

        @BeforeEach
        void create() throws IOException {
            var schema = new Schema(
                    Types.NestedField.optional(1, "id", Types.IntegerType.get()),
                    Types.NestedField.optional("note")
                            .withId(2)
                            .ofType(Types.StringType.get())
                            .withWriteDefault(Literal.of("new"))
                            .build());
            worker.lake().create("orders", schema, PartitionSpec.unpartitioned(), Map.of());
            worker.table().updateProperties().remove(Lake.CREATED).commit();
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void an_absent_field_gets_the_default(boolean batches) {
            worker.batches = batches;
            IntStream.range(0, 3_000).forEach(AbsentFieldsTest.this::putOnlyKey);
            worker.flush();
            assertThat(worker.rows()).hasSize(3_000).allMatch(row -> row.endsWith(" new"));
        }

        @Test
        void a_null_stays_null_also_without_a_schema() {
            Map<String, Object> withNull = new HashMap<>(Map.of("id", 2));
            withNull.put("NOTE", null);
            worker.put(1, NULL);
            worker.send(Map.of("id", 2), withNull);
            worker.send(Map.of("id", 3), Map.of("id", 3));
            worker.flush();
            assertThat(worker.rows()).containsExactly("1 null", "2 null", "3 new");
        }

        @Test
        void a_partition_takes_the_default() {
            worker.settings.put("iceberg.partition", "note");
            putOnlyKey(1);
            worker.flush();
            assertThat(worker.table().newScan().planFiles())
                    .singleElement()
                    .matches(task -> task.partition().get(0, String.class).equals("new"));
            assertThat(warnings.lines()).noneMatch(line -> line.contains("null partition"));
        }
    }

    @Nested
    class WithValues {

        @BeforeEach
        void fill() {
            worker.put(1, "a");
            worker.put(2, "b");
            worker.flush();
        }

        @Test
        void an_update_warns_once_and_a_tag_keeps_the_values() {
            long before = worker.table().currentSnapshot().snapshotId();
            for (int id = 1; id <= 2; id++) {
                putOnlyKey(id);
                worker.flush();
            }
            assertThat(warnings.lines()).singleElement().asString().contains("columns [note]", "millrace_column_2");
            assertThat(worker.table().snapshot("millrace_column_2").snapshotId())
                    .isEqualTo(before);
        }

        @Test
        void a_later_run_warns_again_and_adds_no_tag() {
            for (int id = 1; id <= 2; id++) {
                putOnlyKey(id);
                worker.flush();
                worker.stop();
            }
            assertThat(warnings.lines()).hasSize(2);
            assertThat(worker.table().refs()).containsOnlyKeys("main", "millrace_column_2");
        }

        @Test
        void new_rows_and_deletes_get_no_warning() {
            putOnlyKey(3);
            worker.flush();
            worker.put(1, null);
            worker.flush();
            assertThat(warnings.lines()).isEmpty();
        }
    }

    @Test
    void one_warning_names_all_columns_also_nested_and_dotted_ones() {
        worker.send(struct("id", 1), struct("id", 1, "a.b", "x", "tags", List.of("a"), "home", struct("zip", 1)));
        worker.flush();
        putOnlyKey(1);
        worker.flush();
        assertThat(warnings.lines()).singleElement().asString().contains("[a.b, tags, home]");
    }

    @Test
    void a_column_without_values_gets_no_warning() {
        worker.put(1, NULL);
        worker.flush();
        putOnlyKey(1);
        worker.flush();
        assertThat(warnings.lines()).isEmpty();
    }

    @Test
    void a_mirror_follows_a_dropped_column_without_a_warning() {
        worker = FakeWorker.ofMirror(folder);
        worker.put(1, "a");
        worker.flush();
        putOnlyKey(1);
        worker.flush();
        assertThat(warnings.lines()).isEmpty();
    }
}
