package dev.millrace.streams.kstream;

import java.util.function.Consumer;

/**
 * The results of a join of two streams. Each method passes a stream of input records to its consumer, and returns the results. The records of a
 * stream that is not read are counted.
 *
 * @param <V> the values of the left stream
 * @param <VO> the values of the other stream
 * @param <VR> the values of the results
 */
public interface WindowJoinedStream<K, V, VO, VR> extends KStream<K, VR> {

    /**
     * Offers the left records that came after their own window, or that of a partner, had closed. They are still joined with the partners
     * that are stored.
     *
     * <p>Such a partner may have been offered as unmatched already.
     */
    WindowJoinedStream<K, V, VO, VR> onLate(Consumer<KStream<K, V>> late);

    /** Offers the late records of the other stream. */
    WindowJoinedStream<K, V, VO, VR> onOtherLate(Consumer<KStream<K, VO>> late);

    /**
     * Offers the left records of an inner join whose window has closed without a partner, and those without a key. Late records are not among them.
     *
     * <p>A record keeps its timestamp, but not its headers.
     *
     * @throws dev.millrace.streams.errors.TopologyException in a left or outer join, which has a result for such a record
     */
    WindowJoinedStream<K, V, VO, VR> onUnmatched(Consumer<KStream<K, V>> unmatched);

    /**
     * Offers the unmatched records of the other stream, in an inner or left join.
     *
     * @throws dev.millrace.streams.errors.TopologyException in an outer join
     */
    WindowJoinedStream<K, V, VO, VR> onOtherUnmatched(Consumer<KStream<K, VO>> unmatched);
}
