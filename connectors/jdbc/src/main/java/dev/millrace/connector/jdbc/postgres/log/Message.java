package dev.millrace.connector.jdbc.postgres.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.Mirror;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** A message of {@code pgoutput}, in version 1 of its protocol. The server sends a transaction after its commit. */
sealed interface Message {

    long EPOCH_2000_MS = 946_684_800_000L;

    record Begin(long commitLsn, long commitMicros, int xid) implements Message {}

    record Commit(long endLsn, long timeMs) implements Message {}

    record Column(String name, int type, int modifier) {}

    /**
     * Precedes a table's first change, and the first one after a change of its columns.
     *
     * @param identity the columns whose old values the log has
     */
    record Layout(int table, TableName name, List<Column> columns, BitSet identity) implements Message {
        /** Returns the places of columns; -1 for a missing one. */
        int[] places(List<String> names) {
            return names.stream()
                    .mapToInt(columns.stream().map(Column::name).toList()::indexOf)
                    .toArray();
        }
    }

    /**
     * The values of a row as text.
     *
     * @param absent the long values that have not changed
     */
    @SuppressWarnings("ArrayRecordComponent") // The driver takes this array, and rows are never compared.
    record Values(byte[] @Nullable [] texts, BitSet absent) {}

    /**
     * @param before the key, or all values under REPLICA IDENTITY FULL; null if an update keeps a short key
     * @param after null for a delete
     */
    record Row(
            int table,
            boolean isInsert,
            @Nullable Values before,
            @Nullable Values after,
            int bytes,
            Role role) implements Message {

        /** {@link RowKeys} gives the roles other than the first. */
        enum Role {
            LOGGED,
            /** It has its old primary key, although the replica identity lacks that. */
            KEYED,
            /** It leaves a key that another row may have too. It shares its position with the next message. */
            LEAVING,
            /** It has only that key, and stands for the row that a lookup finds there. */
            REMAINING
        }

        Row with(@Nullable Values old, Role next) {
            return new Row(table, isInsert, old, after, bytes, next);
        }

        /** Returns some of the old or new values as one text; null if the log lacks one of them. */
        @Nullable
        String text(boolean isOld, int[] places) {
            Values values = isOld && before != null ? before : after;
            var text = new StringJoiner("\0");
            for (int place : places) {
                Values holder = values != null && place >= 0 && values.absent().get(place) ? before : values;
                if (holder == null || place < 0 || holder.texts()[place] == null) {
                    return null;
                }
                text.add(new String(holder.texts()[place], UTF_8));
            }
            return text.toString();
        }
    }

    record Truncate(List<Integer> tables) implements Message {}

    /** The server has sent all transactions that end before the position. */
    record Progress(long lsn) implements Message {}

    /** Tells of a type or an origin. */
    record Remark() implements Message {}

    static Message parse(ByteBuffer in) {
        int bytes = in.remaining();
        byte kind = in.get();
        return switch (kind) {
            case 'B' -> new Begin(in.getLong(), in.getLong() + EPOCH_2000_MS * 1_000, in.getInt());
            case 'C' -> new Commit(skip(in, 1 + Long.BYTES).getLong(), in.getLong() / 1_000 + EPOCH_2000_MS);
            case 'R' -> layout(in);
            case 'I', 'U', 'D' -> {
                int table = in.getInt();
                Values before = in.get(in.position()) == 'N' ? null : values(in);
                yield new Row(table, kind == 'I', before, kind == 'D' ? null : values(in), bytes, Row.Role.LOGGED);
            }
            case 'T' -> {
                int count = in.getInt();
                yield new Truncate(
                        Stream.generate(skip(in, 1)::getInt).limit(count).toList());
            }
            case 'Y', 'O' -> new Remark();
            default -> throw unknown(kind);
        };
    }

    private static Layout layout(ByteBuffer in) {
        int table = in.getInt();
        TableName name = TableName.in(name(in), name(in));
        List<Column> columns = new ArrayList<>();
        BitSet identity = new BitSet();
        for (int left = skip(in, 1).getShort(); left > 0; left--) {
            identity.set(columns.size(), (in.get() & 1) != 0);
            columns.add(new Column(name(in), in.getInt(), in.getInt()));
        }
        return new Layout(table, name, columns, identity);
    }

    private static Values values(ByteBuffer in) {
        byte[][] texts = new byte[skip(in, 1).getShort()][];
        BitSet absent = new BitSet(0);
        for (int i = 0; i < texts.length; i++) {
            byte kind = in.get();
            switch (kind) {
                case 't' -> {
                    texts[i] = new byte[in.getInt()];
                    in.get(texts[i]);
                }
                case 'u' -> absent.set(i);
                case 'n' -> {}
                default -> throw unknown(kind);
            }
        }
        return new Values(texts, absent);
    }

    private static String name(ByteBuffer in) {
        var name = new ByteArrayOutputStream();
        for (byte next = in.get(); next != 0; next = in.get()) {
            name.write(next);
        }
        return name.toString(UTF_8);
    }

    private static ByteBuffer skip(ByteBuffer in, int bytes) {
        return in.position(in.position() + bytes);
    }

    private static ConnectException unknown(byte kind) {
        return new ConnectException(
                "the database's log has the unknown code " + kind + "; set " + Mirror.USES_LOG + "=false");
    }
}
