package dev.millrace.streams.kafka.differential;

import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedTable;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.Stores;

/** The steps by which a random topology grows. */
enum Operator {
    FILTER(
            true,
            t -> t.add(t.flip() ? t.stream().filter(Values::passes) : t.stream().filterNot(Values::passes))),
    MAP(
            true,
            t -> t.add(t.stream()
                    .map((key, value) -> KeyValue.pair(Values.keyOrNull(value), Values.mixOrNull(key, value))))),
    MAP_VALUES(true, t -> t.add(t.stream().mapValues(Values::mixOrNull))),
    SELECT_KEY(true, t -> t.add(t.stream().selectKey((key, value) -> Values.keyOrNull(value)))),
    FLAT_MAP(
            true,
            t -> t.add(t.stream()
                    .flatMap((key, value) -> Values.several(value).stream()
                            .map(part -> KeyValue.pair(Values.key(part), part))
                            .toList()))),
    FLAT_MAP_VALUES(true, t -> t.add(t.stream().flatMapValues(Values::several))),
    MERGE(true, t -> t.add(t.stream().merge(t.stream().peek(Values::mix)))),
    SPLIT(
            true,
            t -> t.stream()
                    .split()
                    .branch(Values::passes, Branched.withConsumer(t::add))
                    .defaultBranch(Branched.withConsumer(t::add))),
    REPARTITION(true, t -> t.add(t.stream().repartition())),
    ROUTE(true, t -> t.stream().to((key, value, context) -> "out-routed-" + Values.number(value) % 2)),
    TO_TABLE(false, t -> t.add(t.stream().toTable(t.store()))),
    TO_STREAM(false, t -> t.add(t.table().toStream())),

    COUNT(true, t -> t.add(t.grouped().count(t.store(Serdes.Long())).mapValues(count -> count.toString()))),
    REDUCE(true, t -> t.add(t.grouped().reduce(t.reducer(), t.store()))),
    AGGREGATE(true, t -> t.add(t.grouped().aggregate(() -> "0", t.aggregator(), t.store()))),
    AGGREGATE_IN_PLACE(true, t -> {
        // Without a cache, Kafka sends the changed object as the old value too.
        t.addJoin(t.grouped()
                .aggregate(ArrayList::new, Values::addInPlace, t.store(Values.lists()))
                .mapValues(Values::mix));
    }),
    COGROUP(true, t -> t.add(cogroup(t).aggregate(() -> "0", t.store()))),

    TIME_WINDOWS(true, t -> t.aggregate(t.grouped().windowedBy(t.timeWindows()))),
    LOCAL_DAYS(true, t -> t.aggregate(t.grouped().windowedBy(new LocalDays(t.grace())))),
    SLIDING_WINDOWS(
            false,
            t -> t.aggregate(t.grouped().windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(t.size(), t.grace())))),
    SESSIONS(true, t -> t.addWindowed(t.grouped().windowedBy(t.sessions()).reduce(t.reducer(), t.store()))),
    COGROUP_WINDOWS(
            true, t -> t.addWindowed(cogroup(t).windowedBy(t.timeWindows()).aggregate(() -> "0", t.store()))),
    FINAL_WINDOWS(
            false,
            t -> t.aggregate(t.grouped().windowedBy(t.timeWindows()).emitStrategy(EmitStrategy.onWindowClose()))),
    FINAL_SESSIONS(
            false,
            t -> t.addWindowed(t.grouped()
                    .windowedBy(t.sessions())
                    .emitStrategy(EmitStrategy.onWindowClose())
                    .count())),
    SUPPRESS_WINDOWS(
            false,
            t -> t.addWindowed(t.grouped()
                    .windowedBy(t.timeWindows())
                    .reduce(t.reducer(), t.store())
                    .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())))),
    SUPPRESS(
            false,
            t -> t.add(t.table().suppress(Suppressed.untilTimeLimit(t.size(), Suppressed.BufferConfig.maxRecords(3))))),

    STREAM_JOIN(true, t -> t.add(t.stream().join(t.sourceStream(), Values::mix, t.joinWindows()))),
    STREAM_LEFT_JOIN(false, t -> t.add(t.stream().leftJoin(t.sourceStream(), Values::mix, t.joinWindows()))),
    STREAM_OUTER_JOIN(false, t -> t.add(t.sourceStream().outerJoin(t.stream(), Values::mix, t.joinWindows()))),
    LOOKUP(
            false,
            t -> t.add(
                    t.flip()
                            ? t.stream().join(t.table(), Values::mix)
                            : t.stream().leftJoin(t.table(), Values::mixOrNull))),
    GLOBAL_LOOKUP(
            false,
            t -> t.add(
                    t.flip()
                            ? t.stream().join(t.global(), (key, value) -> Values.keyOrNull(value), Values::mix)
                            : t.stream().leftJoin(t.global(), (key, value) -> key, Values::mix))),

    TABLE_FILTER(true, t -> t.add(t.table().filter(Values::passes, t.store()))),
    TABLE_MAP_VALUES(true, t -> t.add(t.table().mapValues(Values::mixOrNull, t.store()))),
    TABLE_REDUCE(
            true, t -> t.add(withoutEmptyGroups(regroup(t.table()).reduce(Values::add, Values::subtract, t.store())))),
    TABLE_COUNT(
            true,
            t -> t.add(withoutEmptyGroups(
                    regroup(t.table()).count(t.store(Serdes.Long())).mapValues(count -> count.toString())))),
    /** Kafka's inner join sends no tombstone if both rows are deleted before it sees either deletion. */
    TABLE_JOIN(false, t -> t.addJoin(t.table().join(t.table(), Values::mixOrNull, t.store()))),
    TABLE_LEFT_JOIN(true, t -> t.addJoin(t.table().leftJoin(t.table(), Values::mix, t.store()))),
    TABLE_OUTER_JOIN(true, t -> t.addJoin(t.table().outerJoin(t.table(), Values::mix, t.store()))),
    /** Kafka's inner join drops a tombstone if the row returns before the answer does. */
    FOREIGN_KEY_JOIN(false, t -> t.addJoin(t.table().join(t.table(), Values::key, Values::mix, t.store()))),
    FOREIGN_KEY_LEFT_JOIN(
            true, t -> t.addJoin(t.table().leftJoin(t.table(), Values::keyOrNull, Values::mix, t.store()))),

    /** With a grace period, Kafka's join fails on a null key. */
    VERSIONED_LOOKUP(
            false,
            t -> t.add(t.stream()
                    .filter((key, value) -> key != null)
                    .leftJoin(
                            t.versioned(),
                            Values::mix,
                            Joined.with(
                                    Serdes.String(),
                                    Serdes.String(),
                                    null,
                                    t.name("join"),
                                    t.flip() ? t.size() : null)))),
    VERSIONED_TABLE(
            false,
            t -> t.add(
                    t.flip()
                            ? t.table().outerJoin(t.versioned(), Values::mix).toStream()
                            : regroup(t.versioned().filter(Values::passes))
                                    .reduce(Values::add, Values::subtract)
                                    .toStream())),

    PROCESS(false, Operator::process),
    PROCESS_VALUES(
            true,
            t -> t.add(t.stream().processValues(() -> new ContextualFixedKeyProcessor<String, String, String>() {
                @Override
                public void process(FixedKeyRecord<String, String> record) {
                    // The record's siblings see this header too.
                    record.headers().add("seen", null);
                    context().forward(record.withValue(Values.mix(record.value(), record.timestamp())));
                }
            })));

    /** Whether the final result is the same for each order in which partitions deliver and caches flush. */
    private final boolean anyOrder;

    final Consumer<RandomTopology> addTo;

    Operator(boolean anyOrder, Consumer<RandomTopology> addTo) {
        this.anyOrder = anyOrder;
        this.addTo = addTo;
    }

    boolean suits(Schedule schedule) {
        return switch (schedule) {
            case STEADY -> true;
            // After a restart, Kafka's outer joins look for unmatched records at other moments.
            case RESTARTS -> this != STREAM_LEFT_JOIN && this != STREAM_OUTER_JOIN;
            case TURBULENT -> anyOrder;
        };
    }

    private static CogroupedKStream<String, String> cogroup(RandomTopology t) {
        // Unnamed, both sides would share one repartition topic.
        return t.stream()
                .groupByKey(Grouped.as(t.name("group")))
                .cogroup(t.aggregator())
                .cogroup(
                        t.stream().groupByKey(Grouped.as(t.name("group"))),
                        (key, value, sum) -> Values.add(sum, "1000"));
    }

    private static KGroupedTable<String, String> regroup(KTable<String, String> table) {
        return table.groupBy((key, value) -> KeyValue.pair(Values.key(value), value));
    }

    /** A group that rows have only passed through exists or not, depending on the cache. */
    private static KTable<String, String> withoutEmptyGroups(KTable<String, String> sums) {
        return sums.filterNot((key, sum) -> sum.equals("0"));
    }

    private static void process(RandomTopology t) {
        String name = t.name("own");
        var store = Stores.keyValueStoreBuilder(
                t.flip() ? Stores.persistentKeyValueStore(name) : Stores.inMemoryKeyValueStore(name),
                Serdes.String(),
                Serdes.String());
        t.builder.addStateStore(t.flip() ? store.withCachingEnabled() : store);
        Duration interval = t.schedule == Schedule.STEADY ? t.size() : null;
        t.add(t.stream().process(() -> new ScanningProcessor(name, interval), name));
    }
}
