package dev.millrace.streams.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.naturalOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.state.PlainTableOwner;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.TableOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables in RocksDB, with checkpoints that are large enough to become files of their own. */
@Tag("long")
class LargeTableTest {

    private static final int MANY = 110_000;
    private static final long ROOMY = 1 << 26;
    /** Leaves no room for snapshots. */
    private static final long TIGHT = 8;

    @TempDir
    Path root;

    @Test
    void detached_checkpoints_are_written_in_their_order_and_before_a_read() {
        try (DiskStorage storage = open(root, ROOMY, TIGHT)) {
            ByteTable table = table(storage);
            restoreMany(table, "first");
            Runnable first = table.detachCheckpoint(Uuid.ZERO_UUID, 1, 0);
            table.restore(key(1), bytes("second"));
            table.restore(key(2), null);
            assertThat(table.isWriting()).isTrue();
            assertThat(table.memoryBytes()).isGreaterThan(table.restoredBytes() + MANY);

            Runnable second = table.detachCheckpoint(Uuid.ZERO_UUID, 2, 0);
            table.restore(key(3), bytes("unsaved"));

            assertThat(IntStream.range(0, 4).mapToObj(number -> table.get(key(number))))
                    .containsExactly(bytes("first"), bytes("second"), null, bytes("unsaved"));
            second.run();
            first.run();
            assertThat(table.memoryBytes()).isLessThan(MANY);
            assertThat(storage.checkpoint().offset()).isEqualTo(2);
            assertThat(storage.get(key(3))).isEqualTo(bytes("first"));
        }
    }

    @Test
    void the_packed_changes_of_a_running_table_are_detached_too() {
        try (DiskStorage storage = open(root, ROOMY, TIGHT)) {
            var table = new ByteTable(storage, new CachingOwner());
            table.put(key(1), bytes("committed"));

            Runnable write = table.detachCheckpoint(Uuid.ZERO_UUID, 1, 0);
            assertThat(storage.checkpoint()).isNull();
            table.put(key(2), bytes("uncommitted"));
            write.run();

            assertThat(storage.checkpoint().offset()).isEqualTo(1);
            assertThat(storage.get(key(2))).isNull();
            assertThat(table.get(key(1))).isEqualTo(bytes("committed"));
            assertThat(table.get(key(2))).isEqualTo(bytes("uncommitted"));
        }
    }

    @Test
    void a_table_whose_detached_checkpoint_has_failed_stays_unusable() {
        DiskStorage storage = open(root, ROOMY, TIGHT);
        ByteTable table = table(storage);
        table.restore(key(1), bytes("lost"));
        Runnable write = table.detachCheckpoint(Uuid.ZERO_UUID, 1, 0);
        storage.close();
        write.run();

        assertThatThrownBy(table::awaitDetached).isInstanceOf(DeliveryException.class);
        assertThatThrownBy(() -> table.put(key(1), null)).isInstanceOf(DeliveryException.class);
    }

    @Test
    void keys_and_values_may_have_any_length() {
        int[] lengths = {0, 1, 512, 513, 1023, 1024, 1025, 4096, 4097, 300_000};
        try (DiskStorage storage = open(root, ROOMY, TIGHT)) {
            ByteTable table = table(storage);
            restoreMany(table, "v");
            for (int length : lengths) {
                table.restore(bytes("k".repeat(length)), bytes("long key " + length));
                table.restore(bytes("value " + length), bytes("v".repeat(length)));
            }
            table.checkpoint(Uuid.ZERO_UUID, 1, 0, true);

            for (int length : lengths) {
                assertThat(storage.get(bytes("k".repeat(length)))).isEqualTo(bytes("long key " + length));
                assertThat(storage.get(bytes("value " + length))).isEqualTo(bytes("v".repeat(length)));
                assertThat(storage.get(bytes("x".repeat(length + 1)))).isNull();
            }
        }
    }

    @Test
    void a_crash_after_a_large_checkpoint_brings_no_expired_row_back(@TempDir Path afterCrash) throws IOException {
        try (DiskStorage storage = open(root, ROOMY, TIGHT)) {
            ByteTable table = table(storage);
            table.put(bytes("0"), bytes("expired"));
            table.checkpoint(Uuid.ZERO_UUID, 1, 0, true);
            restoreMany(table, "v");
            table.discardBelow(key(0));
            table.checkpoint(Uuid.ZERO_UUID, 2, 0, true);
            copy(root, afterCrash);
        }
        try (DiskStorage storage = open(afterCrash, ROOMY, TIGHT)) {
            assertThat(storage.checkpoint().offset()).isEqualTo(2);
            assertThat(storage.get(bytes("0"))).isNull();
        }
    }

    @Test
    void a_crash_during_the_move_into_rocksdb_leaves_the_snapshot() throws IOException {
        try (DiskStorage storage = open(root, ROOMY, ROOMY)) {
            ByteTable table = table(storage);
            table.put(key(1), bytes("kept"));
            table.checkpoint(Uuid.ZERO_UUID, 1, 0, true);
        }
        Files.createDirectory(root.resolve("tables/log-0/rocksdb"));

        try (DiskStorage storage = open(root, ROOMY, ROOMY)) {
            assertThat(storage.get(key(1))).isEqualTo(bytes("kept"));
        }
    }

    @Test
    void filters_are_whole_and_pinned_until_they_outgrow_a_third_of_the_cache() throws IOException {
        try (DiskStorage storage = open(root, 3L * MANY, TIGHT)) {
            ByteTable table = table(storage);
            restoreMany(table, "v");
            table.checkpoint(Uuid.ZERO_UUID, 1, 0, true);
            assertThat(presentOptions())
                    .contains("partition_filters=false", "unpartitioned_pinning=kAll", "partition_pinning=kAll");

            table.put(key(1), bytes("new"));
            table.checkpoint(Uuid.ZERO_UUID, 2, 0, true);

            assertThat(presentOptions())
                    .contains("partition_filters=true", "unpartitioned_pinning=kNone", "partition_pinning=kNone");
            assertThat(storage.get(key(1))).isEqualTo(bytes("new"));
            assertThat(storage.get(key(2))).isEqualTo(bytes("v"));
        }
    }

    @Test
    void indexes_that_outgrow_the_cache_are_not_pinned() throws IOException {
        try (DiskStorage storage = open(root, 5L * MANY, TIGHT)) {
            ByteTable table = table(storage);
            restoreMany(table, "v".repeat(300));
            table.checkpoint(Uuid.ZERO_UUID, 1, 0, true);
            table.checkpoint(Uuid.ZERO_UUID, 2, 0, true);

            assertThat(presentOptions()).contains("unpartitioned_pinning=kAll", "partition_pinning=kNone");
        }
    }

    @Test
    void a_changed_row_stays_cached_only_if_its_key_repeats() {
        try (DiskStorage storage = open(root, ROOMY, ROOMY)) {
            ByteTable table = table(storage);
            restoreMany(table, "v");
            table.checkpoint(Uuid.ZERO_UUID, 1, 0, true);

            assertThat(table.get(key(1))).isEqualTo(bytes("v"));
            table.put(key(1), bytes("once"));
            table.checkpoint(Uuid.ZERO_UUID, 2, 0, false);
            assertThat(table.memoryBytes()).isZero();

            assertThat(table.get(key(1))).isEqualTo(bytes("once"));
            table.put(key(1), bytes("twice"));
            table.checkpoint(Uuid.ZERO_UUID, 3, 0, false);
            assertThat(table.memoryBytes()).isPositive();
        }
    }

    @Test
    void a_table_with_scans_keeps_fewer_sorted_runs() throws IOException {
        try (DiskStorage storage = open(root, ROOMY, TIGHT)) {
            ByteTable table = table(storage);
            table.put(key(1), bytes("v"));
            table.checkpoint(Uuid.ZERO_UUID, 1, 0, true);
            table.checkpoint(Uuid.ZERO_UUID, 2, 0, true);
            assertThat(presentOptions()).contains("level0_file_num_compaction_trigger=12");

            table.scan(KeyRange.ALL, true).close();
            table.checkpoint(Uuid.ZERO_UUID, 3, 0, true);

            assertThat(presentOptions()).contains("level0_file_num_compaction_trigger=7", "partition_filters=false");
        }
    }

    private String presentOptions() throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("tables/log-0/rocksdb"))) {
            return Files.readString(
                    files.filter(file -> file.getFileName().toString().startsWith("OPTIONS"))
                            .max(naturalOrder())
                            .orElseThrow());
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static DiskStorage open(Path folder, long totalBytes, long heapBytes) {
        return new StateDirectory(folder, new MemoryBudget(totalBytes, heapBytes)).open("log", new TaskId(0, 0));
    }

    private static final class CachingOwner implements TableOwner {
        @Override
        public String name() {
            return "store";
        }

        @Override
        public String layout() {
            return "test";
        }

        @Override
        public boolean hasCache() {
            return true;
        }
    }

    private static ByteTable table(DiskStorage storage) {
        return new ByteTable(storage, new PlainTableOwner("store", "test"));
    }

    /** Restores enough bytes to skip the snapshot. */
    private static void restoreMany(ByteTable table, String value) {
        IntStream.range(0, MANY).forEach(number -> table.restore(key(number), bytes(value)));
    }

    private static byte[] key(int number) {
        return bytes("a key that is as long as a UUID: " + number);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
