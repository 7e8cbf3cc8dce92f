package dev.millrace.connector.jdbc.sink.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TableNotesTest {

    private static final TableNote FILLED = new TableNote(
            new TableNote.Origin("orders", "orders", "orders", "", ""),
            List.of("orders"),
            false,
            true,
            null,
            null,
            null,
            List.of());
    private static final TableNote EMPTIED = FILLED.with(false, null);

    private final JdbcSinkConfig config = new JdbcSinkConfig(
            Map.of("name", "shop", "connection.url", "jdbc:h2:mem:", "quote.sql.identifiers", "never"));
    private final Database database = Database.connect(config.connection());
    private final TableNotes first = notesOfTask();
    private final TableNotes second = notesOfTask();

    private TableNotes notesOfTask() {
        TableName table = config.offsetsTable();
        return new TableNotes(database, new TableNotes.Store(table, List.of("C", "T", "P", "O", "NOTE")), "shop");
    }

    @BeforeEach
    void both_tasks_know_the_note() {
        database.define("CREATE TABLE " + config.dialect().quote(config.offsetsTable())
                + " (c VARCHAR, t VARCHAR, p INT, o BIGINT, note VARCHAR)");
        first.put(FILLED);
        second.reload();
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void only_the_first_task_replaces_a_note() {
        List<String> workers = new ArrayList<>();

        assertThat(first.replace(FILLED, EMPTIED, handle -> workers.add("first")))
                .isTrue();
        assertThat(second.replace(FILLED, EMPTIED, handle -> workers.add("second")))
                .isFalse();

        assertThat(workers).containsExactly("first");
        assertThat(second.own()).containsExactly(EMPTIED);
    }

    @Test
    void a_note_stays_when_the_work_fails() {
        assertThatThrownBy(() -> first.replace(FILLED, EMPTIED, handle -> handle.execute("DELETE FROM missing")))
                .hasMessageContaining("MISSING");

        assertThat(second.replace(FILLED, EMPTIED, handle -> {})).isTrue();
    }
}
