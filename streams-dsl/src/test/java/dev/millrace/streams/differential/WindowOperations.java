package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.SessionWindowedKStream;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.Suppressed.BufferConfig;
import dev.millrace.streams.kstream.TimeWindowedKStream;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;

/**
 * The aggregates of windows and their final results, for random topologies. The stores of Kafka Streams get the retention that they need: with
 * the default one, they drop windows that are still open or not yet sent.
 */
final class WindowOperations {

    private static final String RETENTION = "retention.ms";
    private static final String ON_DISK = "on-disk-";
    private static final long LONG_RETENTION_MS = 1_000_000;

    /** Keeps windows open. A cache of Kafka Streams still shows windows that have expired from its store. */
    private static final Duration LONG_GRACE = Duration.ofDays(1);

    private WindowOperations() {}

    static List<Operation> all() {
        return List.of(
                Operation.stream("hopping windows", in -> flatten(anyAggregate(in, hopping(in)))),
                Operation.stream(
                        "final hopping windows",
                        in -> flatten(hopping(in)
                                .emitStrategy(EmitStrategy.onWindowClose())
                                .reduce(Functions::combine, retained(LONG_RETENTION_MS)))),
                Operation.stream(
                        "suppressed windows",
                        in -> flatten(hopping(in)
                                .reduce(Functions::combine, Materialized.with(Serdes.String(), null))
                                .filter((window, value) -> Functions.passes(window.key(), value))
                                .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded())))),
                Operation.table(
                        "regrouped windows",
                        in -> hopping(in)
                                .reduce(Functions::combine)
                                .groupBy((window, value) -> KeyValue.pair(window.key(), value))
                                .reduce(Integer::sum, (sum, value) -> sum - value)),
                Operation.stream("joined windows", WindowOperations::joined),
                Operation.stream("joined sessions", WindowOperations::joinedSessions),
                Operation.stream(
                        "lookup of a suppressed table",
                        in -> in.stream()
                                .leftJoin(
                                        in.table()
                                                .suppress(Suppressed.untilTimeLimit(
                                                        in.duration(0, 8), BufferConfig.unbounded())),
                                        Functions::combine)),
                Operation.stream(
                        "sliding windows",
                        in -> flatten(sliding(in)
                                .aggregate(
                                        () -> 1,
                                        (key, value, sum) -> Functions.combine(sum, value),
                                        retained(LONG_RETENTION_MS)))),
                Operation.stream(
                        "final sliding windows",
                        in -> flatten(sliding(in)
                                .emitStrategy(EmitStrategy.onWindowClose())
                                .reduce(Functions::combine, retained(LONG_RETENTION_MS)))),
                Operation.stream("session windows", in -> sessions(in, EmitStrategy.onWindowUpdate())),
                Operation.stream("final session windows", in -> sessions(in, EmitStrategy.onWindowClose())),
                Operation.stream("suppressed for a time", in -> {
                    BufferConfig buffer =
                            in.random.nextBoolean() ? BufferConfig.unbounded() : BufferConfig.maxRecords(2);
                    return in.table()
                            .suppress(Suppressed.untilTimeLimit(in.duration(0, 8), buffer))
                            .toStream();
                }));
    }

    /** Converts the options of windows. Other values pass as they are. */
    static Object toKafka(Object value) {
        if (value instanceof TimeWindows windows) {
            return org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                            Duration.ofMillis(windows.sizeMs()), Duration.ofMillis(windows.graceMs()))
                    .advanceBy(Duration.ofMillis(windows.advanceMs()));
        } else if (value instanceof SlidingWindows windows) {
            return org.apache.kafka.streams.kstream.SlidingWindows.ofTimeDifferenceAndGrace(
                    Duration.ofMillis(windows.timeDifferenceMs()), Duration.ofMillis(windows.graceMs()));
        } else if (value instanceof SessionWindows windows) {
            return org.apache.kafka.streams.kstream.SessionWindows.ofInactivityGapAndGrace(
                    Duration.ofMillis(windows.gapMs()), Duration.ofMillis(windows.graceMs()));
        } else if (value instanceof EmitStrategy strategy) {
            return strategy.finalOnly()
                    ? org.apache.kafka.streams.kstream.EmitStrategy.onWindowClose()
                    : org.apache.kafka.streams.kstream.EmitStrategy.onWindowUpdate();
        } else if (value instanceof Suppressed<?> options) {
            var unbounded = org.apache.kafka.streams.kstream.Suppressed.BufferConfig.unbounded();
            return options.timeLimit() == null
                    ? org.apache.kafka.streams.kstream.Suppressed.untilWindowCloses(unbounded)
                    : org.apache.kafka.streams.kstream.Suppressed.untilTimeLimit(
                            options.timeLimit(),
                            unbounded
                                    .withMaxRecords(options.buffer().recordsMax())
                                    .emitEarlyWhenFull());
        }
        return value;
    }

    /** Applies the retention of {@link #retained}. Kafka's session store in memory deletes sessions before they are sent as final results. */
    static Object withRetention(
            org.apache.kafka.streams.kstream.Materialized<?, ?, ?> theirs, Materialized<?, ?> ours) {
        String retentionMs = ours.topicConfig().get(RETENTION);
        if (retentionMs != null) {
            theirs.withRetention(Duration.ofMillis(Long.parseLong(retentionMs)));
        }
        return ours.storeName() != null && ours.storeName().startsWith(ON_DISK)
                ? theirs.withStoreType(org.apache.kafka.streams.kstream.Materialized.StoreType.ROCKS_DB)
                : theirs;
    }

    private static Materialized<String, Integer> retained(long retentionMs) {
        return Materialized.<String, Integer>with(null, null)
                .withLoggingEnabled(Map.of(RETENTION, Long.toString(retentionMs)));
    }

    private static TimeWindowedKStream<String, Integer> hopping(RandomTopology in) {
        TimeWindows tumbling = TimeWindows.ofSizeAndGrace(in.duration(4, 8), in.duration(0, 4));
        return in.stream().groupByKey().windowedBy(in.oneOf(tumbling, tumbling.advanceBy(in.duration(2, 4))));
    }

    private static KTable<Windowed<String>, Integer> anyAggregate(
            RandomTopology in, TimeWindowedKStream<String, Integer> windows) {
        return switch (in.random.nextInt(3)) {
            case 0 -> windows.count().mapValues(count -> count.intValue());
            case 1 -> windows.reduce(Functions::combine, in.store());
            default -> windows.aggregate(() -> 1, (key, value, sum) -> Functions.combine(sum, value), in.store());
        };
    }

    private static TimeWindowedKStream<String, Integer> sliding(RandomTopology in) {
        return in.stream()
                .groupByKey()
                .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(in.duration(1, 5), in.duration(0, 4)));
    }

    private static KStream<String, Integer> joined(RandomTopology in) {
        var windows = TimeWindows.ofSizeAndGrace(in.duration(4, 8), in.mode.cached() ? LONG_GRACE : in.duration(0, 4));
        KTable<Windowed<String>, Integer> left =
                in.stream().groupByKey().windowedBy(windows).reduce(Functions::combine);
        KTable<Windowed<String>, Integer> right =
                in.stream().groupByKey().windowedBy(windows).reduce(Functions::combine);
        return flatten(
                in.random.nextBoolean()
                        ? left.join(right, Functions::combine)
                        : left.outerJoin(right, Functions::combine));
    }

    private static KStream<String, Integer> joinedSessions(RandomTopology in) {
        SessionWindowedKStream<String, Integer> sessions = in.stream()
                .repartition()
                .filter((key, value) -> value != null)
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(in.duration(1, 5), LONG_GRACE));
        KTable<Windowed<String>, Integer> left = sessions.reduce(Functions::combine);
        KTable<Windowed<String>, Integer> right = sessions.reduce(Integer::max);
        // With caches, both sides change within one commit, and an inner join of Kafka Streams misses deletions.
        return flatten(
                in.mode.cached() ? left.outerJoin(right, Functions::combine) : left.join(right, Functions::combine));
    }

    /** Only its retention keeps Kafka Streams from extending closed sessions, so it is exactly that of the open ones. */
    private static KStream<String, Integer> sessions(RandomTopology in, EmitStrategy strategy) {
        var windows = SessionWindows.ofInactivityGapAndGrace(
                in.duration(1, 5), in.mode.cached() && !strategy.finalOnly() ? LONG_GRACE : in.duration(0, 4));
        Materialized<String, Integer> store = Materialized.<String, Integer>as(
                        (strategy.finalOnly() ? ON_DISK : "") + in.name())
                .withLoggingEnabled(
                        retained(windows.gapMs() + windows.graceMs() + 1).topicConfig());
        SessionWindowedKStream<String, Integer> sessions =
                in.stream().groupByKey().windowedBy(windows).emitStrategy(strategy);
        return flatten(
                in.random.nextBoolean()
                        ? sessions.reduce(Functions::combine, store)
                        : sessions.aggregate(
                                () -> 1,
                                (key, value, sum) -> Functions.combine(sum, value),
                                (key, one, other) -> Functions.combine(other, one),
                                store));
    }

    /** Moves the window from the key into the value, so that keys repeat downstream. */
    private static KStream<String, Integer> flatten(KTable<Windowed<String>, Integer> table) {
        return table.toStream()
                .map((windowed, value) -> KeyValue.pair(
                        windowed.key(),
                        value == null
                                ? null
                                : Functions.combine(
                                        value,
                                        Functions.combine(
                                                (int) windowed.window().start(),
                                                (int) windowed.window().end()))));
    }
}
