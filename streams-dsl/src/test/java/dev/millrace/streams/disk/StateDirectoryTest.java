package dev.millrace.streams.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.TableOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StateDirectoryTest {

    private static final TaskId TASK = new TaskId(0, 1);
    private static final long ROOMY = 1 << 26;
    /** Leaves no room for snapshots, so that tables move into RocksDB. */
    private static final long TIGHT = 8;

    @TempDir
    Path root;

    private static final class Owner implements TableOwner {
        @Override
        public String name() {
            return "store";
        }

        @Override
        public String layout() {
            return "test";
        }

        @Override
        public void onResume(byte[] attributes) {}

        @Override
        public byte[] prepareCheckpoint() {
            return new byte[] {7};
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {ROOMY, 16_000, TIGHT})
    void a_table_equals_a_sorted_map_through_checkpoints_and_aborts(long heapBytes) {
        var random = new Random(heapBytes);
        StateDirectory directory = directory(heapBytes);
        DiskStorage storage = directory.open("log", TASK);
        var table = new ByteTable(storage, new Owner());
        var model = new TreeMap<String, String>();
        var committed = new TreeMap<String, String>();
        for (int round = 0; round < 150; round++) {
            String from = key(random);
            boolean forward = random.nextBoolean();
            NavigableMap<String, String> range = model.subMap(from, true, "77", true);
            String expected =
                    (forward ? range : range.descendingMap()).entrySet().toString();
            Cursor snapshot = table.scan(KeyRange.closed(bytes(from), bytes("77")), forward);
            for (int step = 0; step < 30; step++) {
                String key = key(random);
                String value = random.nextInt(3) == 0 ? null : "v" + round;
                table.put(bytes(key), bytes(value));
                model.compute(key, (same, before) -> value);
                String other = key(random);
                assertThat(table.get(bytes(other))).isEqualTo(bytes(model.get(other)));
            }
            if (round % 7 == 0) {
                table.checkpoint(Uuid.ZERO_UUID, round, 0, random.nextBoolean());
                committed = new TreeMap<>(model);
            }
            assertThat(read(snapshot)).hasToString(expected);
            if (round % 40 == 39) {
                storage.close();
                storage = directory.open("log", TASK);
                table = new ByteTable(storage, new Owner());
                model = new TreeMap<>(committed);
                assertThat(storage.checkpoint().offset()).isEqualTo(round - round % 7);
            }
        }
        storage.close();
        assertThat(Files.exists(root.resolve("tables/log-1/rocksdb"))).isEqualTo(heapBytes != ROOMY);
    }

    @Test
    void a_long_restoration_replaces_and_deletes_stored_rows_and_outlives_its_process() {
        int keys = 150_000;
        try (DiskStorage storage = filled(directory(TIGHT))) {
            var table = new ByteTable(storage, new Owner());
            IntStream.range(2000, keys).forEach(key -> table.restore(bytes("" + key), bytes("new")));
            table.restore(bytes("1001"), null);
            table.restore(bytes("2001"), null);
            table.checkpoint(Uuid.ZERO_UUID, 9, 0, false);
            table.restore(bytes("2002"), bytes("unsaved"));

            assertThat(table.get(bytes("2002"))).isEqualTo(bytes("unsaved"));
        }
        try (DiskStorage again = directory(TIGHT).open("log", TASK)) {
            assertThat(again.checkpoint().offset()).isEqualTo(9);
            assertThat(read(again.scan(KeyRange.ALL, true)))
                    .hasSize(keys - 1002)
                    .contains("1000=v", "2000=new", "2002=new")
                    .doesNotContain("1001=v", "2001=v", "2001=new");
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {ROOMY, TIGHT})
    void scans_follow_a_moving_range_of_keys_in_bounded_memory(long heapBytes) {
        var random = new Random(heapBytes);
        var model = new TreeMap<String, String>();
        try (DiskStorage storage = directory(heapBytes).open("log", TASK)) {
            var table = new ByteTable(storage, new Owner());
            for (int floor = 1000; floor < 4000; floor++) {
                table.discardBelow(bytes("" + floor));
                String key = "" + (floor + random.nextInt(100));
                String value = random.nextInt(3) == 0 ? null : "v" + floor;
                table.put(bytes(key), bytes(value));
                model.compute(key, (same, before) -> value);
                String from = "" + (floor + random.nextInt(100));
                Cursor snapshot = table.scan(KeyRange.closed(bytes(from), null), true);
                if (floor % 30 == 0) {
                    table.checkpoint(Uuid.ZERO_UUID, floor, 0, floor % 600 == 0);
                }

                assertThat(read(snapshot))
                        .hasToString(model.tailMap(from).entrySet().toString());
                assertThat(table.memoryBytes()).isBetween(0L, 15_000L);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {ROOMY, TIGHT})
    void a_checkpoint_deletes_the_rows_below_the_floor(long heapBytes) {
        try (DiskStorage storage = filled(directory(heapBytes))) {
            var table = new ByteTable(storage, new Owner());
            table.put(bytes("0"), bytes("v"));
            table.discardBelow(bytes("2999"));
            table.checkpoint(Uuid.ZERO_UUID, 6, 0, false);
            assertThat(read(storage.scan(KeyRange.ALL, true))).containsExactly("2999=v");
        }
    }

    @ParameterizedTest
    @CsvSource({ROOMY + ",snapshot", TIGHT + ",CURRENT", TIGHT + ",.sst"})
    void a_damaged_table_opens_empty(long heapBytes, String file) throws IOException {
        filled(directory(heapBytes)).close();
        damage(file, 10);
        try (DiskStorage storage = directory(heapBytes).open("log", TASK)) {
            assertThat(storage.checkpoint()).isNull();
            assertThat(read(storage.scan(KeyRange.ALL, true))).isEmpty();
        }
    }

    @Test
    void damage_that_a_read_finds_deletes_the_table() throws IOException {
        filled(directory(TIGHT)).close();
        damage(".sst", 15_000);
        try (DiskStorage storage = directory(TIGHT).open("log", TASK)) {
            assertThatThrownBy(() -> read(storage.scan(KeyRange.ALL, true))).isInstanceOf(DeliveryException.class);
            assertThatThrownBy(storage::requireOpen).hasMessageContaining("damaged");
            assertThat(root.resolve("tables")).isEmptyDirectory();
        }
    }

    @Test
    void a_second_user_takes_a_table_over() {
        StateDirectory directory = directory(TIGHT);
        DiskStorage first = filled(directory);
        Cursor open = first.scan(KeyRange.ALL, true);
        try (DiskStorage second = directory.open("log", TASK)) {
            assertThatThrownBy(open::next).hasMessageContaining("taken it over");
            open.close();
            first.close();
            assertThat(second.get(bytes("1000"))).isEqualTo(bytes("v"));
        }
    }

    @Test
    void the_sums_leave_out_a_table_whose_changelog_was_deleted() {
        StateDirectory directory = directory(ROOMY);
        var topicId = new Uuid(1, 2);
        DiskStorage storage = directory.open("log-7", TASK);
        new ByteTable(storage, new Owner()).checkpoint(topicId, 5, 0, false);
        storage.close();

        directory.forgetOutdated(Map.of("log-7", topicId, "log", Uuid.ZERO_UUID));
        assertThat(directory.changelogOffsetSums()).isEqualTo(Map.of(TASK, 5L));

        directory.forgetOutdated(Map.of("log-7", new Uuid(3, 4)));
        assertThat(directory.changelogOffsetSums()).isEmpty();
    }

    @Test
    void the_sums_keep_a_table_of_a_release_that_wrote_no_id_beside_it() throws IOException {
        StateDirectory directory = directory(ROOMY);
        filled(directory).close();
        Files.write(root.resolve("tables/log-1/task"), HexFormat.of().parseHex("00000000000000010000000000000009"));

        directory.forgetOutdated(Map.of("log", new Uuid(3, 4)));

        assertThat(directory.changelogOffsetSums()).isEqualTo(Map.of(TASK, 9L));
    }

    @Test
    void a_table_is_deleted_once_it_was_unused_for_the_delay() {
        StateDirectory directory = directory(ROOMY);
        DiskStorage storage = filled(directory);
        directory.removeUnused(0, 0);
        storage.close();
        directory.removeUnused(100, 50);
        directory.removeUnused(149, 50);
        assertThat(directory.offsetSums()).isEqualTo(Map.of(TASK, 5L));
        directory.removeUnused(150, 50);
        assertThat(root.resolve("tables")).isEmptyDirectory();
    }

    @Test
    void a_table_without_a_changelog_outlives_its_process_under_any_name() {
        fill(directory(TIGHT).openUnlogged("../a/b", TASK)).close();
        try (DiskStorage again = directory(TIGHT).openUnlogged("../a/b", TASK)) {
            assertThat(again.get(bytes("1000"))).isEqualTo(bytes("v"));
        }
        assertThat(root.toFile().list()).containsExactly("tables");
    }

    @Test
    void a_table_without_a_changelog_stays_while_it_cannot_be_opened() throws IOException {
        fill(directory(TIGHT).openUnlogged("counts", TASK)).close();
        Path lock = root.resolve("tables/counts~unlogged-1/rocksdb/LOCK");
        Files.delete(lock);
        Files.createDirectory(lock); // RocksDB fails to write, as on a full disk.
        StateDirectory directory = directory(TIGHT);

        assertThatThrownBy(() -> directory.openUnlogged("counts", TASK)).hasMessageContaining("can't be opened");

        Files.delete(lock);
        try (DiskStorage again = directory.openUnlogged("counts", TASK)) {
            assertThat(again.get(bytes("1000"))).isEqualTo(bytes("v"));
        }
    }

    @Test
    void a_table_without_a_changelog_stays_after_a_failed_read() {
        StateDirectory directory = directory(TIGHT);
        DiskStorage storage = fill(directory.openUnlogged("counts", TASK));

        assertThat(storage.onReadFailure(new StorageFailure(new IOException("Input/output error"), false)))
                .hasMessageContaining("can't be read");

        try (DiskStorage again = directory.openUnlogged("counts", TASK)) {
            assertThat(again.get(bytes("1000"))).isEqualTo(bytes("v"));
        }
    }

    @ParameterizedTest
    @CsvSource({ROOMY + ",snapshot", TIGHT + ",.sst"})
    void a_damaged_table_without_a_changelog_opens_empty(long heapBytes, String file) throws IOException {
        fill(directory(heapBytes).openUnlogged("counts", TASK)).close();
        damage(file, 10);

        try (DiskStorage storage = directory(heapBytes).openUnlogged("counts", TASK)) {
            assertThat(storage.checkpoint()).isNull();
        }
    }

    private StateDirectory directory(long heapBytes) {
        return new StateDirectory(root, new MemoryBudget(ROOMY, heapBytes));
    }

    private static DiskStorage filled(StateDirectory directory) {
        return fill(directory.open("log", TASK));
    }

    private static DiskStorage fill(DiskStorage storage) {
        var table = new ByteTable(storage, new Owner());
        IntStream.range(1000, 3000).forEach(key -> table.put(bytes("" + key), bytes("v")));
        table.checkpoint(Uuid.ZERO_UUID, 5, 0, false);
        return storage;
    }

    private void damage(String suffix, int position) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            Path file = files.filter(each -> each.toString().endsWith(suffix))
                    .findAny()
                    .orElseThrow();
            byte[] content = Files.readAllBytes(file);
            content[position] ^= 1;
            Files.write(file, content);
        }
    }

    private static List<String> read(Cursor cursor) {
        var rows = new ArrayList<String>();
        try (cursor) {
            for (ByteRow row = cursor.next(); row != null; row = cursor.next()) {
                rows.add(new String(row.key(), UTF_8) + "=" + new String(row.value(), UTF_8));
            }
        }
        return rows;
    }

    private static String key(Random random) {
        return Integer.toOctalString(random.nextInt(300));
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }
}
