package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.query.AlteredException;
import dev.millrace.connector.jdbc.source.scan.Scan;
import dev.millrace.connector.jdbc.source.table.Source;
import dev.millrace.connector.jdbc.source.table.TableDiscovery;
import dev.millrace.connector.jdbc.source.table.UnreadableException;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each scan of a task its turn, and decides about retries. Reading thread only. */
final class ScanScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(ScanScheduler.class);
    private static final long FIRST_PAUSE_MS = 100;

    private final SourceConfig config;
    private final Database database;
    private final TableDiscovery discovery;
    private final Comparison comparison;
    private final InstantSource clock;
    private final Deque<Source> turns = new ArrayDeque<>();

    /** Sources whose last query was refused. They get one more try: a table can be missing for a moment while it is altered. */
    private final Set<Term> refused = new HashSet<>();

    private long searchAtMs;
    private boolean turnHasFailed;
    private int failures;

    ScanScheduler(
            SourceConfig config,
            Database database,
            TableDiscovery discovery,
            Comparison comparison,
            InstantSource clock) {
        this.config = config;
        this.database = database;
        this.comparison = comparison;
        this.discovery = discovery;
        this.clock = clock;
    }

    /** Runs one step of each scan that is due, and returns the pause until the next call. After a failure, the other tables come first. */
    long step() {
        try {
            if (turns.isEmpty()) {
                turnHasFailed = false;
                searchIfDue();
                comparison.advance(discovery.sources(), clock.millis());
                turns.addAll(discovery.sources());
            }
            while (!turns.isEmpty()) {
                read(turns.remove());
            }
        } catch (JdbiException e) {
            turnHasFailed = true;
            return pauseAfter(e);
        }
        if (!turnHasFailed) {
            failures = 0;
            database.contact().onSuccess(this);
        }
        return discovery.sources().stream().mapToLong(Source::dueAtMs).reduce(searchAtMs, Math::min) - clock.millis();
    }

    boolean isCaughtUp() {
        return failures == 0 && discovery.sources().stream().allMatch(Source::isCaughtUp);
    }

    private void searchIfDue() {
        if (clock.millis() >= searchAtMs && !comparison.isReading()) {
            discovery.refresh();
            searchAtMs = Scan.nextRoundAtMs(clock.millis(), config.getLong(SourceSettings.TABLE_POLL_INTERVAL_MS));
        }
    }

    private void read(Source source) {
        try {
            source.step(clock.millis());
            if (!comparison.isReading()) {
                source.maybeEndFirstRound();
            }
            refused.remove(source.name());
        } catch (JdbiException e) {
            if (database.isTransient(e)) {
                throw e;
            }
            discovery.refresh();
            if (discovery.sources().contains(source) && !refused.add(source.name())) {
                throw new UnreadableException(source.name(), database, e);
            }
        } catch (AlteredException e) {
            reopen(source);
        } catch (ConnectException e) {
            throw UnreadableException.about(source.name(), database, e);
        }
    }

    private void reopen(Source source) {
        try {
            discovery.reopen(source);
        } catch (UnreadableException e) {
            if (!refused.add(source.name())) {
                throw e;
            }
        }
    }

    private long pauseAfter(JdbiException failure) {
        if (!database.isTransient(failure)) {
            throw database.failed("the database can't be read: ", failure);
        }
        int retries = config.getInt(SourceSettings.QUERY_RETRIES);
        if (retries >= 0 && failures >= retries && !database.waitsForFile(failure)) {
            throw database.failed(
                    Text.format("given up after {} retries ({query.retry.attempts}): ", retries), failure);
        }
        long pauseMs = Math.min(
                FIRST_PAUSE_MS << Math.min(failures++, Integer.SIZE), config.getLong(ConnectionConfig.BACKOFF_MS));
        database.contact().onRetry(this, database.problem("the database can't be read: ", failure));
        LOG.info("Reading again: failures={} pauseMs={} error={}", failures, pauseMs, database.explain(failure));
        return pauseMs;
    }
}
