package dev.millrace.connector.iceberg;

import static dev.millrace.connector.iceberg.FakeWorker.struct;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.connect.Mirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitsTest {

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

    @ParameterizedTest
    @CsvSource({"1,'',true", "2,'bucket(3, note)',false"})
    void readers_see_only_states_of_the_source_across_faults(long seed, String partition, String maintains)
            throws IOException {
        worker.settings.putAll(Map.of("iceberg.partition", partition, "iceberg.maintenance.enabled", maintains));
        var random = new Random(seed);
        Map<Integer, String> source = new HashMap<>();
        List<List<String>> states = new ArrayList<>(List.of(List.of()));
        for (int round = 0; round < 30; round++) {
            for (int change = 0; change < 10; change++) {
                int id = random.nextInt(30);
                String note = random.nextInt(4) == 0 ? null : "n" + random.nextInt();
                source.compute(id, (same, old) -> note == null ? null : id + " " + note);
                worker.put(id, note);
                if (random.nextInt(20) == 0) {
                    worker.deliver(false);
                }
            }
            states.add(source.values().stream().sorted().toList());
            worker.deliver(true);
            switch (random.nextInt(4)) {
                case 0 -> worker.close();
                case 1 -> {
                    Utils.delete(worker.index.toFile());
                    worker.flush();
                }
                default -> worker.nowMs += 40_000;
            }
            assertThat(states).contains(worker.rows());
        }
        worker.flush();
        assertThat(worker.rows()).isEqualTo(states.get(states.size() - 1));
    }

    @Test
    void commits_once_a_minute_and_acknowledges_only_then() {
        worker.put(1, "a");
        worker.flush();
        worker.put(1, "b");
        worker.deliver(true);
        worker.nowMs += 59_000;
        worker.deliver(true);
        assertThat(worker.rows()).containsExactly("1 a");
        assertThat(worker.committed).isOne();
        worker.nowMs += 1_000;
        worker.deliver(true);
        assertThat(worker.rows()).containsExactly("1 b");
        assertThat(worker.committed).isEqualTo(2);
    }

    @Test
    void two_tasks_with_the_same_records_write_them_once() {
        worker.send(null, "a");
        worker.flush();
        worker.send(null, "b");
        worker.deliver(true);
        try (var successor = FakeWorker.ofMirror(folder)) {
            successor.topic.addAll(worker.topic);
            successor.flush();
        }
        assertThat(worker.flush()).isOne();
        assertThat(worker.rows()).containsExactly("a", "b");
    }

    @Test
    void builds_a_damaged_index_again() throws IOException {
        worker.put(1, "a");
        worker.put(2, "b");
        worker.flush();
        try (Stream<Path> files = Files.walk(worker.index)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.write(file, new byte[(int) Files.size(file)]);
            }
        }
        worker.put(1, "c");
        assertThat(worker.flush()).isOne();
        assertThat(worker.rows()).containsExactly("1 c", "2 b");
    }

    @Test
    void goes_on_from_a_snapshot_to_which_the_table_was_rolled_back() {
        worker.put(1, "a");
        worker.flush();
        long first = worker.table().currentSnapshot().snapshotId();
        worker.put(2, "b");
        worker.flush();
        worker.table().manageSnapshots().rollbackTo(first).commit();
        worker.put(3, "c");
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 a", "2 b", "3 c");
    }

    @Test
    void keeps_its_offsets_when_another_engine_expires_all_its_snapshots() {
        worker.send(null, "a");
        worker.flush();
        worker.close();
        worker.table().newFastAppend().commit();
        worker.table().expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();
        worker.committed = 0;
        worker.send(null, "b");
        worker.flush();
        assertThat(worker.rows()).containsExactly("a", "b");
    }

    @Test
    void fills_a_deleted_warehouse_again() throws IOException {
        worker.put(1, "a");
        worker.flush();
        Utils.delete(folder.resolve("warehouse").toFile());
        worker.nowMs += 60_000;
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 a");
    }

    @Test
    void deletes_equal_rows_of_a_table_without_a_key_one_by_one() {
        Struct row = struct("note", "same");
        Stream.of("k1", "k2", "k3")
                .forEach(key -> worker.send(key, row).headers().addString(Mirror.KEYLESS, "true"));
        worker.flush();
        // Compaction has hidden the row of the second tombstone.
        Stream.of("k1", "k4")
                .forEach(key -> worker.send(key, null)
                        .headers()
                        .addString(Mirror.KEYLESS, "true")
                        .addStruct(Mirror.ROW, row)
                        .addString(Mirror.EQUAL_ROWS, "2"));
        worker.flush();
        assertThat(worker.rows()).containsExactly("same", "same");
    }

    @Test
    void follows_a_new_key_although_compaction_has_removed_a_tombstone() {
        worker.put(1, "a");
        worker.put(2, "b");
        worker.flush();
        worker.send(struct("id", 1), null).headers().addString(Mirror.REKEYED, "orders@2");
        worker.send(struct("note", "a"), struct("id", 1, "note", "a"));
        worker.flush();
        assertThat(worker.rows()).containsExactly("a 1");
        assertThat(worker.table().schema().identifierFieldNames()).containsExactly("note");
    }

    @Test
    void waits_at_a_bad_row_until_the_source_corrects_it() {
        worker.put(1, "a");
        worker.flush();
        worker.put(2, "b");
        worker.put(1, "half \ud800");
        assertThatThrownBy(worker::flush).isInstanceOf(RetriableException.class).hasMessageContaining("field note");
        assertThat(worker.rows()).containsExactly("1 a");
        worker.put(1, "c");
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 c", "2 b");
    }

    @Test
    void writes_again_the_commits_that_a_restored_catalog_lacks() throws IOException {
        Path catalog = folder.resolve("warehouse/catalog.db");
        worker.put(1, "a");
        worker.flush();
        byte[] backup = Files.readAllBytes(catalog);
        worker.put(2, "b");
        worker.flush();
        worker.close();
        Files.write(catalog, backup);
        worker.put(3, "c");
        worker.flush();
        assertThat(worker.rows()).containsExactly("1 a", "2 b", "3 c");
    }

    @Test
    void commits_no_file_that_another_engine_has_removed_as_an_orphan() throws IOException {
        worker.put(1, 1);
        worker.put(2, 2L); // The wider type ends the first file.
        worker.deliver(true);
        Utils.delete(folder.resolve("warehouse/default/orders/data").toFile());
        worker.nowMs += Duration.ofDays(4).toMillis();
        assertThat(worker.flush()).isOne();
        assertThat(worker.rows()).containsExactly("1 1", "2 2");
    }
}
