package dev.millrace.streams.operator.rank;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Rank;
import dev.millrace.streams.kstream.Ranked;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.Ranking;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.state.ChangelogFormat;
import dev.millrace.streams.state.SizedBytes;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;

/** Converts the groups, rows and ranks of a {@code topN} to bytes and back. */
final class RankFormat {

    static final Bytes WHOLE_TABLE = Bytes.wrap(Bytes.EMPTY);

    final ChangelogFormat rows;
    private final ChangelogFormat groups;
    private final Ranking ranking;

    RankFormat(OperatorSetup setup, Ranking ranking) {
        this.rows = setup.format(ranking.rows());
        this.groups = setup.format(ranking.ranks());
        this.ranking = ranking;
    }

    Bytes groupBytes(Object group) {
        return Bytes.wrap(groups.keyBytes(group).clone());
    }

    /** Returns the keys of the result for the ranks of a group. */
    IntFunction<Object> ranksOf(Bytes groupBytes) {
        if (ranking.grouping() == null) {
            return rank -> rank;
        }
        Object group = groups.readKey(groupBytes.get());
        return rank -> new Rank<>(group, rank);
    }

    /** Returns the definition of the store of ranks, with serdes for its keys and values. */
    StoreSpec ranksStore() {
        Serde<?> keys = ranking.grouping() == null
                ? Serdes.Integer()
                : Serdes.<Rank<?>>serdeFrom((topic, rank) -> write(rank), (topic, bytes) -> readRank(bytes));
        Serde<Ranked<?, ?>> values = Serdes.serdeFrom((topic, row) -> write(row), (topic, bytes) -> readRanked(bytes));
        return StoreSpec.of(ranking.ranks().name(), Materialized.with(keys, values), null);
    }

    /** Returns the bytes of a value in the store of ranks. */
    static byte[] rankedBytes(Bytes key, byte[] value) {
        return SizedBytes.write(key, ByteBuffer.allocate(SizedBytes.length(key) + value.length))
                .put(value)
                .array();
    }

    Ranked<?, ?> readRanked(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Ranked<>(rows.readKey(SizedBytes.read(in).get()), rows.readValue(Utils.toArray(in)));
    }

    private byte[] write(Ranked<?, ?> row) {
        return rankedBytes(Bytes.wrap(rows.keyBytes(row.key())), requireNonNull(rows.valueBytes(row.value())));
    }

    private byte[] write(Rank<?> rank) {
        byte[] group = groups.keyBytes(rank.group());
        return ByteBuffer.allocate(Integer.BYTES + group.length)
                .putInt(rank.rank())
                .put(group)
                .array();
    }

    private Rank<?> readRank(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int rank = in.getInt();
        return new Rank<>(groups.readKey(Utils.toArray(in)), rank);
    }
}
