package dev.millrace.connector.jdbc.h2;

import java.sql.Connection;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;

/** Configures an H2 database in this process where SQL can't. */
final class EmbeddedH2 {

    private EmbeddedH2() {}

    /**
     * Makes commits durable at once. H2 writes a commit to its file up to 500 ms later, and a killed process loses it until
     * then. {@code SET WRITE_DELAY 0}, which H2 also derives from the URL's setting, needs administrator's rights and stays
     * in the user's database. Has no effect on other databases.
     */
    static void writeCommitsAtOnce(Connection connection) {
        if (connection instanceof JdbcConnection h2 && h2.getSession() instanceof SessionLocal session) {
            session.getDatabase().setWriteDelay(0);
        }
    }
}
