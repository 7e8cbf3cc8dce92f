package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.dialect.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Notices a commit between the pages of a reading, where a {@link Snapshot} would hold up writers. Database's thread only. */
final class CommitWatch {
    private final Dialect dialect;
    private final String url;
    private @Nullable Object firstVersion;
    private volatile boolean isTorn;

    CommitWatch(Dialect dialect, String url) {
        this.dialect = dialect;
        this.url = url;
    }

    /** Returns whether the rows may be from several states. Any thread. */
    boolean isTorn() {
        return isTorn;
    }

    <T> T read(Connection connection, Session.Work<T> work) throws SQLException {
        if (firstVersion == null) {
            firstVersion = dialect.dataVersion(connection, url);
            return work.run(connection); // A single page is from one state.
        }
        T result = work.run(connection);
        if (!Objects.equals(firstVersion, dialect.dataVersion(connection, url))) {
            isTorn = true;
        }
        return result;
    }
}
