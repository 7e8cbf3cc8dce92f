package dev.millrace.streams.kstream;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records grouped by key and session. A session that grows or merges with another is deleted from the table, and a new row replaces it. */
public interface SessionWindowedKStream<K, V> extends WindowedKStream<K, V> {

    @Override
    SessionWindowedKStream<K, V> emitStrategy(EmitStrategy strategy);

    @Override
    SessionWindowedKStream<K, V> onLate(Consumer<KStream<K, V>> late);

    /** Aggregates the records of each session. For each record, the sessions that it touches are merged into the initializer's result first. */
    default <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator, Merger<? super K, A> merger) {
        return aggregate(initializer, aggregator, merger, null, Materialized.with(null, null));
    }

    default <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> merger,
            Named named) {
        return aggregate(initializer, aggregator, merger, named, Materialized.with(null, null));
    }

    default <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> merger,
            Materialized<K, A> materialized) {
        return aggregate(initializer, aggregator, merger, null, materialized);
    }

    <A> KTable<Windowed<K>, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Merger<? super K, A> merger,
            @Nullable Named named,
            Materialized<K, A> materialized);
}
