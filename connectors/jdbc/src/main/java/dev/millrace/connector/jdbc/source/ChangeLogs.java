package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.mysql.MySqlDialect;
import dev.millrace.connector.jdbc.mysql.log.MySqlLog;
import dev.millrace.connector.jdbc.postgres.PostgresDialect;
import dev.millrace.connector.jdbc.postgres.log.PostgresLog;
import dev.millrace.connector.jdbc.postgres.log.SlotOwner;
import dev.millrace.connector.jdbc.postgres.log.SlotRelease;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.rows.connect.Mirror;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Knows the databases that have a log. */
public final class ChangeLogs {

    private ChangeLogs() {}

    /** Returns null for a database without one. */
    static @Nullable ChangeLog of(SourceConfig config, Session session) {
        if (config.connection.dialect() instanceof PostgresDialect) {
            return new PostgresLog(config.connection, session.database(), owner(config));
        }
        return config.connection.dialect() instanceof MySqlDialect
                ? new MySqlLog(config.connection, session, config.name())
                : null;
    }

    /**
     * Removes what a database keeps for a mirror, and returns a line for each thing that is dropped or kept.
     *
     * @param position the offset of {@link Mirror#LOG}
     * @throws ConnectException with the statements that do it by hand
     */
    public static List<String> release(SourceConfig config, Map<String, ?> position) {
        return config.connection.dialect() instanceof PostgresDialect
                ? SlotRelease.run(config.connection, owner(config), position)
                : List.of();
    }

    private static SlotOwner owner(SourceConfig config) {
        return new SlotOwner(config.name(), Objects.requireNonNullElse(config.cluster, ""));
    }
}
