package dev.millrace.streams.differential;

import java.util.Arrays;
import java.util.List;

/**
 * The operators of tables, for random topologies. Without a cache, Kafka Streams sends the initializer's result as the old value of a new row, and
 * operators downstream retract a row that never existed. So aggregates that feed tables start from null here, or a filter rejects their start.
 */
final class TableOperations {

    private TableOperations() {}

    static List<Operation> all() {
        return List.of(
                Operation.table("toTable", in -> in.stream().toTable()),
                Operation.table(
                        "toTable of bursts",
                        in -> in.stream()
                                .flatMapValues(value ->
                                        Arrays.asList(Functions.changed(value), value, Functions.changed(value)))
                                .toTable()),
                Operation.table("named toTable", in -> in.stream().toTable(in.store())),
                Operation.table(
                        "table filter",
                        in -> in.random.nextBoolean()
                                ? in.table().filter(Functions::passes)
                                : in.table().filterNot(Functions::passes)),
                Operation.table(
                        "table mapValues",
                        in -> in.random.nextBoolean()
                                ? in.table().mapValues(Functions::changed)
                                : in.table().mapValues((key, value) -> value + key.length())),
                Operation.table(
                        "aggregate",
                        in -> in.stream()
                                .groupByKey()
                                .aggregate(() -> null, (key, value, sum) -> Functions.combine(sum, value), in.store())),
                Operation.stream(
                        "count",
                        in -> in.stream().groupByKey().count().toStream().mapValues(count -> count.intValue())),
                Operation.table("filtered count", in -> {
                    int rejected = in.mode.cached() ? 1 : 0;
                    return in.stream()
                            .groupByKey()
                            .count()
                            .filter((key, count) -> count % 3 != rejected)
                            .mapValues(count -> count.intValue());
                }),
                Operation.table(
                        "reduce",
                        in -> in.stream()
                                .groupBy((key, value) -> Functions.keyOf(value))
                                .reduce(Functions::combine)));
    }
}
