package dev.millrace.streams.kstream;

/**
 * Options for a foreign-key join. The name becomes part of the names of its repartition topics and of the store of its subscriptions: name each join of a topology that will evolve.
 *
 * @param <K> the keys of the left table
 * @param <KO> the keys of the right table
 */
@SuppressWarnings("UnusedTypeParameter") // Programs written for Kafka Streams name them.
public record TableJoined<K, KO>(String name) {

    public TableJoined {
        TopologyNames.check(name);
    }

    public static <K, KO> TableJoined<K, KO> as(String name) {
        return new TableJoined<>(name);
    }
}
