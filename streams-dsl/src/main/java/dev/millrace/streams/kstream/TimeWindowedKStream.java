package dev.millrace.streams.kstream;

import org.jspecify.annotations.Nullable;

/**
 * Records grouped by key and window. Records with a null key are dropped and counted, and so are late records, whose window
 * is closed. The highest event time that this operator has seen decides which windows are closed.
 */
public interface TimeWindowedKStream<K, V> {

    /** Counts the records of each key and window. */
    default KTable<Windowed<K>, Long> count() {
        return count(null, null);
    }

    default KTable<Windowed<K>, Long> count(Materialized<K, Long> materialized) {
        return count(null, materialized);
    }

    KTable<Windowed<K>, Long> count(@Nullable Named named, @Nullable Materialized<K, Long> materialized);

    /** Combines the values of each key and window. The first value is the first result. */
    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, null, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Materialized<K, V> materialized) {
        return reduce(reducer, null, materialized);
    }

    KTable<Windowed<K>, V> reduce(Reducer<V> reducer, @Nullable Named named, Materialized<K, V> materialized);

    /** Aggregates the records of each key and window into a result of another type. */
    default <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator) {
        return aggregate(initializer, aggregator, Materialized.with(null, null));
    }

    default <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Materialized<K, A> materialized) {
        return aggregate(initializer, aggregator, null, materialized);
    }

    <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            @Nullable Named named,
            Materialized<K, A> materialized);
}
