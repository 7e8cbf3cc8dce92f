package dev.millrace.streams.kafka.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.config.StateSettings;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.disk.StateDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the speed of Kafka's RocksDB stores and of their replacements, under the metering wrapper and with the engine's default checkpoints. */
@Tag("bench")
class StoreBench {

    private static final int OPERATIONS = 1_000_000;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Serde<Long> LONG = Serdes.Long();

    @TempDir
    Path folder;

    private interface Operation<S> {
        /** Returns a number that depends on the rows read. */
        long apply(S store, long key, long timeMs);
    }

    @Test
    void measure() {
        for (int keys : List.of(100_000, 10_000_000)) {
            compare(
                    "count",
                    keys,
                    Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("s"), LONG, LONG),
                    (store, key, timeMs) -> {
                        long count = Objects.requireNonNullElse(store.get(key), 0L) + 1;
                        store.put(key, count);
                        return count;
                    });
        }
        compare(
                "windowed count",
                10_000,
                Stores.windowStoreBuilder(Stores.persistentWindowStore("s", MINUTE, MINUTE, false), LONG, LONG),
                (store, key, timeMs) -> {
                    long startMs = timeMs - timeMs % MINUTE.toMillis();
                    long count = Objects.requireNonNullElse(store.fetch(key, startMs), 0L) + 1;
                    store.put(key, count, startMs);
                    return count;
                });
        compare(
                "join",
                100_000,
                Stores.windowStoreBuilder(
                        Stores.persistentWindowStore("s", MINUTE.multipliedBy(5), MINUTE, true), LONG, LONG),
                (store, key, timeMs) -> {
                    store.put(key, timeMs, timeMs);
                    try (var partners = store.fetch(key, timeMs - MINUTE.toMillis(), timeMs)) {
                        return Utils.toList(partners).size();
                    }
                });
        compare(
                "versioned put",
                100_000,
                Stores.versionedKeyValueStoreBuilder(Stores.persistentVersionedKeyValueStore("s", MINUTE), LONG, LONG),
                (store, key, timeMs) -> store.put(key, timeMs, timeMs));
    }

    private <S extends StateStore> void compare(
            String name, int keys, StoreBuilder<S> builder, Operation<S> operation) {
        if (!name.equals(System.getProperty("bench.only", name))) {
            return;
        }
        builder.withLoggingDisabled();
        assertThat(run(name, keys, builder, operation, true)).isEqualTo(run(name, keys, builder, operation, false));
    }

    private <S extends StateStore> long run(
            String name, int keys, StoreBuilder<S> builder, Operation<S> operation, boolean ours) {
        StateSettings defaults = StateSettings.parse(Utils.propsToMap(System.getProperties()));
        var budget =
                new MemoryBudget(defaults.memoryBytesMax(), Runtime.getRuntime().maxMemory());
        var random = new Random(1);
        long sum = 0;
        try (var host = new StoreHost<>(
                builder,
                folder.resolve("kafka"),
                ours
                        ? new StateDirectory(folder, budget)
                                .open(UUID.randomUUID().toString(), new dev.millrace.streams.plan.TaskId(0, 0))
                        : null)) {
            long startNs = System.nanoTime();
            long checkpointNs = startNs;
            for (int step = 1; step <= OPERATIONS; step++) {
                host.at(step);
                sum += operation.apply(host.store, random.nextInt(keys), step);
                if (ours && step % 5000 == 0) {
                    boolean full = host.table.memoryBytes() > budget.rowBytesPerThread();
                    if (full
                            || step == OPERATIONS
                            || System.nanoTime() - checkpointNs > defaults.checkpointIntervalMs() * 1_000_000) {
                        host.checkpoint(full);
                        checkpointNs = System.nanoTime();
                    }
                }
            }
            System.out.printf(
                    "%-15s %,11d keys  %-8s %,10.0f operations/s%n",
                    name, keys, ours ? "Millrace" : "Kafka", OPERATIONS * 1e9 / (System.nanoTime() - startNs));
        }
        return sum;
    }
}
