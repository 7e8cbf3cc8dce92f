package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.connector.support.RefusedRecord;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.OffsetSet;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;

/**
 * Reports the records that the sink can't write. The worker turns these bad records into dead letters. If the worker tolerates no errors, a bad record fails
 * the task instead, or makes the task wait for a correction; see {@link #refuse}.
 */
public final class BadRecords {

    private static final Text OR_TOLERATE = Text.format(", or set {tolerance} to set such records aside");
    private static final Term CORRECT = Term.of(Term.Kind.CORRECT_ROW, "correct the record or the table", "");

    private final SinkTaskContext context;
    private final JdbcSinkConfig config;
    private final @Nullable ErrantRecordReporter reporter;

    /** The records of an unfinished batch that are dead letters already. They are compared by identity, since a retried batch has the same objects. */
    private final Set<SinkRecord> reported = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The refused records that an unfinished step leaves out. They are identified by offset, since a restarted step, unlike a batch, gets new objects. */
    private OffsetSet leftOut = new OffsetSet();

    public BadRecords(SinkTaskContext context, JdbcSinkConfig config) {
        this.context = context;
        this.config = config;
        this.reporter = context.errantRecordReporter();
    }

    boolean failTheTask() {
        return reporter == null;
    }

    /**
     * Handles a bad record. If the worker tolerates errors, the record becomes a dead letter. Otherwise the task fails, unless a later record from a mirror can
     * still replace the bad one. In that case the task retries, so that the user can correct the row in its source.
     *
     * @throws RetriableException while a mirror's row waits for its correction
     */
    void refuse(SinkRecord record, Object reason, Exception cause) {
        boolean isReplaceable = Mirror.isKeyless(record)
                || (config.rowRules().primaryKey().usesRecordKey()
                        && config.rowRules().isIdempotent(record));
        TableSinkContext worker = TableSinkContext.of(context);
        if (reporter == null
                && isReplaceable
                && (worker.step() != null || (!KeylessRows.isDelete(record) && worker.awaitCorrection(record)))) {
            throw awaitCorrection(new RefusedRecord(record, reason).problem(), cause);
        }
        setAside(record, reason, cause);
        if (worker.step() != null) {
            leaveOut(record);
            endBatch();
        }
    }

    RetriableException awaitCorrection(Object refusal, Exception cause) {
        return await(Code.BAD_ROW.of("{}; correct the row in its source, or the table{}", refusal, OR_TOLERATE), cause);
    }

    /** Returns the exception that makes the task show a problem and retry after a pause. */
    RetriableException await(Problem problem, @Nullable Exception cause) {
        context.timeout(config.retryBackoffMs());
        return new RetriableException(problem.toString(), problem.toException(cause));
    }

    /** Keeps a refused record out of the step's further attempts. */
    void leaveOut(SinkRecord record) {
        leftOut.add(record);
    }

    boolean isLeftOut(SinkRecord record) {
        return leftOut.contains(record) || isReported(record);
    }

    /** Returns whether a record of the present batch is a dead letter already. */
    boolean isReported(SinkRecord record) {
        return reported.contains(record);
    }

    void endStep() {
        leftOut = new OffsetSet();
    }

    /** Makes a record a dead letter, and waits until the dead letter is written. Otherwise the stored offset could pass a record whose dead letter is lost. */
    void setAside(SinkRecord record, Object reason, Exception cause) {
        if (!isLeftOut(record)) {
            new RefusedRecord(record, reason).setAside(reporter, Text.of(CORRECT, OR_TOLERATE), cause);
            reported.add(record);
        }
    }

    void endBatch() {
        reported.clear();
    }
}
