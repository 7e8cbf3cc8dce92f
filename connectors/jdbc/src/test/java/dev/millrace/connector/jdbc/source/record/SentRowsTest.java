package dev.millrace.connector.jdbc.source.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.jdbc.database.RecordDigest;
import dev.millrace.connector.jdbc.source.scan.Key;
import dev.millrace.connector.jdbc.source.scan.ScannedRow;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SentRowsTest {

    private static final Schema NOTE =
            SchemaBuilder.struct().field("note", Schema.INT32_SCHEMA).build();

    private SentRows sent = new SentRows(RecordDigest.EMPTY);

    private static List<ScannedRow> rows(String notes) {
        return notes.chars()
                .mapToObj(note -> new ScannedRow(Key.NONE, new Struct(NOTE).put("note", note)))
                .toList();
    }

    @BeforeEach
    void an_interrupted_read() {
        sent.take(rows("aab"), false);
        sent.onFirstRow();
    }

    @Test
    void a_later_task_continues_in_pages_of_any_size() {
        sent = new SentRows(RecordDigest.parse(sent.digest().text()));

        assertThat(sent.take(rows("aa"), false)).isEmpty();
        assertThat(sent.take(rows("bb"), false)).isEqualTo(rows("b"));
        assertThat(sent.take(rows("c"), true)).isEqualTo(rows("c"));
    }

    @Test
    void other_first_rows_are_refused() {
        assertThatThrownBy(() -> sent.take(rows("abbc"), false)).hasMessageContaining("first 3 rows have changed");
    }

    @Test
    void fewer_rows_are_refused() {
        assertThatThrownBy(() -> sent.take(rows("aa"), true)).hasMessageContaining("first 3 rows have changed");
    }
}
