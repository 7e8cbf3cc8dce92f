package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.KGroupedTable;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Named;
import java.util.Arrays;
import java.util.List;

/**
 * The joins and aggregates of tables, for random topologies.
 *
 * <p>If both sides of a join derive from one table, Kafka Streams sends wrong old values, and an inner join misses deletions. So such joins are left
 * or outer joins here, and end in a stream. {@code TableCompositionsTest} covers the others.
 *
 * <p>In batches, the left table of a foreign-key join has no repartition topic before it. {@link RepartitionedForeignKeyTest} compares those joins.
 */
final class TableJoinOperations {

    private TableJoinOperations() {}

    static List<Operation> all() {
        return List.of(
                Operation.table("tables join", in -> in.table().join(in.table(), Functions::combine)),
                Operation.table("tables leftJoin", in -> in.table().leftJoin(in.table(), Functions::combine)),
                Operation.table(
                        "tables outerJoin",
                        in -> in.table().outerJoin(in.table(), Functions::combine, Named.as(in.name()))),
                Operation.table("tables stored join", TableJoinOperations::storedJoin),
                Operation.table("tables stored filter", in -> in.table().filterNot(Functions::passes, in.store())),
                Operation.table("tables stored mapValues", in -> in.table().mapValues(Functions::changed, in.store())),
                Operation.table(
                        "foreign-key join",
                        in -> left(in, false).join(in.table(), Functions::keyOf, Functions::combine)),
                Operation.table(
                        "foreign-key leftJoin",
                        in -> left(in, true)
                                .leftJoin(
                                        in.table(),
                                        (key, value) -> Functions.keyOf(value + key.length()),
                                        Functions::combine,
                                        in.store())),
                Operation.table("foreign-key join with itself", in -> {
                    KTable<String, Integer> table = left(in, false);
                    return in.random.nextBoolean()
                            ? table.join(table, Functions::keyOf, Functions::combine)
                            : table.leftJoin(table, Functions::keyOf, Functions::combine);
                }),
                Operation.table(
                        "foreign-key stored join",
                        in -> left(in, false).join(in.table(), Functions::keyOf, Functions::combine, in.store())),
                Operation.table(
                        "grouped table aggregate",
                        in -> grouped(in)
                                .aggregate(
                                        () -> null,
                                        (key, value, sum) -> Functions.combine(sum, value),
                                        (key, value, sum) -> value % 5 == 0 ? null : Functions.combine(value, sum))),
                Operation.table(
                        "grouped table reduce",
                        in -> grouped(in)
                                .reduce(Functions::combine, (sum, value) -> Functions.combine(value, sum), in.store())),
                Operation.stream(
                        "grouped table count",
                        in -> grouped(in).count().toStream().mapValues(count -> count.intValue())),
                Operation.stream("tables outerJoin with itself", in -> {
                    KTable<String, Integer> table = in.table();
                    return table.outerJoin(table, Functions::combine).toStream();
                }),
                Operation.stream("tables leftJoin with a derived table", in -> {
                    KTable<String, Integer> table = in.table();
                    return table.leftJoin(table.filter(Functions::passes), Functions::combine)
                            .toStream();
                }));
    }

    private static KTable<String, Integer> storedJoin(RandomTopology in) {
        return switch (in.random.nextInt(3)) {
            case 0 -> in.table().join(in.table(), Functions::combine, in.store());
            case 1 -> in.table().leftJoin(in.table(), Functions::combine, in.store());
            default -> in.table().outerJoin(in.table(), Functions::combine, in.store());
        };
    }

    private static KGroupedTable<String, Integer> grouped(RandomTopology in) {
        return in.table().groupBy((key, value) -> KeyValue.pair(Functions.keyOf(value), Functions.changed(value)));
    }

    /**
     * Returns the left table of a foreign-key join. In batches, it reads its topics directly.
     *
     * @param bursts whether a record may change a row twice. An inner join of Kafka Streams can then miss a deletion
     */
    private static KTable<String, Integer> left(RandomTopology in, boolean bursts) {
        if (in.mode.autoCommit()) {
            return in.table();
        }
        return switch (in.random.nextInt(bursts ? 4 : 3)) {
            case 0 -> in.sources.table(in.topic());
            case 1 -> in.sources.table(in.topic()).filter(Functions::passes);
            case 2 -> in.sources.table(in.topic()).join(in.sources.table(in.topic()), Functions::combine);
            default ->
                in.sources.stream(in.topic())
                        .flatMapValues(value -> Arrays.asList(value, Functions.changed(value)))
                        .toTable();
        };
    }
}
