package dev.millrace.streams.operator.relation.store;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.streams.record.stored.StoredRows;
import java.util.Arrays;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** The copies of one row in a {@link RowBag}. */
public final class Member extends StoreEntry {

    /** The row's sort key, then its stored form. */
    public final byte[] id;

    private final int orderBytes;
    private @Nullable Object @Nullable [] row;
    public long copies;

    /** The number of the row's partners, in a join that counts them. */
    public long partners;

    private Member(byte[] id, int orderBytes) {
        this.id = id;
        this.orderBytes = orderBytes;
    }

    /** Returns a member without copies. */
    public static Member of(byte[] order, @Nullable Object[] row) {
        return new Member(concat(order, StoredRows.toBytes(row)), order.length);
    }

    /** Returns a member that is in no bag, and can't be added to one. */
    public static Member detached(@Nullable Object[] row, long copies) {
        var member = new Member(Bytes.EMPTY, 0);
        member.row = row;
        member.copies = copies;
        return member;
    }

    static Member read(byte[] id, BinaryInput in) {
        try {
            var member = new Member(id, in.readInt());
            member.copies = in.readLong();
            member.partners = in.readLong();
            return member;
        } catch (ValueException e) {
            throw StoredRows.damaged(e);
        }
    }

    public static byte[] concat(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    public Member withoutCopies() {
        return new Member(id, orderBytes);
    }

    public @Nullable Object[] row() {
        if (row == null) {
            row = StoredRows.read(id, orderBytes);
        }
        return row;
    }

    public byte[] order() {
        return Arrays.copyOf(id, orderBytes);
    }

    void write(BinaryOutput out) {
        out.writeLong(orderBytes);
        out.writeLong(copies);
        out.writeLong(partners);
    }

    @Override
    public byte @Nullable [] toBytes() {
        if (copies == 0) {
            return null;
        }
        var out = new BinaryOutput(2 * Long.BYTES);
        write(out);
        return out.toBytes();
    }
}
