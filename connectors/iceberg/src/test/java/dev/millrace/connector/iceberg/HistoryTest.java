package dev.millrace.connector.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.iceberg.config.SinkConfig;
import dev.millrace.connector.iceberg.sink.IcebergTarget;
import dev.millrace.rows.connect.Mirror;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTest {
    @TempDir
    Path folder;

    private FakeWorker worker;

    @BeforeEach
    void start() {
        worker = FakeWorker.ofMirror(folder, "history.enable", "true");
    }

    @AfterEach
    void stop() {
        worker.close();
    }

    private void put(int micros, int id, Object note) {
        worker.put(id, note);
        worker.topic.get(worker.topic.size() - 1).headers().addString(Mirror.TIME, "orders@" + micros);
    }

    private List<String> versions() {
        List<String> rows = new ArrayList<>();
        try (var stored = new IcebergTarget(new SinkConfig(worker.settings))) {
            stored.read(
                    "orders",
                    row -> rows.add(Stream.of("id", "note", "valid_from", "valid_to")
                            .map(column -> String.valueOf(
                                    row.values()[row.layout().columns().indexOf(column)]))
                            .map(text -> text.replaceAll("1970-.*\\.00000(\\d).*", "$1")
                                    .replaceAll("2\\d{3}-.*", "now"))
                            .collect(Collectors.joining(" "))));
        }
        return rows.stream().sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "day(valid_to)", "note"})
    void each_committed_version_stays_even_without_the_index(String partition) throws IOException {
        worker.settings.put("iceberg.partition", partition);
        put(1, 1, "a");
        put(1, 2, "a");
        put(2, 1, "interim");
        put(2, 1, "b");
        worker.flush();
        worker.close();
        Utils.delete(worker.index.toFile());
        put(3, 1, "b");
        put(3, 2, null);
        put(4, 1, "c");
        put(5, 2, "a");
        worker.flush();

        assertThat(versions()).containsExactly("1 a 1 2", "1 b 2 4", "1 c 4 null", "2 a 1 3", "2 a 5 null");
        assertThat(worker.rows()).hasSize(2);
    }

    @Test
    void a_new_topic_ends_the_rows_that_it_lacks_and_keeps_the_values_of_a_former_type() {
        put(1, 1, "7");
        put(1, 2, "text");
        put(1, 3, "gone");
        worker.flush();
        worker.renewTopic();
        put(5, 1, 7);
        put(5, 2, 8);
        worker.flush();

        assertThat(versions()).containsExactly("1 7 1 5", "1 7 5 null", "2 8 5 null", "2 text 1 5", "3 gone 1 now");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_table_of_the_other_kind_is_refused(boolean hasHistory) {
        worker.settings.put("history.enable", "" + hasHistory);
        put(1, 1, "a");
        worker.flush();
        worker.renewTopic();
        worker.settings.put("history.enable", "" + !hasHistory);
        put(2, 1, null);

        assertThatThrownBy(worker::flush).hasMessageContainingAll("a history of rows", "choose another table");
        assertThat(worker.rows()).hasSize(1);
    }

    @Test
    void a_column_that_becomes_text_has_the_text_of_its_source() {
        put(1, 1, new SchemaAndValue(Decimal.schema(3), new BigDecimal("1.500")));
        worker.flush();
        put(2, 1, "1.5");
        worker.flush();

        assertThat(versions()).containsExactlyInAnyOrder("1 1.500 1 2", "1 1.5 2 null");
    }

    @Test
    void an_equal_row_of_a_new_topic_keeps_its_version() {
        put(1, 1, "a");
        worker.flush();
        worker.renewTopic();
        put(5, 1, "a");
        worker.flush();

        assertThat(versions()).containsExactly("1 a 1 null");
    }
}
