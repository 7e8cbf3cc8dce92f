package dev.millrace.streams.kstream;

import org.jspecify.annotations.Nullable;

/**
 * Records grouped by key, to be aggregated over all time or by window. Records with a null key or a null value are dropped
 * and counted. The event time of an aggregate is that of its newest record.
 */
public interface KGroupedStream<K, V> {

    /** Counts the records of each key. */
    default KTable<K, Long> count() {
        return count(null, null);
    }

    default KTable<K, Long> count(Named named) {
        return count(named, null);
    }

    default KTable<K, Long> count(Materialized<K, Long> materialized) {
        return count(null, materialized);
    }

    KTable<K, Long> count(@Nullable Named named, @Nullable Materialized<K, Long> materialized);

    /** Combines the values of each key. The first value is the first result. */
    default KTable<K, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, null, Materialized.with(null, null));
    }

    default KTable<K, V> reduce(Reducer<V> reducer, Materialized<K, V> materialized) {
        return reduce(reducer, null, materialized);
    }

    KTable<K, V> reduce(Reducer<V> reducer, @Nullable Named named, Materialized<K, V> materialized);

    /** Aggregates the records of each key into a result of another type. */
    default <A> KTable<K, A> aggregate(Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator) {
        return aggregate(initializer, aggregator, null, Materialized.with(null, null));
    }

    default <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Materialized<K, A> materialized) {
        return aggregate(initializer, aggregator, null, materialized);
    }

    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            @Nullable Named named,
            Materialized<K, A> materialized);

    /** Aggregates by key and window instead of by key. */
    TimeWindowedKStream<K, V> windowedBy(Windows windows);

    TimeWindowedKStream<K, V> windowedBy(TimeWindows windows);

    /** Aggregates by key and sliding window. Records with a null value are dropped and counted. */
    TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows);

    /** Aggregates by key and session. */
    SessionWindowedKStream<K, V> windowedBy(SessionWindows windows);
}
