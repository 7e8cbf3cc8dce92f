package dev.millrace.connector.jdbc.mysql.log;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cursor over the rows of one event. It divides them into cells, and decodes none. */
final class Rows {

    private static final int PARTIAL_JSON = 39;
    private static final int FIRST_COMPRESSED = 166;
    private static final Set<Integer> INSERTS = Set.of(23, 30, 166);
    private static final Set<Integer> UPDATES = Set.of(24, 31, 167, PARTIAL_JSON);
    private static final Set<Integer> DELETES = Set.of(25, 32, 168);

    private static final int ENDS_STATEMENT = 1;
    private static final int IGNORES_FOREIGN_KEYS = 2;

    /** From MySQL 9.6 on. */
    private static final int LOGS_CASCADES = 16;

    final long tableId;

    /** The columns of each old row; none for inserts. */
    final BitSet before;

    /** The columns of each new row; none for deletes. */
    final BitSet after;

    private final int type;
    private final int flags;
    private final Bytes rows;

    Rows(Event event) throws IOException {
        Bytes in = event.body();
        type = event.type();
        tableId = in.littleEndian(6);
        flags = in.integer(2);
        if (isOfMySql()) {
            in.skip(in.integer(2) - 2);
        }
        int columns = in.packed();
        before = in.bits(isInsert() ? 0 : columns);
        after = in.bits(isDelete() ? 0 : columns);
        rows = type >= FIRST_COMPRESSED ? in.inflated() : in;
    }

    static boolean areIn(Event event) {
        return INSERTS.contains(event.type()) || UPDATES.contains(event.type()) || DELETES.contains(event.type());
    }

    private boolean isOfMySql() {
        return type >= 30 && type <= PARTIAL_JSON;
    }

    boolean isInsert() {
        return INSERTS.contains(type);
    }

    boolean isDelete() {
        return DELETES.contains(type);
    }

    boolean hasPartialValues() {
        return type == PARTIAL_JSON;
    }

    boolean endsStatement() {
        return (flags & ENDS_STATEMENT) != 0;
    }

    boolean hidesCascades() {
        return !isInsert() && (flags & (IGNORES_FOREIGN_KEYS | (isOfMySql() ? LOGS_CASCADES : 0))) == 0;
    }

    int remainingBytes() {
        return rows.remaining();
    }

    /** Reads an old or a new row. A cell is null for NULL, and for a column that is left out. */
    @Nullable
    Bytes[] next(BitSet columns, List<TableMap.Format> formats) {
        return cells(rows, columns, formats);
    }

    /** Returns the columns that an update may have changed in any row; null for a delete. */
    @Nullable
    BitSet changedColumns(List<TableMap.Format> formats) {
        if (isDelete()) {
            return null;
        }
        if (formats.isEmpty() || hasPartialValues() || !before.equals(after)) {
            return after;
        }
        BitSet changed = new BitSet();
        for (Bytes in = rows.ahead(0); in.remaining() > 0; ) {
            @Nullable Bytes[] old = cells(in, before, formats);
            @Nullable Bytes[] row = cells(in, after, formats);
            IntStream.range(0, old.length).filter(i -> differ(old[i], row[i])).forEach(changed::set);
        }
        return changed;
    }

    static boolean differ(@Nullable Bytes one, @Nullable Bytes other) {
        return one == null ? other != null : !one.isSameAs(other);
    }

    private static @Nullable Bytes[] cells(Bytes in, BitSet columns, List<TableMap.Format> formats) {
        @Nullable Bytes[] cells = new Bytes[formats.size()];
        BitSet nulls = in.bits(columns.cardinality());
        for (int i = columns.nextSetBit(0), logged = 0; i >= 0; i = columns.nextSetBit(i + 1)) {
            cells[i] = nulls.get(logged++) ? null : formats.get(i).cell(in);
        }
        return cells;
    }
}
