package dev.millrace.streams.kstream;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records grouped by key and window. Records with a null key are dropped and counted. The highest event time that an aggregate has seen decides
 * which of its windows are closed.
 *
 * <p>Windows wait for the slowest input partition by the event time of the input, so set that at the source: records that a processor gives
 * earlier timestamps are not waited for. A topic that the program writes and reads again is a new input, unless it is a repartition topic.
 */
public interface WindowedKStream<K, V> {

    /** Sets which results the aggregates after this call send, and returns this stream. */
    WindowedKStream<K, V> emitStrategy(EmitStrategy strategy);

    /**
     * Passes the stream of the late records to the consumer, and returns this stream. A record is late if at least one of its windows is closed; it
     * still counts in its open windows. Without this call, late records are dropped and counted.
     *
     * <p>The records are those of this stream's first aggregate, and the consumer is called when that is added.
     */
    WindowedKStream<K, V> onLate(Consumer<KStream<K, V>> late);

    /** Counts the records of each key and window. */
    default KTable<Windowed<K>, Long> count() {
        return count(null, null);
    }

    default KTable<Windowed<K>, Long> count(Named named) {
        return count(named, null);
    }

    default KTable<Windowed<K>, Long> count(Materialized<K, Long> materialized) {
        return count(null, materialized);
    }

    KTable<Windowed<K>, Long> count(@Nullable Named named, @Nullable Materialized<K, Long> materialized);

    /** Combines the values of each key and window. The first value is the first result. */
    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, null, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named named) {
        return reduce(reducer, named, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Materialized<K, V> materialized) {
        return reduce(reducer, null, materialized);
    }

    KTable<Windowed<K>, V> reduce(Reducer<V> reducer, @Nullable Named named, Materialized<K, V> materialized);
}
