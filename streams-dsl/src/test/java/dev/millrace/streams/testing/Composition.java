package dev.millrace.streams.testing;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.AsyncOptions;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.Rank;
import dev.millrace.streams.kstream.Ranked;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.Suppressed.BufferConfig;
import dev.millrace.streams.kstream.ValueMapper;
import dev.millrace.streams.plan.JoinType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** A random graph of tables, each with a straight computation of its rows. A table may feed several others, so there are diamonds and loops. */
final class Composition {

    static final List<String> KEYS = List.of("a", "b", "c", "d", "ab");

    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Integer> NUMBER = Serdes.Integer();
    private static final Duration DUPLICATES_WITHIN = RandomWindows.GRACE;
    private static final JoinWindows PAIRS =
            JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(8), Duration.ofMillis(400));

    final StreamsBuilder builder = new StreamsBuilder().closeWindowsWhenIdle(Duration.ofMillis(1));
    final Map<String, Integer> inputPartitions = new LinkedHashMap<>();

    /** The records of each input topic so far, which the computations read. */
    final Map<String, List<TestRecord<String, Integer>>> input = new HashMap<>();

    final List<ModelTable> tables = new ArrayList<>();

    private final Map<String, Width> inputWidths = new HashMap<>();
    private final Random random;
    private final RandomWindows windows;
    private int stores;

    /** @param timed whether the graph has windows, rankings and calls besides joins and aggregates */
    Composition(Random random, boolean timed) {
        this.random = random;
        this.windows = RandomWindows.of(random);
        int usual = random.nextInt(1, 5);
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            source(random.nextInt(3) == 0 ? random.nextInt(1, 5) : usual);
        }
        for (int count = timed ? random.nextInt(3) : 0; count > 0; count--) {
            windowed();
        }
        for (int count = random.nextInt(2, 9); count > 0; count--) {
            ModelTable table = any(tables);
            switch (random.nextInt(timed ? 19 : 11)) {
                case 0, 1 -> filter(table);
                case 2 -> mapValues(table);
                case 3, 4, 5, 6 -> join(table);
                case 7, 8 -> joinByForeignKey(table, random.nextBoolean());
                case 9 -> sum(table);
                case 10, 11 -> copy(table, timed);
                case 12, 13 -> rank(table);
                case 14, 15, 16 -> suppress(table);
                case 17 -> pairs();
                default -> windowed();
            }
        }
        // A sum is right only if each old value was.
        sum(tables.get(tables.size() - 1));
        sum(any(tables));
    }

    private void source(int partitions) {
        String topic = "in" + inputPartitions.size();
        inputPartitions.put(topic, partitions);
        inputWidths.put(topic, new Width(partitions));
        input.put(topic, new ArrayList<>());
        add(
                topic + " of " + partitions,
                builder.table(topic, Consumed.with(TEXT, NUMBER), store()),
                Traits.of(Traits.TEXT_KEYS, inputWidths.get(topic)),
                () -> {
                    var rows = new HashMap<Object, Integer>();
                    input.get(topic).forEach(record -> rows.compute(record.key(), (key, old) -> record.value()));
                    return rows;
                });
    }

    private void filter(ModelTable in) {
        Predicate<Object, Integer> test = (key, value) -> Math.floorMod(key.hashCode() + value, 3) > 0;
        boolean stored = random.nextInt(3) == 0;
        add(
                (stored ? "stored filter " : "filter ") + in.name(),
                stored ? in.table().filter(test, store()) : in.table().filter(test),
                in.traits().derived(stored),
                () -> byKey(key -> test.test(key, in.row(key)) ? in.row(key) : null, in));
    }

    private void mapValues(ModelTable in) {
        ValueMapper<Integer, Integer> mapper = value -> value % 8 == 0 ? null : value + 1;
        boolean stored = random.nextBoolean();
        add(
                (stored ? "stored mapValues " : "mapValues ") + in.name(),
                stored ? in.table().mapValues(mapper, store()) : in.table().mapValues(mapper),
                in.traits().derived(stored),
                () -> byKey(key -> mapper.apply(in.row(key)), in));
    }

    private void join(ModelTable left) {
        List<ModelTable> partners = tables.stream()
                .filter(other -> other.traits().joins(left.traits()))
                .toList();
        if (partners.isEmpty()) {
            return;
        }
        ModelTable right = any(partners);
        JoinType type = any(List.of(JoinType.values()));
        Materialized<Object, Integer> store = random.nextInt(4) == 0 ? store() : null;
        KTable<Object, Integer> joined = switch (type) {
            case INNER -> left.table().join(right.table(), Composition::combine, (Named) null, store);
            case LEFT -> left.table().leftJoin(right.table(), Composition::combine, (Named) null, store);
            case OUTER -> left.table().outerJoin(right.table(), Composition::combine, null, store);
        };
        add(
                (store == null ? "" : "stored ") + type + " " + left.name() + " " + right.name(),
                joined,
                left.traits().joined(right.traits()).derived(store != null),
                () -> byKey(key -> joined(type, left.row(key), right.row(key)), left, right));
    }

    private void joinByForeignKey(ModelTable left, boolean keepsLeft) {
        ModelTable right = any(tables.stream()
                .filter(other -> other.traits().keys().equals(Traits.TEXT_KEYS))
                .toList());
        KTable<Object, Integer> joined = keepsLeft
                ? left.table().leftJoin(right.table(), Composition::keyOf, Composition::combine, store())
                : left.table().join(right.table(), Composition::keyOf, Composition::combine, store());
        JoinType type = keepsLeft ? JoinType.LEFT : JoinType.INNER;
        add(
                "foreign-key " + type + " " + left.name() + " " + right.name(),
                joined,
                left.traits().derived(true).lagging(),
                () -> byKey(key -> joined(type, left.row(key), right.row(keyOf(left.row(key)))), left));
    }

    /** Values are positive, so a sum of zero is that of an empty group. */
    private void sum(ModelTable in) {
        KTable<String, Integer> sums = in.table()
                .groupBy((key, value) -> KeyValue.pair(keyOf(value), value))
                .aggregate(
                        () -> 0,
                        (key, value, sum) -> sum + value,
                        (key, value, sum) -> sum.equals(value) ? null : sum - value,
                        store());
        add("sum " + in.name(), sums, Traits.of(Traits.TEXT_KEYS, new Width(null)), () -> {
            var rows = new HashMap<Object, Integer>();
            in.rows().values().forEach(value -> rows.merge(keyOf(value), value, Integer::sum));
            rows.remove(null);
            return rows;
        });
    }

    private void copy(ModelTable in, boolean timed) {
        KStream<Object, Integer> changes = in.table().toStream();
        boolean moved = timed && random.nextInt(3) == 0;
        Traits traits = in.traits().derived(true);
        add(
                (moved ? "moved copy " : "copy ") + in.name(),
                (moved ? changes.selectKey((key, value) -> key) : timed ? called(changes) : changes).toTable(store()),
                moved ? traits.lagging() : traits,
                in::rows);
    }

    /** The result has only the values of the ranks, so ties don't matter. */
    private void rank(ModelTable in) {
        int size = random.nextInt(1, 4);
        boolean grouped = random.nextInt(3) > 0;
        KeyValueMapper<Object, Integer, Object> group =
                random.nextBoolean() ? (key, value) -> value % 2 : (key, value) -> key.hashCode() % 2;
        KTable<?, Ranked<Object, Integer>> ranks = grouped
                ? in.table().topN(size, group, Comparator.reverseOrder())
                : in.table().topN(size, Comparator.reverseOrder());
        add(
                (grouped ? "grouped top " : "top ") + size + " " + in.name(),
                ranks.mapValues(Ranked::value),
                Traits.of(grouped ? "ranks of groups" : "ranks", new Width(null)),
                () -> {
                    var rows = new HashMap<Object, Integer>();
                    var counts = new HashMap<Object, Integer>();
                    in.rows().entrySet().stream()
                            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                            .forEach(row -> {
                                Object name = grouped ? group.apply(row.getKey(), row.getValue()) : "all";
                                int rank = counts.merge(name, 1, Integer::sum);
                                if (rank <= size) {
                                    rows.put(grouped ? new Rank<>(name, rank) : rank, row.getValue());
                                }
                            });
                    return rows;
                });
    }

    @SuppressWarnings("unchecked") // The keys are windowed.
    private void suppress(ModelTable in) {
        Traits traits = in.traits();
        if (traits.isWindowed() && !traits.lags() && random.nextInt(3) > 0) {
            var untilClosed =
                    (Suppressed<Object>) (Suppressed<?>) Suppressed.untilWindowCloses(BufferConfig.unbounded());
            // The clock of the buffer keeps up only if it sees each update.
            Traits result = traits.expiring();
            add(
                    "closed " + in.name(),
                    in.table().suppress(untilClosed),
                    in.text().startsWith("updated") ? result : result.lagging(),
                    in::rows);
        } else {
            BufferConfig buffer = random.nextBoolean() ? BufferConfig.unbounded() : BufferConfig.maxRecords(2);
            Duration limit = Duration.ofMillis(random.nextInt(30));
            add(
                    "limited " + in.name(),
                    in.table().suppress(Suppressed.untilTimeLimit(limit, buffer)),
                    traits.lagging(),
                    in::rows);
        }
    }

    /** All windows read one topic, so that their clocks are equal at each commit. */
    private void windowed() {
        boolean finalOnly = random.nextBoolean();
        boolean unique = random.nextInt(4) == 0;
        KStream<String, Integer> values = values("in0");
        KStream<String, Integer> stream =
                unique ? values.deduplicate(DUPLICATES_WITHIN) : random.nextInt(4) == 0 ? called(values) : values;
        add(
                (finalOnly ? "final " : "updated ") + (unique ? "unique " : "") + windows,
                windows.applyTo(stream.groupByKey())
                        .emitStrategy(new EmitStrategy(finalOnly))
                        .reduce(Integer::sum, store()),
                Traits.of(Traits.WINDOWED_KEYS + (unique ? " of unique records" : ""), inputWidths.get("in0"))
                        .expiring(),
                () -> windows.sums(unique ? withoutDuplicates(recordsOf("in0")) : recordsOf("in0")));
    }

    /** Sums up the pairs of two streams, and the left records without a partner. */
    private void pairs() {
        Width width = inputWidths.get("in0");
        String other = any(inputPartitions.keySet().stream()
                .filter(topic -> inputWidths.get(topic).fits(width))
                .toList());
        var unmatched = new ArrayList<KStream<String, Integer>>();
        KStream<String, Integer> pairs = values("in0")
                .join(values(other), (left, right) -> left * right, PAIRS)
                .onUnmatched(unmatched::add);
        add(
                "pairs in0 " + other,
                pairs.merge(unmatched.get(0)).groupByKey().reduce(Integer::sum, store()),
                Traits.of(Traits.TEXT_KEYS, width),
                () -> {
                    var rows = new HashMap<Object, Integer>();
                    for (TestRecord<String, Integer> left : recordsOf("in0")) {
                        int partners = recordsOf(other).stream()
                                .filter(right -> isNear(left, right, PAIRS.afterMs()))
                                .mapToInt(TestRecord::value)
                                .sum();
                        rows.merge(left.key(), left.value() * Math.max(1, partners), Integer::sum);
                    }
                    return rows;
                });
    }

    private KStream<String, Integer> values(String topic) {
        return builder.stream(topic, Consumed.with(TEXT, NUMBER)).filter((key, value) -> value != null);
    }

    private List<TestRecord<String, Integer>> recordsOf(String topic) {
        return input.get(topic).stream()
                .filter(record -> record.value() != null)
                .toList();
    }

    private static List<TestRecord<String, Integer>> withoutDuplicates(List<TestRecord<String, Integer>> records) {
        var passed = new ArrayList<TestRecord<String, Integer>>();
        for (TestRecord<String, Integer> record : records) {
            if (passed.stream().noneMatch(each -> isNear(each, record, DUPLICATES_WITHIN.toMillis()))) {
                passed.add(record);
            }
        }
        return passed;
    }

    private static boolean isNear(TestRecord<String, ?> one, TestRecord<String, ?> other, long distanceMs) {
        return one.key().equals(other.key()) && Math.abs(one.timestampMs() - other.timestampMs()) <= distanceMs;
    }

    /** Passes the values through calls that end after the task has looked for their results a few times. */
    private <K> KStream<K, Integer> called(KStream<K, Integer> stream) {
        ValueMapper<Integer, CompletableFuture<Integer>> call = value -> new CompletableFuture<>() {
            @Override
            public boolean isDone() {
                return super.isDone() || (random.nextInt(3) == 0 && complete(value));
            }
        };
        return stream.mapAsync(call, AsyncOptions.DEFAULT.withMaxInFlight(3));
    }

    @SuppressWarnings("unchecked") // The functions accept any key.
    private void add(String text, KTable<?, Integer> table, Traits traits, Supplier<Map<Object, Integer>> model) {
        String name = "t" + tables.size();
        tables.add(new ModelTable(name, text, (KTable<Object, Integer>) table, traits, model, new HashMap<>()));
        table.toStream((key, value) -> key.toString()).to(name, Produced.with(TEXT, NUMBER));
    }

    private <K> Materialized<K, Integer> store() {
        Materialized<K, Integer> store = Materialized.as("store" + stores++);
        return random.nextInt(4) == 0 ? store.withCachingDisabled() : store;
    }

    /** Prefers the later choices, which makes the graph deep. */
    private <T> T any(List<T> choices) {
        return choices.get(Math.max(random.nextInt(choices.size()), random.nextInt(choices.size())));
    }

    private static Map<Object, Integer> byKey(Function<Object, Integer> value, ModelTable... keysFrom) {
        var rows = new HashMap<Object, Integer>();
        for (ModelTable table : keysFrom) {
            table.rows().keySet().forEach(key -> rows.computeIfAbsent(key, value));
        }
        return rows;
    }

    private static Integer joined(JoinType type, Integer left, Integer right) {
        boolean present = switch (type) {
            case INNER -> left != null && right != null;
            case LEFT -> left != null;
            case OUTER -> left != null || right != null;
        };
        return present ? combine(left, right) : null;
    }

    private static Integer combine(Integer left, Integer right) {
        int result = ((left == null ? 101 : left) * 31 + (right == null ? 103 : right)) % 1009 + 1;
        return result % 13 == 0 ? null : result;
    }

    private static String keyOf(Integer value) {
        return value % 7 == 0 ? null : KEYS.get(value % KEYS.size());
    }

    @Override
    public String toString() {
        return tables.stream().map(table -> table.name() + " = " + table.text()).collect(Collectors.joining("; "));
    }
}
