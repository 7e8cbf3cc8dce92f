package dev.millrace.connector.elasticsearch.sink;

import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig.Malformed;
import dev.millrace.connector.support.RefusedRecord;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Handles records that can't be written: reports them to the worker, skips them, or fails the task. Thread-safe.
 *
 * @param reporter null when the worker takes no failed records
 */
public record Refusals(@Nullable ErrantRecordReporter reporter, Malformed malformed) {

    private static final Text REMEDY = Text.format("correct that, or set {tolerance} to set such records aside");

    /**
     * Returns when the record is reported or skipped, so that its offset may be committed.
     *
     * @throws ConnectException in one line, when the task has to fail
     */
    public void refuse(SinkRecord record, Object reason) {
        var refused = new RefusedRecord(record, reason);
        if (reporter != null || malformed == Malformed.FAIL) {
            refused.setAside(reporter, REMEDY, null);
        } else if (malformed == Malformed.WARN) {
            Problem.of(Code.BAD_ROW, "Record skipped: ", refused.problem()).raise();
        }
    }
}
