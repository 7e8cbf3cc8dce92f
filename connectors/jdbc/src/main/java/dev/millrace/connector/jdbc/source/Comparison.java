package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.source.table.Source;
import dev.millrace.rows.contract.problem.Code;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.connect.errors.RetriableException;

/**
 * Has a mirror without a log read all its tables in one snapshot, so that each comparison ends at a state that the database has had.
 * The checks of the tables come afterwards, since they need the present catalog. Reading thread only.
 */
final class Comparison {

    /**
     * A reading that loses its snapshot later than this after the first attempt goes on. It might never end otherwise, as on a replica that
     * cancels long transactions, or in a file with steady commits.
     */
    private static final long RESTART_MS_MAX = 20_000;

    private enum Phase {
        DUE,
        READING,
        /** Also for any source that is no mirror. */
        OVER
    }

    private final Session session;
    private final long retriedMs;
    private Phase phase;
    private long startMs;

    Comparison(Session session, SourceConfig config, Duration retried) {
        this.session = session;
        this.retriedMs = retried.toMillis();
        this.phase = config.isMirror ? Phase.DUE : Phase.OVER;
    }

    boolean isReading() {
        return phase == Phase.READING;
    }

    /** Call it before each turn of the sources. */
    void advance(List<Source> sources, long nowMs) {
        if (phase == Phase.DUE) {
            session.holdSnapshot();
            startMs = nowMs - retriedMs;
            phase = Phase.READING;
        }
        boolean isTorn = session.hasLostSnapshot();
        if (isTorn && nowMs - startMs < RESTART_MS_MAX) {
            throw new RetriableException(
                    "the source may have changed during the reading, so all tables are read again");
        }
        if (phase == Phase.READING && sources.stream().allMatch(Source::hasBeenRead)) {
            phase = Phase.OVER;
            session.releaseSnapshot();
            if (isTorn) {
                Code.INCOMPLETE_TARGET.warn(
                        "The reading has no single snapshot, as after a TRUNCATE, a broken connection, or a commit in an embedded database."
                                + " Readers of the targets may see a part of a transaction until the next comparison.");
            }
        }
    }
}
