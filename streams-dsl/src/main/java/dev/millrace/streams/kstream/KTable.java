package dev.millrace.streams.kstream;

import java.util.Comparator;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The latest value of each key. A null value means that the key is deleted. */
public interface KTable<K, V> {

    /** Keeps the rows that match the predicate. A row that stops matching becomes a deletion. */
    default KTable<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, null, null);
    }

    KTable<K, V> filter(Predicate<? super K, ? super V> predicate, @Nullable Named named);

    default KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Materialized<K, V> materialized) {
        return filter(predicate, null, materialized);
    }

    KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate,
            @Nullable Named named,
            @Nullable Materialized<K, V> materialized);

    /** Drops the rows that match the predicate. A row that starts matching becomes a deletion. */
    default KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filterNot(predicate, null, null);
    }

    KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, @Nullable Named named);

    default KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Materialized<K, V> materialized) {
        return filterNot(predicate, null, materialized);
    }

    KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate,
            @Nullable Named named,
            @Nullable Materialized<K, V> materialized);

    /** Replaces the value of each row. Deletions pass without a call of the mapper. */
    default <VR> KTable<K, VR> mapValues(ValueMapper<? super V, ? extends VR> mapper) {
        return mapValues((key, value) -> mapper.apply(value), null, null);
    }

    default <VR> KTable<K, VR> mapValues(ValueMapper<? super V, ? extends VR> mapper, @Nullable Named named) {
        return mapValues((key, value) -> mapper.apply(value), named);
    }

    default <VR> KTable<K, VR> mapValues(
            ValueMapper<? super V, ? extends VR> mapper, Materialized<K, VR> materialized) {
        return mapValues(mapper, null, materialized);
    }

    default <VR> KTable<K, VR> mapValues(
            ValueMapper<? super V, ? extends VR> mapper,
            @Nullable Named named,
            @Nullable Materialized<K, VR> materialized) {
        return mapValues((key, value) -> mapper.apply(value), named, materialized);
    }

    default <VR> KTable<K, VR> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper) {
        return mapValues(mapper, null, null);
    }

    <VR> KTable<K, VR> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, @Nullable Named named);

    default <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, Materialized<K, VR> materialized) {
        return mapValues(mapper, null, materialized);
    }

    <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper,
            @Nullable Named named,
            @Nullable Materialized<K, VR> materialized);

    /**
     * Joins the rows that have the same key in both tables. A change on either side updates the result. The result has a store only with
     * {@link Materialized}.
     *
     * <p>A result has the later timestamp of its rows. A change that reaches both sides sends it twice. A closed window is no partner, so
     * give windowed tables the same windows and grace, or keep their rows with {@code toStream().toTable()}.
     */
    default <VO, VR> KTable<K, VR> join(KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return join(other, joiner, (Named) null, null);
    }

    default <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, Named named) {
        return join(other, joiner, named, null);
    }

    default <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR> materialized) {
        return join(other, joiner, (Named) null, materialized);
    }

    <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            @Nullable Named named,
            @Nullable Materialized<K, VR> materialized);

    /** Joins by key, and has a result for each row of this table. The joiner receives null for a missing partner. */
    default <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return leftJoin(other, joiner, (Named) null, null);
    }

    default <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, Named named) {
        return leftJoin(other, joiner, named, null);
    }

    default <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR> materialized) {
        return leftJoin(other, joiner, (Named) null, materialized);
    }

    <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            @Nullable Named named,
            @Nullable Materialized<K, VR> materialized);

    /** Joins by key, and has a result for each row of either table. The joiner receives null for a missing partner. */
    default <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return outerJoin(other, joiner, (Named) null, null);
    }

    default <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, Named named) {
        return outerJoin(other, joiner, named, null);
    }

    default <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR> materialized) {
        return outerJoin(other, joiner, (Named) null, materialized);
    }

    <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            @Nullable Named named,
            @Nullable Materialized<K, VR> materialized);

    /**
     * Returns the best rows of each group, keyed by group and rank. The ranks follow when values fall, and when rows are deleted or
     * move to another group. Only changed ranks are sent, and a rank that becomes empty is deleted.
     *
     * <pre>{@code
     * counts.topN(10, (hashtag, count) -> hashtag.window(), Comparator.reverseOrder())
     * }</pre>
     *
     * <p>Keys compare by their natural order, or else by their bytes. A ranking that is added or resized does not see the windows that have
     * closed.
     *
     * @param size the number of ranks, up to 100,000
     * @param groupBy returns the group of a row, or null to leave the row out
     * @param bestFirst orders the values; of two rows with equal values, the one with the lower key is better
     */
    default <G> KTable<Rank<G>, Ranked<K, V>> topN(
            int size, KeyValueMapper<? super K, ? super V, G> groupBy, Comparator<? super V> bestFirst) {
        return topN(size, groupBy, bestFirst, Grouped.with(null, null));
    }

    /**
     * Returns the best rows of each group.
     *
     * @param grouped names the store of the result and the internal topics; its serdes are those of the groups and the rows' values
     */
    <G> KTable<Rank<G>, Ranked<K, V>> topN(
            int size,
            KeyValueMapper<? super K, ? super V, G> groupBy,
            Comparator<? super V> bestFirst,
            Grouped<G, V> grouped);

    /** Returns the best rows of the whole table, keyed by their rank from 1. One task ranks them. */
    default KTable<Integer, Ranked<K, V>> topN(int size, Comparator<? super V> bestFirst) {
        return topN(size, bestFirst, null);
    }

    KTable<Integer, Ranked<K, V>> topN(int size, Comparator<? super V> bestFirst, @Nullable Named named);

    /**
     * Joins each row with the row of the other table that it refers to. A change on either side updates the result, which has this table's keys. A row whose
     * foreign key is null has no partner.
     *
     * <p>The rows of a windowed table are kept after their windows close. A change of the other table reaches the rows in steps of 10,000,
     * which may be in different transactions.
     */
    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return join(other, foreignKey, joiner, null, Materialized.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined) {
        return join(other, foreignKey, joiner, joined, Materialized.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR> materialized) {
        return join(other, foreignKey, joiner, null, materialized);
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            @Nullable TableJoined<K, KO> joined,
            Materialized<K, VR> materialized) {
        return join(other, (key, value) -> foreignKey.apply(value), joiner, joined, materialized);
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return join(other, foreignKey, joiner, null, Materialized.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined) {
        return join(other, foreignKey, joiner, joined, Materialized.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR> materialized) {
        return join(other, foreignKey, joiner, null, materialized);
    }

    <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            @Nullable TableJoined<K, KO> joined,
            Materialized<K, VR> materialized);

    /** Joins by a foreign key, and has a result for each row of this table. The joiner receives null for a missing partner. */
    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return leftJoin(other, foreignKey, joiner, null, Materialized.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined) {
        return leftJoin(other, foreignKey, joiner, joined, Materialized.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR> materialized) {
        return leftJoin(other, foreignKey, joiner, null, materialized);
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            @Nullable TableJoined<K, KO> joined,
            Materialized<K, VR> materialized) {
        return leftJoin(other, (key, value) -> foreignKey.apply(value), joiner, joined, materialized);
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return leftJoin(other, foreignKey, joiner, null, Materialized.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined) {
        return leftJoin(other, foreignKey, joiner, joined, Materialized.with(null, null));
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR> materialized) {
        return leftJoin(other, foreignKey, joiner, null, materialized);
    }

    <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            @Nullable TableJoined<K, KO> joined,
            Materialized<K, VR> materialized);

    /**
     * Joins each row with all rows of the other table that have an equal join value; null equals nothing. A pair leaves the result when either row is
     * deleted or gets another join value. The application must run with exactly-once.
     */
    default <KO, VO, J, VR> KTable<KeyPair<K, KO>, VR> joinMany(
            KTable<KO, VO> other,
            KeyValueMapper<? super K, ? super V, J> on,
            KeyValueMapper<? super KO, ? super VO, J> otherOn,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return joinMany(other, on, otherOn, joiner, Materialized.with(null, null));
    }

    <KO, VO, J, VR> KTable<KeyPair<K, KO>, VR> joinMany(
            KTable<KO, VO> other,
            KeyValueMapper<? super K, ? super V, J> on,
            KeyValueMapper<? super KO, ? super VO, J> otherOn,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<KeyPair<K, KO>, VR> materialized);

    /** Puts each row into a group, to be aggregated. The selector returns the group and the value to aggregate; with null for either, the row is left out. */
    default <KR, VR> KGroupedTable<KR, VR> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR, ? extends VR>> selector) {
        return groupBy(selector, Grouped.with(null, null));
    }

    <KR, VR> KGroupedTable<KR, VR> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR, ? extends VR>> selector,
            Grouped<KR, VR> grouped);

    /**
     * Holds changes back: until their window closes, or for a span of event time. See {@link Suppressed}.
     *
     * <p>Its clock moves with the changes that reach it, so a filter before it may delay results. After a repartition topic, a change for a
     * window that it has sent is dropped and counted. A bounded buffer has to hold the rows that wait for the slowest input partition.
     */
    KTable<K, V> suppress(Suppressed<? super K> suppressed);

    /** Returns the changes of this table as a stream, with deletions as null values. */
    default KStream<K, V> toStream() {
        return toStream((Named) null);
    }

    KStream<K, V> toStream(@Nullable Named named);

    /** Returns the changes of this table as a stream with new keys. */
    default <KR> KStream<KR, V> toStream(KeyValueMapper<? super K, ? super V, ? extends KR> mapper) {
        return toStream(mapper, null);
    }

    default <KR> KStream<KR, V> toStream(
            KeyValueMapper<? super K, ? super V, ? extends KR> mapper, @Nullable Named named) {
        return toStream(named).selectKey(mapper);
    }

    /** Returns the name of this table's store if it was set, else null. */
    @Nullable
    String queryableStoreName();
}
