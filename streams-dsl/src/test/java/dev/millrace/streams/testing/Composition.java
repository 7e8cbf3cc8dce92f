package dev.millrace.streams.testing;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.ValueMapper;
import dev.millrace.streams.plan.JoinType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** A random graph of tables, each with a straight computation of its rows. A table may feed several others, so there are diamonds and loops. */
final class Composition {

    static final List<String> KEYS = List.of("a", "b", "c", "d", "ab");
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Integer> NUMBER = Serdes.Integer();

    final StreamsBuilder builder = new StreamsBuilder();
    final Map<String, Integer> inputPartitions = new LinkedHashMap<>();
    final List<Table> tables = new ArrayList<>();
    private final Random random;
    private int stores;

    /**
     * A table, which is written to the topic with its name.
     *
     * @param rows computes the rows from those of the input topics and the earlier tables, by name
     */
    record Table(
            String name,
            String text,
            KTable<String, Integer> table,
            Width width,
            Function<Map<String, Map<String, Integer>>, Map<String, Integer>> rows) {}

    /** The number of partitions of tables that are joined by key. That of an aggregate is open until it is joined. */
    private static final class Width {
        private Integer count;
        private Width same;

        Width(Integer count) {
            this.count = count;
        }

        Width root() {
            return same == null ? this : same.root();
        }

        boolean fits(Width other) {
            return root().count == null
                    || other.root().count == null
                    || root().count.equals(other.root().count);
        }

        void unite(Width other) {
            if (root() != other.root()) {
                root().count = root().count != null ? root().count : other.root().count;
                other.root().same = root();
            }
        }
    }

    Composition(Random random) {
        this.random = random;
        int usual = random.nextInt(1, 5);
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            source(random.nextInt(3) == 0 ? random.nextInt(1, 5) : usual);
        }
        for (int count = random.nextInt(2, 9); count > 0; count--) {
            Table table = any(tables);
            switch (random.nextInt(11)) {
                case 0, 1 -> filter(table);
                case 2 -> mapValues(table);
                case 3, 4, 5, 6 ->
                    join(
                            table,
                            any(tables.stream()
                                    .filter(other -> other.width.fits(table.width))
                                    .toList()));
                case 7, 8 -> joinByForeignKey(table, any(tables), random.nextBoolean());
                case 9 -> sum(table);
                default ->
                    add(
                            "copy " + table.name,
                            table.table.toStream().toTable(store()),
                            table.width,
                            all -> all.get(table.name));
            }
        }
        // A sum is right only if each old value was.
        sum(tables.get(tables.size() - 1));
        sum(any(tables));
    }

    private void source(int partitions) {
        String topic = "in" + inputPartitions.size();
        inputPartitions.put(topic, partitions);
        add(
                topic + " of " + partitions,
                builder.table(topic, Consumed.with(TEXT, NUMBER), store()),
                new Width(partitions),
                all -> all.get(topic));
    }

    private void filter(Table in) {
        Predicate<String, Integer> test = (key, value) -> Math.floorMod(key.hashCode() + value, 3) > 0;
        boolean stored = random.nextInt(3) == 0;
        add(
                (stored ? "stored filter " : "filter ") + in.name,
                stored ? in.table.filter(test, store()) : in.table.filter(test),
                in.width,
                all -> byKey(key -> Optional.ofNullable(all.get(in.name).get(key))
                        .filter(value -> test.test(key, value))
                        .orElse(null)));
    }

    private void mapValues(Table in) {
        ValueMapper<Integer, Integer> mapper = value -> value % 8 == 0 ? null : value + 1;
        boolean stored = random.nextBoolean();
        add(
                (stored ? "stored mapValues " : "mapValues ") + in.name,
                stored ? in.table.mapValues(mapper, store()) : in.table.mapValues(mapper),
                in.width,
                all -> byKey(key -> Optional.ofNullable(all.get(in.name).get(key))
                        .map(mapper::apply)
                        .orElse(null)));
    }

    private void join(Table left, Table right) {
        left.width.unite(right.width);
        JoinType type = any(List.of(JoinType.values()));
        Materialized<String, Integer> store = random.nextInt(4) == 0 ? store() : null;
        KTable<String, Integer> joined =
                switch (type) {
                    case INNER -> left.table.join(right.table, Composition::combine, (Named) null, store);
                    case LEFT -> left.table.leftJoin(right.table, Composition::combine, (Named) null, store);
                    case OUTER -> left.table.outerJoin(right.table, Composition::combine, null, store);
                };
        add(
                (store == null ? "" : "stored ") + type + " " + left.name + " " + right.name,
                joined,
                left.width,
                all -> byKey(key -> joined(
                        type, all.get(left.name).get(key), all.get(right.name).get(key))));
    }

    private void joinByForeignKey(Table left, Table right, boolean keepsLeft) {
        KTable<String, Integer> joined = keepsLeft
                ? left.table.leftJoin(right.table, Composition::keyOf, Composition::combine, store())
                : left.table.join(right.table, Composition::keyOf, Composition::combine, store());
        JoinType type = keepsLeft ? JoinType.LEFT : JoinType.INNER;
        add(
                "foreign-key " + type + " " + left.name + " " + right.name,
                joined,
                left.width,
                all -> byKey(key -> {
                    Integer value = all.get(left.name).get(key);
                    return value == null
                            ? null
                            : joined(type, value, all.get(right.name).get(keyOf(value)));
                }));
    }

    /** Values are positive, so a sum of zero is that of an empty group. */
    private void sum(Table in) {
        KTable<String, Integer> sums = in.table
                .groupBy((key, value) -> KeyValue.pair(keyOf(value), value))
                .aggregate(
                        () -> 0,
                        (key, value, sum) -> sum + value,
                        (key, value, sum) -> sum.equals(value) ? null : sum - value,
                        store());
        add(
                "sum " + in.name,
                sums,
                new Width(null),
                all -> byKey(group -> all.get(in.name).values().stream()
                        .filter(value -> group.equals(keyOf(value)))
                        .reduce(Integer::sum)
                        .orElse(null)));
    }

    private void add(
            String text,
            KTable<String, Integer> table,
            Width width,
            Function<Map<String, Map<String, Integer>>, Map<String, Integer>> rows) {
        String name = "t" + tables.size();
        tables.add(new Table(name, text, table, width, rows));
        table.toStream().to(name, Produced.with(TEXT, NUMBER));
    }

    private Materialized<String, Integer> store() {
        Materialized<String, Integer> store = Materialized.as("store" + stores++);
        return random.nextInt(4) == 0 ? store.withCachingDisabled() : store;
    }

    /** Prefers the later choices, which makes the graph deep. */
    private <T> T any(List<T> choices) {
        return choices.get(Math.max(random.nextInt(choices.size()), random.nextInt(choices.size())));
    }

    private static Map<String, Integer> byKey(Function<String, Integer> value) {
        var rows = new HashMap<String, Integer>();
        KEYS.forEach(key -> rows.computeIfAbsent(key, value));
        return rows;
    }

    private static Integer joined(JoinType type, Integer left, Integer right) {
        boolean present =
                switch (type) {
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
        return tables.stream().map(table -> table.name + " = " + table.text).collect(Collectors.joining("; "));
    }
}
