package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.Materialized;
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
                // No new row is deleted within its commit. Only a cache of Kafka Streams leaves that deletion out.
                Operation.table("toTable of bursts", in -> in.stream()
                        .flatMapValues(value -> Arrays.asList(Functions.changed(value), value))
                        .toTable()),
                Operation.table("named toTable", in -> in.stream().toTable(Materialized.as(in.name()))),
                Operation.table("table filter", in -> in.table().filter(Functions::passes)),
                Operation.table("table mapValues", in -> in.table().mapValues(Functions::changed)),
                Operation.table("aggregate", in -> in.stream()
                        .groupByKey()
                        .aggregate(
                                () -> null,
                                (key, value, sum) -> Functions.combine(sum, value),
                                Materialized.as(in.name()))),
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
                Operation.table("reduce", in -> in.stream()
                        .groupBy((key, value) -> Functions.keyOf(value))
                        .reduce(Functions::combine)));
    }
}
