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
import java.util.Collection;
import java.util.HashSet;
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

    /** Identifies a record, which may be another object at each attempt. */
    private record Origin(String topic, int partition, long offset) {
        static Origin of(SinkRecord record) {
            return new Origin(record.originalTopic(), record.originalKafkaPartition(), record.originalKafkaOffset());
        }
    }

    /** The records outside a step that are dead letters already, or are dropped, and that are not committed yet. Further attempts skip them. */
    private final Set<Origin> skipped = new HashSet<>();

    /** The refused records that an unfinished step leaves out. */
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
        skip(record);
    }

    /** Keeps a refused record out of the further attempts at its step or batch, without making it a dead letter. */
    void skip(SinkRecord record) {
        if (TableSinkContext.of(context).step() == null) {
            skipped.add(Origin.of(record));
        } else {
            skipped.remove(Origin.of(record));
            leaveOut(record);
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
        return leftOut.contains(record) || isSkipped(record);
    }

    /** Returns whether an earlier attempt outside a step has made a record a dead letter, or has dropped it. */
    boolean isSkipped(SinkRecord record) {
        return !skipped.isEmpty() && skipped.contains(Origin.of(record));
    }

    void endStep() {
        leftOut = new OffsetSet();
    }

    /** Makes a record a dead letter, and waits until the dead letter is written. Otherwise the stored offset could pass a record whose dead letter is lost. */
    void setAside(SinkRecord record, Object reason, Exception cause) {
        if (!isLeftOut(record)) {
            new RefusedRecord(record, reason).setAside(reporter, Text.of(CORRECT, OR_TOLERATE), cause);
            skipped.add(Origin.of(record));
        }
    }

    /** Forgets records that will not be tried again. */
    void onCommitted(Collection<SinkRecord> records) {
        if (!skipped.isEmpty()) {
            records.forEach(record -> skipped.remove(Origin.of(record)));
        }
    }

    /** Call it when partitions are assigned. Their topics may have been created again, so that the same offsets have other records. */
    public void onOpened() {
        skipped.clear();
    }
}
