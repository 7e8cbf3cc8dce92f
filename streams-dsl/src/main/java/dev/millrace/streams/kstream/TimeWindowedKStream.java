package dev.millrace.streams.kstream;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records grouped by key and tumbling, hopping, calendar or sliding window. */
public interface TimeWindowedKStream<K, V> extends WindowedKStream<K, V> {

    @Override
    TimeWindowedKStream<K, V> emitStrategy(EmitStrategy strategy);

    @Override
    TimeWindowedKStream<K, V> onLate(Consumer<KStream<K, V>> late);

    /** Aggregates the records of each key and window into a result of another type. */
    default <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator) {
        return aggregate(initializer, aggregator, null, Materialized.with(null, null));
    }

    default <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator, Named named) {
        return aggregate(initializer, aggregator, named, Materialized.with(null, null));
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
