package dev.millrace.connector.jdbc.mysql.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Set;

/**
 * An event of the binary log.
 *
 * @param size with its header
 * @param end the lower 32 bits of the offset behind it; 0 if it has no place in a file
 */
record Event(long timeMs, int type, long serverId, int size, long end, int flags, Bytes body) {

    static final int HEADER_BYTES = 19;

    static final int QUERY = 2;
    static final int STOP = 3;
    static final int ROTATE = 4;
    static final int FORMAT = 15;
    static final int XID = 16;
    static final int TABLE_MAP = 19;
    static final int HEARTBEAT = 27;
    static final int GTID = 33;
    static final int ANONYMOUS_GTID = 34;
    static final int XA_PREPARE = 38;
    static final int COMPRESSED_TRANSACTION = 40;
    static final int TAGGED_GTID = 42;
    static final int MARIADB_GTID = 162;
    static final int COMPRESSED_QUERY = 165;

    /** The context of statements, comments, and the server's own bookkeeping. */
    private static final Set<Integer> WITHOUT_CHANGES =
            Set.of(STOP, 5, 9, 11, 13, 14, FORMAT, 17, HEARTBEAT, 28, 29, 35, 36, 37, 160, 161, 163, 164);

    static Event of(Bytes in) {
        return new Event(
                in.littleEndian(4) * 1000,
                in.integer(1),
                in.littleEndian(4),
                in.integer(4),
                in.littleEndian(4),
                in.integer(2),
                in);
    }

    boolean changesNothing() {
        return WITHOUT_CHANGES.contains(type) || (flags & 0x80) != 0;
    }

    /** Returns the place that a rotation leads to. */
    Place nextPlace() {
        return new Place(body.ahead(8).text(UTF_8), body.ahead(0).littleEndian(8));
    }

    boolean usesTemporaryTable() {
        return (flags & 4) != 0;
    }
}
