package dev.millrace.streams.kstream;

import java.util.function.Consumer;

/**
 * The results of an inner join.
 *
 * @param <V> the values of the stream that was joined
 * @param <VR> the values of the results
 */
public interface JoinedStream<K, V, VR> extends KStream<K, VR> {

    /** Passes the stream of the records without a partner to the consumer, and returns the results. Without it, they are dropped and counted. */
    JoinedStream<K, V, VR> onUnmatched(Consumer<KStream<K, V>> unmatched);
}
