package dev.millrace.connector.csv.sink;

import static dev.millrace.connector.csv.sink.SinkWorker.ORDERS;
import static dev.millrace.connector.csv.sink.SinkWorker.committed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.storage.store.local.FileOpener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableFileTest {

    @TempDir
    Path folder;

    private SinkWorker worker;

    @BeforeEach
    void begin() {
        worker = SinkWorker.strict(folder);
    }

    private CsvSinkTask start() {
        return worker.start("file.name.template", "totals{{suffix}}.csv", "table.topics", "orders");
    }

    /** Returns records from offset 0 on, each of a key and a value. */
    private static List<SinkRecord> updates(Object... pairs) {
        return IntStream.range(0, pairs.length / 2)
                .mapToObj(i -> new SinkRecord(ORDERS.topic(), 0, null, pairs[2 * i], null, pairs[2 * i + 1], i))
                .toList();
    }

    private void run(List<SinkRecord> records) {
        CsvSinkTask task = start();
        task.put(records);
        SinkWorker.close(task);
    }

    private void assertFile(String text) {
        assertThat(worker.files()).containsExactly(Map.entry("totals.csv", text));
        assertThat(worker.temporaryFiles()).isEmpty();
    }

    @Test
    void has_the_last_row_of_each_key_in_the_order_of_the_keys() {
        run(updates(10L, "a", 2L, "b", -1L, "c", 10L, "d", 7L, "e", 7L, null));

        assertFile("key,value\n-1,c\n2,b\n10,d\n");
    }

    @Test
    void does_not_repeat_a_key_that_the_value_has() {
        run(updates("DE", new TreeMap<>(Map.of("country", "DE", "total", 3))));

        assertFile("country,total\nDE,3\n");
    }

    @Test
    void reads_all_rows_again_when_a_field_has_equalled_the_key_by_chance() {
        List<SinkRecord> records = updates("Monaco", Map.of("city", "Monaco"), "France", Map.of("city", "Paris"));

        CsvSinkTask task = start();
        worker.rewinds.clear();
        task.put(records.subList(0, 1));
        task.put(records.subList(1, 2));
        assertThat(worker.rewinds).containsEntry(ORDERS, 0L);
        task.put(records);
        SinkWorker.close(task);

        assertFile("key,city\nFrance,Paris\nMonaco,Monaco\n");
    }

    @Test
    void the_file_of_an_earlier_release_keeps_the_column_of_its_key() throws IOException {
        List<SinkRecord> records = updates(2024, Map.of("year", 2024));
        run(records);
        run(records);
        assertFile("year\n2024\n");

        try (Stream<Path> files = Files.walk(folder)) {
            Path manifest = files.filter(file -> file.endsWith("orders-0.properties"))
                    .findFirst()
                    .orElseThrow();
            Files.writeString(manifest, Files.readString(manifest).replaceFirst("last.timestamp.*", ""));
        }
        run(records);
        run(records);

        assertFile("key,year\n2024,2024\n");
    }

    @Test
    void has_a_column_for_each_field_of_the_key_that_the_value_lacks() {
        Schema key = SchemaBuilder.struct()
                .field("shop", Schema.STRING_SCHEMA)
                .field("day", Schema.INT32_SCHEMA)
                .build();
        run(updates(
                new Struct(key).put("shop", "a").put("day", 10), Map.of("shop", "a"),
                new Struct(key).put("shop", "a").put("day", 9), Map.of("shop", "a")));

        assertFile("day,shop\n9,a\n10,a\n");
    }

    @Test
    void gives_earlier_rows_the_columns_of_later_ones() {
        run(updates("a", Map.of("n", 1), "b", new TreeMap<>(Map.of("n", 2, "sum", 5))));

        assertFile("key,n,sum\na,1,\nb,2,5\n");
    }

    @Test
    void a_restart_reads_from_the_beginning_and_never_goes_back_to_older_rows() {
        List<SinkRecord> records = updates("a", 1, "a", 2, "b", 3);
        run(records.subList(0, 2));

        run(records.subList(0, 1));
        assertThat(worker.rewinds).containsEntry(ORDERS, 0L);
        assertFile("key,value\na,2\n");

        run(records);
        assertFile("key,value\na,2\nb,3\n");
    }

    @Test
    void is_replaced_after_the_interval_and_only_then_committed() {
        CsvSinkTask task = start();
        task.put(updates("a", 1));
        assertThat(committed(task, 1)).isZero();
        assertThat(worker.files()).isEmpty();

        worker.nowMs += 60_000;
        assertThat(worker.figures().gatheringMs()).isEqualTo(60_000);
        task.put(List.of());

        assertThat(worker.figures().gatheringMs()).isZero();
        assertThat(committed(task, 1)).isOne();
        assertFile("key,value\na,1\n");
    }

    @Test
    void a_topic_that_was_created_again_replaces_the_file() {
        worker.topicIds = Map.of("orders", "first");
        run(updates("a", 1, "b", 2));
        worker.topicIds = Map.of("orders", "second");
        run(updates("c", 3));

        assertFile("key,value\nc,3\n");
    }

    @Test
    void keeps_the_file_of_a_stranger() throws IOException {
        run(List.of());
        Files.writeString(folder.resolve("totals.csv"), "mine");
        CsvSinkTask task = start();
        task.put(updates("a", 1));

        assertThatThrownBy(() -> task.flush(Map.of())).hasMessageContaining("exists and is not replaced");
        assertFile("mine");
    }

    @Test
    void waits_for_room_on_a_full_disk() {
        boolean[] full = {true};
        worker.opener = path -> {
            if (full[0]) {
                throw new IOException("No space left on device");
            }
            return FileOpener.DISK.open(path);
        };
        CsvSinkTask task = start();
        task.put(updates("a", 1));
        assertThatThrownBy(() -> task.flush(Map.of())).isInstanceOf(RetriableException.class);

        full[0] = false;
        task.flush(Map.of());

        assertFile("key,value\na,1\n");
    }
}
