package dev.millrace.streams.operator.rank;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.state.ChangelogWriter;
import dev.millrace.streams.state.SizedBytes;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The rows of all groups, in a {@link ByteTable} and its changelog. A move to another tier is one record of the changelog, so no
 * crash leaves it half done.
 *
 * <pre>
 *               key                               value
 *   row         0, group, tier, row               the row's value
 *   open row    1, row, group                     empty; lists the rows whose windows may close
 *   changelog   group, row                        tier, the row's value
 *
 *   where row is: partition, end of window, key
 * </pre>
 */
final class RowTable {

    private static final byte ROW = 0;
    private static final byte OPEN_ROW = 1;

    private final ByteTable table;
    private final ChangelogWriter changelog;

    record Stored(RowId id, Tier tier, byte[] value) {}

    RowTable(ByteTable table, ChangelogWriter changelog) {
        this.table = table;
        this.changelog = changelog;
    }

    byte @Nullable [] get(RowId id, Tier tier) {
        return table.get(rowKey(id, tier));
    }

    /**
     * Stores a row.
     *
     * @param from null for a new row
     */
    void put(RowId id, @Nullable Tier from, Tier to, byte[] value, long timestampMs) {
        apply(id, from, to, value);
        byte[] logged =
                ByteBuffer.allocate(1 + value.length).put(to.code()).put(value).array();
        changelog.append(recordKey(id), logged, timestampMs);
    }

    void delete(RowId id, Tier from, long timestampMs) {
        apply(id, from, null, null);
        changelog.append(recordKey(id), null, timestampMs);
    }

    /** Applies a record of the changelog. */
    void restore(byte[] key, byte @Nullable [] logged) {
        RowId id = RowId.read(ByteBuffer.wrap(key));
        if (logged == null) {
            apply(id, tierOf(id), null, null);
        } else {
            apply(id, tierOf(id), Tier.of(logged[0]), Arrays.copyOfRange(logged, 1, logged.length));
        }
    }

    /** Passes the rows of a group to the visitor, tier by tier from the given one, until it returns false. */
    void scan(Bytes group, Tier first, Predicate<Stored> visitor) {
        byte[] prefix = groupPrefix(group, 0).array();
        var range = new KeyRange(
                groupPrefix(group, 1).put(first.code()).array(),
                KeyRange.withPrefix(prefix).to());
        try (Cursor rows = table.scan(range, true)) {
            for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                ByteBuffer key = ByteBuffer.wrap(row.key()).position(prefix.length);
                Tier tier = Tier.of(key.get());
                if (!visitor.test(new Stored(RowId.read(group, key), tier, requireNonNull(row.value())))) {
                    return;
                }
            }
        }
    }

    /** Passes each row of an upstream partition that is not final, and whose window ends in the inclusive range, to the action. */
    void forEachOpen(int partition, long firstEndMs, long lastEndMs, Consumer<RowId> action) {
        try (Cursor rows = table.scan(
                new KeyRange(openPrefix(partition, firstEndMs), openPrefix(partition, lastEndMs + 1)), true)) {
            for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                ByteBuffer key = ByteBuffer.wrap(row.key()).position(1);
                RowId id = RowId.read(RankFormat.WHOLE_TABLE, key);
                action.accept(new RowId(SizedBytes.read(key), partition, id.endMs(), id.key()));
            }
        }
    }

    private void apply(RowId id, @Nullable Tier from, @Nullable Tier to, byte @Nullable [] value) {
        if (from != null && from != to) {
            table.put(rowKey(id, from), null);
        }
        if (to != null) {
            table.put(rowKey(id, to), value);
        }
        if (id.endMs() != RowId.NO_END && isOpen(from) != isOpen(to)) {
            ByteBuffer key =
                    id.writeWithoutGroup(ByteBuffer.allocate(1 + id.length()).put(OPEN_ROW));
            table.put(SizedBytes.write(id.group(), key).array(), isOpen(to) ? Bytes.EMPTY : null);
        }
    }

    private @Nullable Tier tierOf(RowId id) {
        for (Tier tier : Tier.values()) {
            if (get(id, tier) != null) {
                return tier;
            }
        }
        return null;
    }

    private static boolean isOpen(@Nullable Tier tier) {
        return tier != null && tier != Tier.FINAL;
    }

    private static byte[] recordKey(RowId id) {
        return id.write(ByteBuffer.allocate(id.length())).array();
    }

    private static byte[] rowKey(RowId id, Tier tier) {
        return id.writeWithoutGroup(
                        groupPrefix(id.group(), 1 + id.lengthWithoutGroup()).put(tier.code()))
                .array();
    }

    private static ByteBuffer groupPrefix(Bytes group, int furtherBytes) {
        return SizedBytes.write(
                group,
                ByteBuffer.allocate(1 + SizedBytes.length(group) + furtherBytes).put(ROW));
    }

    private static byte[] openPrefix(int partition, long endMs) {
        return ByteBuffer.allocate(1 + Integer.BYTES + Long.BYTES)
                .put(OPEN_ROW)
                .putInt(partition)
                .putLong(endMs)
                .array();
    }
}
