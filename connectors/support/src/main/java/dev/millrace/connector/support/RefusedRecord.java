package dev.millrace.connector.support;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** A record that a sink can't write. The reason is a part for {@link Text#of}. */
public record RefusedRecord(SinkRecord record, Object reason) {
    public Problem problem() {
        Term row = Term.row(record.originalTopic(), record.originalKafkaPartition(), record.originalKafkaOffset());
        return Problem.of(Code.BAD_ROW, row, ": ", reason);
    }

    /**
     * Returns when the worker has the record, so that its offset may be committed.
     *
     * @param reporter null when the worker takes no failed records
     * @throws ConnectException with the remedy, if there is no reporter
     */
    public void setAside(@Nullable ErrantRecordReporter reporter, Text remedy, @Nullable Exception cause) {
        if (reporter == null) {
            throw Code.BAD_ROW.of("{}; {}", problem(), remedy).toException(cause);
        }
        try {
            reporter.report(record, problem().toException(cause)).get();
        } catch (ExecutionException e) {
            throw Problem.of(Code.BAD_ROW, problem(), "; it could not be set aside: " + e.getCause())
                    .toException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("stopped while a record was being set aside", e);
        }
    }
}
