package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.mysql.MySqlLog;
import dev.millrace.connector.jdbc.source.log.postgres.PostgresLog;
import dev.millrace.connector.jdbc.source.log.postgres.SlotRelease;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.sql.MySqlDialect;
import dev.millrace.connector.jdbc.sql.PostgresDialect;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Knows the databases that have a log. */
public final class ChangeLogs {

    private ChangeLogs() {}

    /** Returns null for a database without one. */
    static @Nullable ChangeLog of(SourceConfig config, Session session) {
        if (config.connection.dialect() instanceof PostgresDialect) {
            return new PostgresLog(config.connection, session.database(), config.name());
        }
        return config.connection.dialect() instanceof MySqlDialect
                ? new MySqlLog(config.connection, session, config.name())
                : null;
    }

    /**
     * Removes what a database keeps for a mirror.
     *
     * @param position the offset of {@link Mirror#LOG}
     * @throws ConnectException with the statements that do it by hand
     */
    public static void release(SourceConfig config, Map<String, ?> position) {
        if (config.connection.dialect() instanceof PostgresDialect) {
            SlotRelease.run(config.connection, config.name(), position);
        }
    }
}
