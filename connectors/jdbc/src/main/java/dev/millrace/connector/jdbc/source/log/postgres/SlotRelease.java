package dev.millrace.connector.jdbc.source.log.postgres;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;

/** Removes the slot and the publication of a mirror that does not read them any more. */
public final class SlotRelease {

    private SlotRelease() {}

    /** @throws ConnectException with the statements that do it by hand */
    public static void run(ConnectionConfig config, String connector, Map<String, ?> position) {
        String name = PostgresLog.storedSlot(position);
        // The task may hold the last connection of a pool.
        try (Connection connection = Database.open(config, Map.of("socketTimeout", "15"))) {
            var sql = new Queries(connection);
            name = name == null ? Slot.firstName(sql, connector) : name;
            if (sql.holds(
                    "? IN (SELECT slot_name FROM pg_replication_slots UNION SELECT pubname FROM pg_publication)",
                    name)) {
                var slot = new Slot(sql.withLocalSettings(), name);
                if (slot.vacate(position.get(PostgresLog.OWNER) instanceof Number owner ? owner.intValue() : -1)) {
                    slot.drop();
                    new Publication(slot.sql(), name).drop();
                }
            }
        } catch (SQLException e) {
            throw new ConnectException("The mirror's replication slot may still keep the database's log ("
                    + config.explain(e) + "); "
                    + (name == null ? "look for it in pg_replication_slots" : "run: " + Slot.removal(name)));
        }
    }
}
