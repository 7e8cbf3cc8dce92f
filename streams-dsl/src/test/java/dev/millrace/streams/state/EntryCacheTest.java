package dev.millrace.streams.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Checkpoint;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.MemoryStorage;
import dev.millrace.streams.state.table.TableOwner;
import dev.millrace.streams.state.table.TableStorage;
import dev.millrace.streams.state.table.Tables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class EntryCacheTest {

    private static final TimeWindows WINDOWS = TimeWindows.ofSizeAndGrace(Duration.ofMillis(10), Duration.ofMillis(30));

    private final MemoryStorage storage = new MemoryStorage();
    private final List<Change> changelog = new ArrayList<>();
    private ByteTable table;
    private TableOwner owner;

    private record Change(byte[] key, byte[] value, long timeMs) {
        @Override
        public String toString() {
            return Arrays.toString(key) + Arrays.toString(value) + timeMs;
        }
    }

    /** Admits half of the keys to the cache. */
    private record Selective(MemoryStorage rows) implements TableStorage {
        @Override
        public boolean admits(int keyHash) {
            return keyHash % 2 == 0;
        }

        @Override
        public Checkpoint checkpoint() {
            return rows.checkpoint();
        }

        @Override
        public byte[] get(byte[] key) {
            return rows.get(key);
        }

        @Override
        public Cursor scan(KeyRange range, boolean forward) {
            return rows.scan(range, forward);
        }

        @Override
        public long estimatedRows() {
            return rows.estimatedRows();
        }

        @Override
        public void write(List<ByteRow> changes, byte[] floor, Checkpoint checkpoint) {
            rows.write(changes, floor, checkpoint);
        }
    }

    @Test
    void a_checkpoint_drops_the_entries_that_the_storage_does_not_admit() {
        restart();
        table.checkpoint(Uuid.ZERO_UUID, 0, 0, false);
        TaskStore store = restart();
        IntStream.range(0, 100).forEach(number -> swap(store, "k" + number, 0, 1L));
        store.flush();

        table.checkpoint(Uuid.ZERO_UUID, changelog.size(), 0, false);

        assertThat(store.size()).isBetween(25, 75);
        assertThat(IntStream.range(0, 100).mapToObj(number -> swap(store, "k" + number, 0, 2L)))
                .containsOnly(1L);
    }

    @Test
    void evictions_and_restarts_change_neither_values_nor_changelog() {
        var random = new Random(1);
        var expected = new ArrayList<Change>();
        TaskStore reference = store(expected, Tables.IN_MEMORY);
        TaskStore store = restart();
        for (long timeMs = 100; timeMs < 2000; timeMs++) {
            for (int step = 0; step < 4; step++) {
                String key = "k" + random.nextInt(8);
                long startMs = (timeMs - random.nextInt(25)) / 10 * 10;
                Long value = random.nextInt(4) == 0 ? null : timeMs;
                assertThat(swap(store, key, startMs, value)).isEqualTo(swap(reference, key, startMs, value));
            }
            for (TaskStore each : List.of(store, reference)) {
                each.flush();
                each.expire(WINDOWS, timeMs);
            }
            if (random.nextInt(10) == 0) {
                table.checkpoint(Uuid.ZERO_UUID, changelog.size(), 0, random.nextBoolean());
            }
            if (random.nextInt(30) == 0) {
                store = restart();
            }
        }
        assertThat(changelog.stream().map(Change::toString).sorted().toList())
                .isEqualTo(expected.stream().map(Change::toString).sorted().toList());
        store.expire(WINDOWS, 5000);
        table.checkpoint(Uuid.ZERO_UUID, changelog.size(), 0, false);
        assertThat(storage.estimatedRows()).isZero();
        assertThat(table.memoryBytes()).isZero();
    }

    private static Object swap(TaskStore store, String key, long startMs, Long value) {
        StateEntry entry = store.findOrAdd(key, startMs);
        Object before = store.value(entry);
        store.update(entry, value, startMs + 1);
        return before;
    }

    private TaskStore restart() {
        TaskStore store = store(changelog, (topic, opening) -> {
            owner = opening;
            table = new ByteTable(new Selective(storage), opening);
            return table;
        });
        Checkpoint checkpoint = storage.checkpoint();
        if (checkpoint != null) {
            owner.onResume(checkpoint.attributes());
        }
        changelog.stream()
                .skip(checkpoint == null ? 0 : checkpoint.offset())
                .forEach(change -> store.restore(change.key, change.value, change.timeMs));
        return store;
    }

    private static TaskStore store(List<Change> log, Tables tables) {
        return new TaskStore(
                new StoreSpec("counts", null, null, WINDOWS, true, Map.of(), true),
                SerdeUse.Pair.of("count", "store", "Materialized", Serdes.String(), Serdes.Long()),
                "log",
                (key, value, timeMs) -> log.add(new Change(key, value, timeMs)),
                2,
                tables);
    }
}
