package dev.millrace.streams.operator.rank;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.plan.Ranking;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.ChangelogFormat;
import dev.millrace.streams.state.StoreSetup;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Tables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;

class GroupStoreTest {

    private static final int SIZE = 3;
    private static final Bytes GROUP = RankFormat.WHOLE_TABLE;
    private static final SerdeUse.Pair SERDES =
            SerdeUse.Pair.of("top", "store", "Grouped", Serdes.Long(), Serdes.Long());
    private static final ChangelogFormat FORMAT = new ChangelogFormat(SERDES, "log", false);

    private final List<ConsumerRecord<byte[], byte[]>> changelog = new ArrayList<>();
    private ByteTable table;
    private long comparisons;
    private GroupStore store = open();

    @Test
    void falling_leaders_cost_no_scan_of_a_large_group_each() {
        int rows = Integer.getInteger("rows", 50_000);
        for (long key = 0; key < rows; key++) {
            put(key, key * 7_919 % rows);
        }
        comparisons = 0;
        int falls = rows / 20;
        for (long fall = 0; fall < falls; fall++) {
            Candidate leader = store.best(GROUP, 0).get(0);
            assertThat(leader.value()).isEqualTo(rows - 1 - fall);
            put((Long) leader.key(), -1L);
        }
        assertThat(comparisons / falls).isLessThan(rows / 20);
    }

    @Test
    void only_the_best_rows_of_closed_windows_stay() {
        for (long endMs = 1; endMs <= 100; endMs++) {
            for (long key = 0; key < 50; key++) {
                var id = new RowId(GROUP, (int) key % 2, endMs, Bytes.wrap(FORMAT.keyBytes(endMs * 100 + key)));
                store.apply(new RowChange(id, FORMAT.valueBytes(key - endMs), endMs - 1), 0);
            }
        }
        assertThat(best()).containsExactly(149L, 148L, 249L);
        assertThat(table.estimatedRows())
                .as("the open rows with their index, and the best")
                .isEqualTo(2 * 50 + SIZE);
        assertThat(compacted()).hasSize(50 + SIZE);
    }

    @Test
    void a_replay_over_any_prefix_of_the_changelog_gives_the_same_ranks() {
        Runnable input = () -> {
            var random = new Random(1);
            for (int step = 0; step < 300; step++) {
                put(
                        step < 100 ? step : 199 - step / 2,
                        step % 7 == 0 ? null : Long.valueOf(step < 100 ? step : random.nextInt(60)));
                store.best(GROUP, 0);
            }
        };
        input.run();
        List<Object> expected = best();
        List<ConsumerRecord<byte[], byte[]>> written = List.copyOf(changelog);
        for (int length = 1; length < written.size(); length += 3) {
            store = open();
            store.restore(written.subList(0, length));
            input.run();
            assertThat(best()).as("a prefix of %d records", length).isEqualTo(expected);
        }
    }

    @Test
    void a_group_without_rows_takes_no_memory() {
        put(1, 1L);
        put(1, null);
        assertThat(best()).isEmpty();
        assertThat(store.cachedBytes()).isZero();
    }

    private GroupStore open() {
        StoreSpec spec = StoreSpec.of("top", Materialized.with(null, null), null);
        Comparator<Object> highestFirst = (one, other) -> {
            comparisons++;
            return Long.compare((Long) other, (Long) one);
        };
        var setup = new StoreSetup(
                spec,
                SERDES,
                "log",
                (key, value, timeMs) -> changelog.add(new ConsumerRecord<>("log", 0, changelog.size(), key, value)),
                (topic, owner) -> table = Tables.IN_MEMORY.open(topic, owner));
        return new GroupStore(setup, new Ranking(SIZE, null, highestFirst, spec, spec), FORMAT);
    }

    private void put(long key, Long value) {
        var id = new RowId(GROUP, 0, RowId.NO_END, Bytes.wrap(FORMAT.keyBytes(key)));
        store.apply(new RowChange(id, value == null ? null : FORMAT.valueBytes(value), EventClock.UNKNOWN), 0);
    }

    private List<Object> best() {
        return store.best(GROUP, 0).stream().map(Candidate::key).toList();
    }

    private Map<Bytes, byte[]> compacted() {
        var latest = new HashMap<Bytes, byte[]>();
        changelog.forEach(record -> latest.compute(Bytes.wrap(record.key()), (key, before) -> record.value()));
        return latest;
    }
}
