package dev.millrace.streams.operator.relation.store;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one key, sorted, with their numbers of copies. A few small rows are part of the key's own entry, which one look-up reads.
 * Beyond that, each has an entry behind it, so that a bag need not fit into the memory or into a record.
 */
public final class RowBag extends StoreEntry {

    private static final int INLINE_ROWS_MAX = 8;
    private static final int INLINE_BYTES_MAX = 1024;
    private static final int HIGHER_LIMITS = 4;

    /** About the heap of a member and its row, without the values. */
    private static final int MEMBER_BYTES = 160;

    private static final Member[] NONE = {};

    private final RowStore store;
    private long size;

    /** None if the rows have their own entries. A change replaces the array, so a scan may change the bag. */
    private Member[] inline = NONE;

    RowBag(RowStore store, byte @Nullable [] stored) {
        this.store = store;
        if (stored == null) {
            return;
        }
        try {
            var in = new BinaryInput(stored, 0);
            size = in.readLong();
            inline = new Member[in.readLength()];
            for (int at = 0; at < inline.length; at++) {
                inline[at] = Member.read(in.readBytes(), in);
            }
        } catch (ValueException e) {
            throw StoredRows.damaged(e);
        }
    }

    /** Returns a bag that {@link RowStore#scanEntries} has found. It is not cached, and must not be changed. */
    public static RowBag read(RowStore store, byte[] prefix, ByteRow entry) {
        var bag = new RowBag(store, entry.value());
        bag.key = Member.concat(prefix, entry.key());
        return bag;
    }

    /** Returns the copies of all rows. */
    public long size() {
        return size;
    }

    public boolean isInline() {
        return size == 0 || inline.length > 0;
    }

    /** Adds or removes copies of a row, and returns their new number. The row takes the given one's number of partners. */
    public long add(Member row, long weight) {
        return add(row, weight, 1);
    }

    /** Adds a row, with higher limits for the key's own entry. It suits the few best rows, and values that are added once. */
    public void addInline(Member row, long weight) {
        add(row, weight, HIGHER_LIMITS);
    }

    public boolean contains(Member row) {
        return copiesOf(row) > 0;
    }

    public long copiesOf(Member row) {
        for (Member member : inline) {
            if (Arrays.equals(member.id, row.id)) {
                return member.copies;
            }
        }
        return isInline() ? 0 : entryOf(row).copies;
    }

    private long add(Member row, long weight, int factor) {
        Member own = isInline() ? findInline(row) : entryOf(row);
        own.copies = Math.addExact(own.copies, weight);
        own.partners = row.partners;
        if (own.copies < 0) {
            throw new IllegalStateException("a row is removed that was never added; recompute the job");
        }
        if (inline.length == 0) {
            store.onChanged(own);
        } else if (own.copies == 0) {
            int at = Arrays.asList(inline).indexOf(own);
            Member[] fewer = Arrays.copyOf(inline, inline.length - 1);
            System.arraycopy(inline, at + 1, fewer, at, fewer.length - at);
            inline = fewer;
        } else {
            spillIfLarge(factor);
        }
        size += weight;
        store.onChanged(this);
        return own.copies;
    }

    private Member findInline(Member row) {
        int at = 0;
        while (at < inline.length && Arrays.compareUnsigned(inline[at].id, row.id) < 0) {
            at++;
        }
        if (at == inline.length || !Arrays.equals(inline[at].id, row.id)) {
            Member[] more = Arrays.copyOf(inline, inline.length + 1);
            System.arraycopy(inline, at, more, at + 1, inline.length - at);
            more[at] = row.withoutCopies();
            inline = more;
        }
        return inline[at];
    }

    private void spillIfLarge(int factor) {
        int bytes = 0;
        for (Member member : inline) {
            bytes += member.id.length;
        }
        store.resize(this, bytes);
        if (inline.length > factor * INLINE_ROWS_MAX || (inline.length > 1 && bytes > factor * INLINE_BYTES_MAX)) {
            for (Member member : inline) {
                Member own = entryOf(member);
                own.copies = member.copies;
                own.partners = member.partners;
                store.onChanged(own);
            }
            inline = NONE;
        }
    }

    /** Reads the table only for a row that no scan has found, in a bag whose rows may have left the memory. */
    private Member entryOf(Member row) {
        byte[] rowKey = Member.concat(key, row.id);
        Function<byte @Nullable [], Member> reader =
                stored -> stored == null ? row.withoutCopies() : Member.read(row.id, new BinaryInput(stored, 0));
        return row.copies == 0 && (inChangelog || store.hasLoggedEarly()) && inline.length == 0
                ? store.entry(rowKey, reader)
                : store.entry(rowKey, any -> inline.length == 0 ? row.toBytes() : null, reader);
    }

    /** Passes the rows to a visitor, in their order, until it returns false. Returns whether it has seen all. */
    public boolean scan(Predicate<Member> visitor) {
        return scan(Bytes.EMPTY, true, visitor);
    }

    /** Passes the rows from a sort key on, or backwards those before it. */
    public boolean scan(byte[] order, boolean forward, Predicate<Member> visitor) {
        if (isInline()) {
            Member[] members = inline;
            for (int step = 0; step < members.length; step++) {
                Member member = members[forward ? step : members.length - 1 - step];
                if ((Arrays.compareUnsigned(member.id, order) >= 0) == forward && !visitor.test(member)) {
                    return false;
                }
            }
            return true;
        }
        byte[] first = Arrays.copyOf(key, key.length + 1);
        byte[] bound = order.length == 0 ? first : Member.concat(key, order);
        KeyRange range = forward ? new KeyRange(bound, KeyRange.withPrefix(key).to()) : new KeyRange(first, bound);
        try (Cursor rows = store.scan(range, forward)) {
            for (ByteRow row = rows.next(); row != null; row = rows.next()) {
                byte[] id = Arrays.copyOfRange(row.key(), key.length, row.key().length);
                if (!visitor.test(Member.read(id, new BinaryInput(requireNonNull(row.value()), 0)))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the first row from a sort key on, or null. */
    public @Nullable Member first(byte[] order) {
        List<Member> found = new ArrayList<>(1);
        scan(order, true, member -> !found.add(member));
        return found.isEmpty() ? null : found.get(0);
    }

    @Override
    public int objectBytes() {
        return MEMBER_BYTES * inline.length;
    }

    @Override
    public boolean recurs() {
        return true;
    }

    @Override
    public byte @Nullable [] toBytes() {
        if (size == 0) {
            return null;
        }
        var out = new BinaryOutput();
        out.writeLong(size);
        out.writeLong(inline.length);
        for (Member member : inline) {
            out.writeBytes(member.id);
            member.write(out);
        }
        return out.toBytes();
    }
}
