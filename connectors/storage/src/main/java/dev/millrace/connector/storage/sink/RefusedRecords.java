package dev.millrace.connector.storage.sink;

import dev.millrace.connector.support.RefusedRecord;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Sets records aside that can't be written, or fails the task.
 *
 * @param reporter null when the worker takes no failed records
 */
record RefusedRecords(@Nullable ErrantRecordReporter reporter) {

    /**
     * Returns when the worker has the record, so that its offset may be committed.
     *
     * @throws ConnectException in one line, when the task has to fail
     */
    void refuse(SinkRecord record, Object reason) {
        var refused = new RefusedRecord(record, reason);
        if (reporter == null) {
            Term tolerance = Term.TOLERANCE.as("errors.tolerance=all with errors.deadletterqueue.topic.name");
            throw Code.BAD_ROW.error("{}; {} sets such records aside", refused.problem(), tolerance);
        }
        refused.reportTo(reporter, null);
    }
}
