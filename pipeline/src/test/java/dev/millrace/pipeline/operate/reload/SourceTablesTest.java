package dev.millrace.pipeline.operate.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.deployed.Wiring;
import dev.millrace.rows.contract.Table;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The source names its tables, but its end does not tell the table of an offset. */
class SourceTablesTest {
    private static final Map<String, Object> PARTITION = Map.of("sheet", "a");

    private final SourceTables tables = new SourceTables(
            new DeployedPart(
                    "book",
                    null,
                    ConnectorType.SOURCE,
                    Map.of(),
                    null,
                    List.of(),
                    new Wiring(Set.of(), Set.of("s.a", "s.b"), Set.of())),
            Bundled.ENDS.source(Map.of()),
            List.of(new ConnectorOffsets.Entry(PARTITION, Map.of("row", 7))),
            List.of(new Table("s.a", null, null).withName("a"), new Table("s.b", null, null).withName("b")),
            true);

    @Test
    void a_reload_of_all_tables_removes_all_offsets() {
        assertThat(tables.offsetsOf(tables.topics()).test(PARTITION)).isTrue();
    }

    @Test
    void a_reload_of_one_table_is_refused() {
        assertThatThrownBy(() -> tables.offsetsOf(Set.of("s.a"))).hasMessageContaining("reload it without --table");
    }
}
