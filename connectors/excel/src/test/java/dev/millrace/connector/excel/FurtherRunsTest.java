package dev.millrace.connector.excel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.excel.TestWorkbook.Xml;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.problem.WarningListener;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FurtherRunsTest {
    private final TestWorkbook book = new TestWorkbook();
    private Runs runs;

    @BeforeEach
    void start(@TempDir Path folder) {
        runs = new Runs(folder);
    }

    private static TestWorkbook withRows(Object... amounts) {
        var workbook = new TestWorkbook().row("id", "amount");
        IntStream.range(0, amounts.length).forEach(i -> workbook.row(i + 1, amounts[i]));
        return workbook;
    }

    @Test
    void only_added_rows_are_read_although_the_table_has_moved_and_grown() throws Exception {
        runs.read(withRows(10));
        book.row("Title").row().row("id", "note", "amount").row(1, null, 10).row(2, "x", 0.5);

        assertThat(runs.read(book)).containsExactly("{id=2, note=x, amount=0.5}");
        assertThat(runs.read(book)).isEmpty();
    }

    @Test
    void a_changed_or_deleted_row_needs_a_mirror() throws Exception {
        runs.read(withRows(10, 20));

        assertThatThrownBy(() -> runs.read(withRows(11, 20, 30))).hasMessageContainingAll("sheet data", "mirror");
        assertThatThrownBy(() -> runs.read(withRows(10))).hasMessageContaining("rows have changed");
        assertThat(runs.records).isEmpty();

        runs.settings.put("mirror.enable", "true");
        assertThat(runs.read(withRows(11))).containsExactly("{id=1, amount=11}");
    }

    @Test
    void a_mirror_keeps_its_types_when_rows_go() throws Exception {
        runs.settings.putAll(Map.of("mirror.enable", "true", "table.definitions", "true"));
        runs.read(withRows(1, 0.5));
        Schema first = runs.records.get(0).valueSchema();

        runs.read(withRows());
        assertThat(TableDescription.of(runs.records.get(0)).columns().fields()).isEqualTo(first.fields());

        assertThat(runs.read(withRows("open"))).containsExactly("{id=1, amount=open}");
        runs.read(withRows(0.5));
        runs.read(withRows(7));
        assertThat(runs.records.get(0).valueSchema().fields()).isEqualTo(first.fields());
    }

    @Test
    void a_run_goes_on_at_a_corrected_cell() throws Exception {
        assertThatThrownBy(() -> runs.read(withRows(10, new Xml("t='e'", "<v>#REF!</v>"), 30)))
                .hasMessageContaining("cell B3");

        assertThat(runs.read(withRows(10, 20, 30))).containsExactly("{id=2, amount=20}", "{id=3, amount=30}");
    }

    @Test
    void bad_rows_become_dead_letters_except_in_a_mirror() throws Exception {
        runs.settings.putAll(
                Map.of("key.fields", "amount", "malformed.rows", "dead-letter", "malformed.rows.topic", "bad"));

        assertThat(runs.read(withRows(null, 20))).containsExactly("1\t", "{id=2, amount=20}");
        assertThat(runs.records.get(0).topic()).isEqualTo("bad");
        assertThat(runs.records.get(0).headers().lastWithName("excel.reason").value())
                .isEqualTo("cell B2: field amount is empty, and the key needs it");
        assertThat(((Struct) runs.records.get(1).key()).get("amount")).isEqualTo(20L);

        runs.settings.put("mirror.enable", "true");
        assertThatThrownBy(() -> runs.read(withRows(null, 20))).hasMessageEndingWith("correct it");
    }

    @Test
    void a_repeated_key_gets_a_warning_also_if_an_earlier_run_has_read_its_first_row() throws Exception {
        runs.settings.putAll(
                Map.of("key.fields", "amount", "malformed.rows", "dead-letter", "malformed.rows.topic", "bad"));
        List<String> warnings = new CopyOnWriteArrayList<>();
        WarningListener.OF_THREAD.set((warning, log) -> warnings.add(warning.toString()));
        try {
            runs.read(withRows(10, null, null, 20));
            assertThat(warnings).isEmpty();

            assertThat(runs.read(withRows(10, null, null, 20, 10))).containsExactly("{id=5, amount=10}");
            assertThat(warnings).singleElement().asString().contains("rows 2 and 6 have the same key");
        } finally {
            WarningListener.OF_THREAD.remove();
        }
    }

    @Test
    void bad_rows_may_be_skipped() throws Exception {
        runs.settings.putAll(Map.of("field.amount.type", "int32", "malformed.rows", "skip"));

        assertThat(runs.read(withRows(0.5, "many", 20))).containsExactly("{id=3, amount=20}");
    }
}
