package dev.millrace.streams.kafka.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.disk.StateDirectory;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.state.table.MemoryStorage;
import dev.millrace.streams.state.table.Tables;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.MultiVersionedKeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.RangeQuery;
import org.apache.kafka.streams.query.VersionedKeyQuery;
import org.apache.kafka.streams.query.WindowKeyQuery;
import org.apache.kafka.streams.query.WindowRangeQuery;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.WindowStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies the same random operations to Kafka's RocksDB stores and to their replacements, and compares answers and changelogs. */
@Tag("long")
class StoreComparisonTest {

    private static final int STEPS = Integer.getInteger("millrace.steps", 1500);
    private static final Duration RETENTION = Duration.ofSeconds(150);
    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final Serde<String> TEXT = Serdes.String();
    private static final List<String> KEYS = List.of("", "a", "a\0", "aa", "ab", "b", "bé", "c", "é");

    @TempDir
    Path folder;

    /** The arguments of one operation. */
    private record Draw(int choice, String key, String other, String value, long timeMs, long laterMs) {

        static Draw of(Random random, int step) {
            long timeMs = Math.max(0, step * 500L / STEPS - random.nextInt(random.nextInt(4) == 0 ? 260 : 20)) * 1000;
            return new Draw(
                    random.nextInt(16),
                    KEYS.get(random.nextInt(KEYS.size())),
                    KEYS.get(random.nextInt(KEYS.size())),
                    random.nextInt(4) == 0 ? null : "v" + step,
                    timeMs,
                    timeMs + random.nextInt(30) * 1000L);
        }

        ValueAndTimestamp<String> timestamped() {
            return ValueAndTimestamp.make(value, timeMs);
        }
    }

    @Test
    void key_value() {
        compare(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("s"), TEXT, TEXT),
                (store, draw) -> keyValue(store, draw, draw.value));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cached_timestamped_key_value(boolean plain) {
        compare(
                Stores.timestampedKeyValueStoreBuilder(
                                plain
                                        ? Stores.persistentKeyValueStore("s")
                                        : Stores.persistentTimestampedKeyValueStore("s"),
                                TEXT,
                                TEXT)
                        .withCachingEnabled(),
                (store, draw) -> keyValue(store, draw, draw.timestamped()));
    }

    @Test
    void a_window_store_without_wrappers_is_on_a_table_too() {
        StateStore bare =
                Stores.persistentWindowStore("s", RETENTION, WINDOW, false).get();

        assertThat(StoreReplacement.apply(bare, Tables.IN_MEMORY)).isInstanceOf(WindowView.class);
    }

    @Test
    void windows_with_duplicates() {
        compare(
                Stores.windowStoreBuilder(Stores.persistentWindowStore("s", RETENTION, WINDOW, true), TEXT, TEXT),
                (store, draw) -> window(store, draw, String.valueOf(draw.value)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void timestamped_windows(boolean plain) {
        compare(
                Stores.timestampedWindowStoreBuilder(
                        plain
                                ? Stores.persistentWindowStore("s", RETENTION, WINDOW, false)
                                : Stores.persistentTimestampedWindowStore("s", RETENTION, WINDOW, false),
                        TEXT,
                        TEXT),
                (store, draw) -> window(store, draw, draw.timestamped()));
    }

    @Test
    void sessions() {
        compare(
                Stores.sessionStoreBuilder(Stores.persistentSessionStore("s", RETENTION), TEXT, TEXT),
                (store, draw) -> {
                    var session =
                            new Windowed<>(draw.key, new SessionWindow(draw.timeMs / 10_000 * 10_000, draw.timeMs));
                    return switch (draw.choice) {
                        case 0 -> store.fetch(draw.key);
                        case 1 -> store.backwardFetch(draw.key, draw.key + draw.other);
                        case 2 -> store.findSessions(draw.key, draw.laterMs, draw.timeMs);
                        case 3 -> store.backwardFindSessions(draw.key, draw.timeMs, draw.laterMs);
                        case 4 -> store.findSessions(null, draw.other, draw.timeMs, draw.laterMs);
                        case 5 -> store.fetchSession(draw.key, session.window().start(), draw.timeMs);
                        case 6 -> query(store, WindowRangeQuery.withKey(draw.key));
                        case 7 -> done(() -> store.remove(session));
                        default -> done(() -> store.put(session, draw.value));
                    };
                });
    }

    @Test
    void versions() {
        compare(
                Stores.versionedKeyValueStoreBuilder(
                        Stores.persistentVersionedKeyValueStore("s", RETENTION), TEXT, TEXT),
                (store, draw) -> switch (draw.choice) {
                    case 0 -> store.get(draw.key);
                    case 1, 2, 3 -> store.get(draw.key, draw.timeMs);
                    case 4 -> query(store, VersionedKeyQuery.withKey(draw.key).asOf(Instant.ofEpochMilli(draw.timeMs)));
                    // Kafka's store may forget a deletion that has the timestamp of the latest value.
                    case 5 -> store.delete(draw.key, draw.timeMs + 1);
                    default -> store.put(draw.key, draw.value, draw.timeMs + (draw.value == null ? 1 : 0));
                });
    }

    @Test
    void spans_of_versions() {
        compare(
                Stores.versionedKeyValueStoreBuilder(
                        Stores.persistentVersionedKeyValueStore("s", RETENTION), TEXT, TEXT),
                (store, draw) -> switch (draw.choice) {
                    case 0 -> query(store, MultiVersionedKeyQuery.withKey(draw.key));
                    case 1 ->
                        query(
                                store,
                                MultiVersionedKeyQuery.withKey(draw.key)
                                        .fromTime(Instant.ofEpochMilli(draw.timeMs))
                                        .withAscendingTimestamps());
                    default -> store.put(draw.key, String.valueOf(draw.value), draw.timeMs);
                });
    }

    @Test
    void the_position_survives_a_restart() {
        try (var host = new StoreHost<>(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("s"), TEXT, TEXT),
                folder,
                new MemoryStorage())) {
            host.at(41);
            host.store.put("a", "b");
            host.checkpoint(false);
            host.restart();
            assertThat(host.store.getPosition())
                    .isEqualTo(Position.emptyPosition().withComponent("in", 0, 41));
        }
    }

    private static <V> Object keyValue(KeyValueStore<String, V> store, Draw draw, V value) {
        return switch (draw.choice) {
            case 0 -> store.get(draw.key);
            case 1 -> store.all();
            case 2 -> store.reverseAll();
            case 3 -> store.range(draw.key, draw.key + draw.other);
            case 4 -> store.reverseRange(null, draw.other);
            case 5 -> store.prefixScan(draw.key.isEmpty() ? "z" : draw.key, TEXT.serializer());
            case 6 -> store.delete(draw.key);
            case 7 -> store.putIfAbsent(draw.key, value);
            case 8 -> query(store, KeyQuery.withKey(draw.key));
            case 9 -> query(store, RangeQuery.withLowerBound(draw.key));
            case 10 ->
                done(() -> store.putAll(List.of(KeyValue.pair(draw.key, value), KeyValue.pair(draw.other, value))));
            default -> done(() -> store.put(draw.key, value));
        };
    }

    private static <V> Object window(WindowStore<String, V> store, Draw draw, V value) {
        return switch (draw.choice) {
            case 0 -> store.fetch(draw.key, draw.timeMs);
            case 1 -> store.fetch(draw.key, draw.timeMs, draw.laterMs);
            case 2 -> store.backwardFetch(draw.key, 0, draw.laterMs);
            case 3 -> store.fetch(draw.key, draw.key + draw.other, draw.timeMs, Long.MAX_VALUE);
            case 4 -> store.backwardFetch(draw.key, null, draw.timeMs, draw.laterMs);
            case 5 -> value == null ? store.backwardAll() : store.all();
            case 6 -> store.backwardFetchAll(draw.timeMs, draw.laterMs);
            case 7 ->
                store instanceof TimestampedWindowStore
                        ? store.fetchAll(draw.timeMs, draw.laterMs)
                        : query(
                                store,
                                WindowKeyQuery.withKeyAndWindowStartRange(
                                        draw.key, Instant.EPOCH, Instant.ofEpochMilli(draw.timeMs)));
            default -> done(() -> store.put(draw.key, value, draw.timeMs));
        };
    }

    private <S extends StateStore> void compare(StoreBuilder<S> builder, BiFunction<S, Draw, Object> operation) {
        var random = new Random(STEPS);
        // The heap is so small that the table moves into RocksDB on the way.
        var directory = new StateDirectory(folder.resolve("tables"), new MemoryBudget(1 << 24, 2000));
        try (var kafka = new StoreHost<>(builder, folder.resolve("kafka"), null);
                var ours = new StoreHost<>(builder, folder.resolve("ours"), directory.open("log", new TaskId(0, 0)))) {
            for (int step = 0; step < STEPS; step++) {
                Draw draw = Draw.of(random, step);
                kafka.at(step);
                ours.at(step);
                assertThat(answer(operation.apply(ours.store, draw)))
                        .as("step %d: %s", step, draw)
                        .isEqualTo(answer(operation.apply(kafka.store, draw)));
                if (step % 100 == 0) {
                    kafka.flush();
                    ours.flush();
                    if (step % 300 == 200) {
                        ours.restart();
                    } else {
                        ours.checkpoint(random.nextBoolean());
                    }
                }
            }
            assertThat(changelog(ours)).isNotEmpty().isEqualTo(changelog(kafka));
            assertThat(folder.resolve("kafka")).isNotEmptyDirectory();
            assertThat(folder.resolve("ours")).doesNotExist();
        }
    }

    /** Returns text, since equal versioned records are not {@code equals}. */
    private static String answer(Object result) {
        if (!(result instanceof Iterator<?> iterator)) {
            return String.valueOf(result);
        }
        var rows = new ArrayList<Object>();
        iterator.forEachRemaining(rows::add);
        Utils.closeQuietly((AutoCloseable) iterator, "iterator");
        return rows.toString();
    }

    private static List<String> changelog(StoreHost<?> host) {
        return host.changelog.stream()
                .map(record -> Arrays.toString(record.key()) + Arrays.toString(record.value()) + record.timestamp())
                .toList();
    }

    private static Object query(StateStore store, Query<?> query) {
        return store.query(query, PositionBound.unbounded(), new QueryConfig(false))
                .getResult();
    }

    private static Object done(Runnable write) {
        write.run();
        return "done";
    }
}
