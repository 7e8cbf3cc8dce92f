package dev.millrace.connector.jdbc.source.log.postgres;

import dev.millrace.rows.connect.Mirror;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;

/**
 * Decides which slot belongs to a mirror. The name follows from connector, database and installation, so a mirror that starts again
 * from nothing finds its slot, and its namesake in another installation does not.
 *
 * @param installation a group of workers, or the machine and data folder of a run; empty on Kafka Connect
 */
public record SlotOwner(String connector, String installation, boolean isRun) {

    private static final int CONNECTOR_CHARS_MAX = 38;

    public static SlotOwner of(String connector, Map<String, String> settings) {
        String folder = settings.getOrDefault(Mirror.RUN_FOLDER, "");
        return folder.isEmpty()
                ? new SlotOwner(connector, settings.getOrDefault(Mirror.CLUSTER, ""), false)
                : new SlotOwner(connector, hostName() + folder, true);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    /** Returns the beginning of the name, which is the same in all installations. */
    String prefix() {
        String plain = connector.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
        return "millrace_" + plain.substring(0, Math.min(plain.length(), CONNECTOR_CHARS_MAX)) + "_";
    }

    /** The slots of all databases share their names. */
    String firstName(Queries sql) throws SQLException {
        return prefix()
                + Integer.toHexString(
                        (connector + "/" + sql.value("SELECT current_database()") + installation).hashCode());
    }

    /**
     * Returns the stored name while that slot is still this mirror's; else the first. A copied data folder, or one of an earlier
     * release, may name the slot of another mirror. A run leaves it to the one that has read further.
     */
    String slotName(Queries sql, Map<String, ?> position) throws SQLException {
        String stored = PostgresLog.storedSlot(position);
        String first = firstName(sql);
        if (stored == null) {
            return first;
        }
        boolean yields = isRun && !stored.startsWith(first);
        long lsnMax = yields && position.get(PostgresLog.LSN) instanceof Number lsn ? lsn.longValue() : Long.MAX_VALUE;
        boolean isTaken = sql.holds("""
                EXISTS (SELECT 1 FROM pg_replication_slots
                    WHERE slot_name = ? AND (database <> current_database() OR confirmed_flush_lsn - '0/0' > ?))""", stored, lsnMax);
        return isTaken ? first : stored;
    }

    /** Returns a slot's publication. One that another user has made under the name without an installation serves too, and is only read. */
    Publication publication(Queries sql, String slot) throws SQLException {
        String common = new SlotOwner(connector, "", false).firstName(sql);
        boolean isPrepared = sql.holds("""
                EXISTS (SELECT 1 FROM pg_publication WHERE pubname = ? AND NOT pg_has_role(pubowner, 'USAGE'))
                    AND NOT EXISTS (SELECT 1 FROM pg_publication WHERE pubname = ?)""", common, slot);
        return new Publication(sql, isPrepared ? common : slot);
    }
}
