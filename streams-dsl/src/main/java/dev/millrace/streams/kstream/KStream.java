package dev.millrace.streams.kstream;

import dev.millrace.streams.processor.FixedKeyProcessorSupplier;
import dev.millrace.streams.processor.ProcessorSupplier;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A stream of independent records. Each operator returns a new stream and leaves this one unchanged, so several operators
 * may read the same stream. Keys and values are passed by reference: changing one changes it for all readers.
 *
 * <p>Operators that may change the key ({@code map}, {@code flatMap}, {@code selectKey}) mark the stream: a repartition
 * topic is inserted before the next operator that needs equal keys on one partition. All other operators keep the
 * partitioning.
 */
public interface KStream<K, V> {

    /** Keeps the records that match the predicate. */
    default KStream<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, null);
    }

    KStream<K, V> filter(Predicate<? super K, ? super V> predicate, @Nullable Named named);

    /** Drops the records that match the predicate. */
    default KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filterNot(predicate, null);
    }

    KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, @Nullable Named named);

    /** Replaces the key of each record. */
    default <KR> KStream<KR, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends KR> mapper) {
        return selectKey(mapper, null);
    }

    <KR> KStream<KR, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends KR> mapper, @Nullable Named named);

    /** Replaces the key and value of each record. The mapper must not return null. */
    default <KR, VR> KStream<KR, VR> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR, ? extends VR>> mapper) {
        return map(mapper, null);
    }

    <KR, VR> KStream<KR, VR> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR, ? extends VR>> mapper,
            @Nullable Named named);

    /** Replaces the value of each record and keeps the key and the partitioning. */
    default <VR> KStream<K, VR> mapValues(ValueMapper<? super V, ? extends VR> mapper) {
        return mapValues((key, value) -> mapper.apply(value), null);
    }

    default <VR> KStream<K, VR> mapValues(ValueMapper<? super V, ? extends VR> mapper, @Nullable Named named) {
        return mapValues((key, value) -> mapper.apply(value), named);
    }

    default <VR> KStream<K, VR> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper) {
        return mapValues(mapper, null);
    }

    <VR> KStream<K, VR> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, @Nullable Named named);

    /**
     * Replaces each value by the result of a call to a service. The mapper starts the call and must not block. Calls overlap, also those of one key;
     * results keep the order, timestamps and headers of their records. An offset is committed only after its result has gone downstream.
     *
     * <p>A commit waits for the open calls, and its thread processes no records meanwhile. A transaction timeout of your own has to include
     * the timeout of the calls. The task's other inputs don't wait, so a table that is joined afterwards may be newer than the record.
     */
    default <VR> KStream<K, VR> mapAsync(ValueMapper<? super V, ? extends CompletionStage<? extends VR>> mapper) {
        return mapAsync(mapper, AsyncOptions.DEFAULT);
    }

    default <VR> KStream<K, VR> mapAsync(
            ValueMapper<? super V, ? extends CompletionStage<? extends VR>> mapper, AsyncOptions options) {
        return mapAsync((key, value) -> mapper.apply(value), options);
    }

    default <VR> KStream<K, VR> mapAsync(
            ValueMapperWithKey<? super K, ? super V, ? extends CompletionStage<? extends VR>> mapper) {
        return mapAsync(mapper, AsyncOptions.DEFAULT);
    }

    <VR> KStream<K, VR> mapAsync(
            ValueMapperWithKey<? super K, ? super V, ? extends CompletionStage<? extends VR>> mapper,
            AsyncOptions options);

    /** Replaces each record by any number of records. The mapper must not return null. */
    default <KR, VR> KStream<KR, VR> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends KR, ? extends VR>>>
                    mapper) {
        return flatMap(mapper, null);
    }

    <KR, VR> KStream<KR, VR> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends KR, ? extends VR>>>
                    mapper,
            @Nullable Named named);

    /** Replaces each value by any number of values and keeps the key and the partitioning. */
    default <VR> KStream<K, VR> flatMapValues(ValueMapper<? super V, ? extends Iterable<? extends VR>> mapper) {
        return flatMapValues((key, value) -> mapper.apply(value), null);
    }

    default <VR> KStream<K, VR> flatMapValues(
            ValueMapper<? super V, ? extends Iterable<? extends VR>> mapper, @Nullable Named named) {
        return flatMapValues((key, value) -> mapper.apply(value), named);
    }

    default <VR> KStream<K, VR> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VR>> mapper) {
        return flatMapValues(mapper, null);
    }

    <VR> KStream<K, VR> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VR>> mapper, @Nullable Named named);

    /** Merges two streams, in no guaranteed order. Serdes are not inherited. */
    default KStream<K, V> merge(KStream<K, V> other) {
        return merge(other, null);
    }

    KStream<K, V> merge(KStream<K, V> other, @Nullable Named named);

    /** Splits the stream into branches. Each record goes to at most one of them. */
    default BranchedKStream<K, V> split() {
        return split(null);
    }

    BranchedKStream<K, V> split(@Nullable Named named);

    /** Runs an action for each record and returns the same stream. */
    default KStream<K, V> peek(ForeachAction<? super K, ? super V> action) {
        return peek(action, null);
    }

    KStream<K, V> peek(ForeachAction<? super K, ? super V> action, @Nullable Named named);

    /** Runs an action for each record and ends the stream. */
    default void foreach(ForeachAction<? super K, ? super V> action) {
        foreach(action, null);
    }

    void foreach(ForeachAction<? super K, ? super V> action, @Nullable Named named);

    /**
     * Writes to an existing topic. Records keep their event time; records with a null key are spread over all partitions.
     */
    default void to(String topic) {
        to(topic, Produced.with(null, null));
    }

    void to(String topic, Produced<K, V> produced);

    /**
     * Writes the records to an existing topic as they were read: with their bytes and headers, and so with the fields that
     * {@code V} lacks. Only {@code filter}, {@code split}, {@code merge} and {@code peek} may come before it.
     */
    void copyTo(String topic);

    /**
     * Writes to an internal topic and reads it back, so that equal keys are on one partition. Records with a null key are
     * dropped and counted.
     */
    default KStream<K, V> repartition() {
        return repartition(Repartitioned.with(null, null));
    }

    KStream<K, V> repartition(Repartitioned<K, V> repartitioned);

    /** Groups by a new key. Records whose new key is null are dropped and counted. */
    default <KR> KGroupedStream<KR, V> groupBy(KeyValueMapper<? super K, ? super V, KR> keySelector) {
        return groupBy(keySelector, Grouped.with(null, null));
    }

    <KR> KGroupedStream<KR, V> groupBy(KeyValueMapper<? super K, ? super V, KR> keySelector, Grouped<KR, V> grouped);

    /** Groups by the current key. */
    default KGroupedStream<K, V> groupByKey() {
        return groupByKey(Grouped.with(null, null));
    }

    KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped);

    /** Returns a table of the latest value of each key. A null value deletes the key; records with a null key are dropped and counted. */
    default KTable<K, V> toTable() {
        return toTable(null, Materialized.with(null, null));
    }

    default KTable<K, V> toTable(Materialized<K, V> materialized) {
        return toTable(null, materialized);
    }

    KTable<K, V> toTable(@Nullable Named named, Materialized<K, V> materialized);

    /**
     * Joins each record with the row that the table has for its key at that moment. A later change of the table changes no result. Records with a
     * null value are dropped and counted.
     */
    default <VT, VR> JoinedStream<K, V, VR> join(
            KTable<K, VT> table, ValueJoiner<? super V, ? super VT, ? extends VR> joiner) {
        return join(table, joiner, Joined.with(null, null));
    }

    default <VT, VR> JoinedStream<K, V, VR> join(
            KTable<K, VT> table, ValueJoiner<? super V, ? super VT, ? extends VR> joiner, Joined<K, V> joined) {
        return join(table, (key, value, row) -> joiner.apply(value, row), joined);
    }

    default <VT, VR> JoinedStream<K, V, VR> join(
            KTable<K, VT> table, ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner) {
        return join(table, joiner, Joined.with(null, null));
    }

    <VT, VR> JoinedStream<K, V, VR> join(
            KTable<K, VT> table,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner,
            Joined<K, V> joined);

    /** Joins as {@link #join(KTable, ValueJoiner)} does. For a record without a row, the joiner receives null. */
    default <VT, VR> KStream<K, VR> leftJoin(
            KTable<K, VT> table, ValueJoiner<? super V, ? super VT, ? extends VR> joiner) {
        return leftJoin(table, joiner, Joined.with(null, null));
    }

    default <VT, VR> KStream<K, VR> leftJoin(
            KTable<K, VT> table, ValueJoiner<? super V, ? super VT, ? extends VR> joiner, Joined<K, V> joined) {
        return leftJoin(table, (key, value, row) -> joiner.apply(value, row), joined);
    }

    default <VT, VR> KStream<K, VR> leftJoin(
            KTable<K, VT> table, ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner) {
        return leftJoin(table, joiner, Joined.with(null, null));
    }

    <VT, VR> KStream<K, VR> leftJoin(
            KTable<K, VT> table,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner,
            Joined<K, V> joined);

    /**
     * Joins each record with the records of the other stream that have its key and lie in its window. A result has the later of the two timestamps.
     * Records with a null value are dropped and counted.
     *
     * <p>Each side stores its records for the length of the window plus the grace period. As in Kafka Streams, a partner at the far end of
     * a one-sided window without grace can expire a millisecond early; the record that misses it is late.
     */
    default <VO, VR> WindowJoinedStream<K, V, VO, VR> join(
            KStream<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, JoinWindows windows) {
        return join(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    default <VO, VR> WindowJoinedStream<K, V, VO, VR> join(
            KStream<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options) {
        return join(other, (key, value, partner) -> joiner.apply(value, partner), windows, options);
    }

    default <VO, VR> WindowJoinedStream<K, V, VO, VR> join(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows) {
        return join(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    <VO, VR> WindowJoinedStream<K, V, VO, VR> join(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options);

    /**
     * Joins as {@link #join(KStream, ValueJoiner, JoinWindows)} does. For a record of this stream without a partner, the joiner receives null after the
     * window has closed.
     *
     * <p>As in Kafka Streams, that result waits for a record that is not out of order, and may come up to one window later. For prompt
     * alerts, use an inner join with {@code onUnmatched}. A record that arrives after the end of its window without a partner has its
     * result at once, also within the grace period.
     */
    default <VO, VR> WindowJoinedStream<K, V, VO, VR> leftJoin(
            KStream<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, JoinWindows windows) {
        return leftJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    default <VO, VR> WindowJoinedStream<K, V, VO, VR> leftJoin(
            KStream<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options) {
        return leftJoin(other, (key, value, partner) -> joiner.apply(value, partner), windows, options);
    }

    default <VO, VR> WindowJoinedStream<K, V, VO, VR> leftJoin(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows) {
        return leftJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    <VO, VR> WindowJoinedStream<K, V, VO, VR> leftJoin(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options);

    /**
     * Joins as {@link #leftJoin(KStream, ValueJoiner, JoinWindows)} does, with a result for the records of both streams.
     */
    default <VO, VR> WindowJoinedStream<K, V, VO, VR> outerJoin(
            KStream<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, JoinWindows windows) {
        return outerJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    default <VO, VR> WindowJoinedStream<K, V, VO, VR> outerJoin(
            KStream<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options) {
        return outerJoin(other, (key, value, partner) -> joiner.apply(value, partner), windows, options);
    }

    default <VO, VR> WindowJoinedStream<K, V, VO, VR> outerJoin(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows) {
        return outerJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    <VO, VR> WindowJoinedStream<K, V, VO, VR> outerJoin(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options);

    /**
     * Drops each record whose key a forwarded record had, with a timestamp at most the given time away. Records without a key pass. The result is exact
     * for records that are at most that time behind event time; an older one passes if its original has expired.
     *
     * <p>A forwarded record expires when event time has moved on by more than twice the given time. A change of that time forgets all
     * records.
     */
    default KStream<K, V> deduplicate(Duration within) {
        return deduplicate(within, Grouped.with(null, null));
    }

    KStream<K, V> deduplicate(Duration within, Grouped<K, V> grouped);

    /**
     * Drops duplicates as {@link #deduplicate(Duration)} does, by an id instead of the key. Records pass through a repartition topic, by id, and keep
     * their keys. Records with a null id pass.
     */
    default KStream<K, V> deduplicate(KeyValueMapper<? super K, ? super V, ?> id, Duration within) {
        return deduplicate(id, within, Grouped.with(null, null));
    }

    KStream<K, V> deduplicate(KeyValueMapper<? super K, ? super V, ?> id, Duration within, Grouped<K, V> grouped);

    /**
     * Runs a processor of the program for each record. Keys may change. The stream is not repartitioned before the processor: if it needs all records
     * of a changed key, call {@link #repartition()} first.
     *
     * @param stores the processor's stores and timers, such as {@code Materialized.as("balances")}. A later processor that names the same store
     *     shares it
     */
    default <KR, VR> KStream<KR, VR> process(
            ProcessorSupplier<? super K, ? super V, KR, VR> supplier, StoreDeclaration... stores) {
        return process(supplier, null, stores);
    }

    <KR, VR> KStream<KR, VR> process(
            ProcessorSupplier<? super K, ? super V, KR, VR> supplier,
            @Nullable Named named,
            StoreDeclaration... stores);

    /** Runs a processor as {@link #process} does, and keeps the keys and the partitioning. */
    default <VR> KStream<K, VR> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, VR> supplier, StoreDeclaration... stores) {
        return processValues(supplier, null, stores);
    }

    <VR> KStream<K, VR> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, VR> supplier,
            @Nullable Named named,
            StoreDeclaration... stores);

    /**
     * Joins each record with the row that the global table has at that moment under the key that the selector returns. The stream is not
     * repartitioned. Records with a null value are dropped and counted.
     */
    default <KT, VT, VR> JoinedStream<K, V, VR> join(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoiner<? super V, ? super VT, ? extends VR> joiner) {
        return join(table, keySelector, joiner, null);
    }

    default <KT, VT, VR> JoinedStream<K, V, VR> join(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoiner<? super V, ? super VT, ? extends VR> joiner,
            @Nullable Named named) {
        return join(table, keySelector, (key, value, row) -> joiner.apply(value, row), named);
    }

    default <KT, VT, VR> JoinedStream<K, V, VR> join(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner) {
        return join(table, keySelector, joiner, null);
    }

    <KT, VT, VR> JoinedStream<K, V, VR> join(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner,
            @Nullable Named named);

    /** Joins as {@link #join(GlobalKTable, KeyValueMapper, ValueJoiner)} does. For a record without a row, the joiner receives null. */
    default <KT, VT, VR> KStream<K, VR> leftJoin(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoiner<? super V, ? super VT, ? extends VR> joiner) {
        return leftJoin(table, keySelector, joiner, null);
    }

    default <KT, VT, VR> KStream<K, VR> leftJoin(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoiner<? super V, ? super VT, ? extends VR> joiner,
            @Nullable Named named) {
        return leftJoin(table, keySelector, (key, value, row) -> joiner.apply(value, row), named);
    }

    default <KT, VT, VR> KStream<K, VR> leftJoin(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner) {
        return leftJoin(table, keySelector, joiner, null);
    }

    <KT, VT, VR> KStream<K, VR> leftJoin(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner,
            @Nullable Named named);
}
