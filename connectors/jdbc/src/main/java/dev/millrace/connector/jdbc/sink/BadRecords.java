package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.TableSinkContext;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;

/** Reports the records that can't be written to the worker, or fails the task where the worker takes none. */
final class BadRecords {

    private static final String OR_TOLERATE =
            ", or set errors.tolerance=all and errors.deadletterqueue.topic.name to set such records aside";

    private final SinkTaskContext context;
    private final JdbcSinkConfig config;
    private final @Nullable ErrantRecordReporter reporter;

    /** Those of unfinished batches. Workers deliver the same objects again. */
    private final Set<SinkRecord> reported = Collections.newSetFromMap(new IdentityHashMap<>());

    BadRecords(SinkTaskContext context, JdbcSinkConfig config) {
        this.context = context;
        this.config = config;
        this.reporter = context.errantRecordReporter();
    }

    boolean failTheTask() {
        return reporter == null;
    }

    /**
     * Sets a record aside, unless it would fail the task and its source can still replace it.
     *
     * @throws RetriableException while a mirror's row waits for its correction
     */
    void refuse(SinkRecord record, String reason, Exception cause) {
        boolean isReplaceable = Mirror.isKeyless(record)
                || (config.rowRules().primaryKey().usesRecordKey()
                        && config.rowRules().isIdempotent(record));
        if (reporter == null
                && isReplaceable
                && !KeylessRows.isDelete(record)
                && TableSinkContext.of(context).awaitCorrection(record)) {
            context.timeout(config.retryBackoffMs());
            throw new RetriableException(
                    place(record) + reason + "; correct the row in its source, or the table" + OR_TOLERATE, cause);
        }
        setAside(record, reason, cause);
    }

    /** Reports a record and waits for the result, so that the offset does not pass it before. */
    void setAside(SinkRecord record, String reason, Exception cause) {
        if (reported.contains(record)) {
            return;
        }
        String message = place(record) + reason;
        if (reporter == null) {
            throw new ConnectException(message + "; correct the record or the table" + OR_TOLERATE, cause);
        }
        try {
            reporter.report(record, new ConnectException(message, cause)).get();
            reported.add(record);
        } catch (ExecutionException e) {
            throw new ConnectException(message + "; it could not be set aside: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("stopped while a record was being set aside", e);
        }
    }

    private static String place(SinkRecord record) {
        return "topic " + record.originalTopic() + " partition " + record.originalKafkaPartition() + " offset "
                + record.originalKafkaOffset() + ": ";
    }

    void endBatch() {
        reported.clear();
    }
}
