package dev.millrace.streams.kstream;

import org.jspecify.annotations.Nullable;

/**
 * The rows of a table in groups. When a row changes, the subtractor removes its old value from its old group, and the adder adds the new value to the
 * new group. If the group stays the same, both are one update. A group keeps its aggregate after its last row has left, unless the subtractor returns null.
 */
public interface KGroupedTable<K, V> {

    /** Counts the rows of each group. */
    default KTable<K, Long> count() {
        return count(null, Materialized.with(null, null));
    }

    default KTable<K, Long> count(Named named) {
        return count(named, Materialized.with(null, null));
    }

    default KTable<K, Long> count(Materialized<K, Long> materialized) {
        return count(null, materialized);
    }

    KTable<K, Long> count(@Nullable Named named, Materialized<K, Long> materialized);

    /** Combines the values of each group. The first value is the first result. */
    default KTable<K, V> reduce(Reducer<V> adder, Reducer<V> subtractor) {
        return reduce(adder, subtractor, null, Materialized.with(null, null));
    }

    default KTable<K, V> reduce(Reducer<V> adder, Reducer<V> subtractor, Materialized<K, V> materialized) {
        return reduce(adder, subtractor, null, materialized);
    }

    KTable<K, V> reduce(
            Reducer<V> adder, Reducer<V> subtractor, @Nullable Named named, Materialized<K, V> materialized);

    /** Aggregates the rows of each group into a result of another type. */
    default <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor) {
        return aggregate(initializer, adder, subtractor, null, Materialized.with(null, null));
    }

    default <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor,
            Named named) {
        return aggregate(initializer, adder, subtractor, named, Materialized.with(null, null));
    }

    default <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor,
            Materialized<K, A> materialized) {
        return aggregate(initializer, adder, subtractor, null, materialized);
    }

    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor,
            @Nullable Named named,
            Materialized<K, A> materialized);
}
