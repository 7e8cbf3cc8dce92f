package dev.millrace.connector.storage.sink;

import java.util.concurrent.ExecutionException;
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
    void refuse(SinkRecord record, String reason) {
        String message = "topic " + record.originalTopic() + " partition " + record.originalKafkaPartition()
                + " offset " + record.originalKafkaOffset() + ": " + reason;
        if (reporter == null) {
            throw new ConnectException(
                    message + "; errors.tolerance=all with errors.deadletterqueue.topic.name sets such records aside");
        }
        try {
            reporter.report(record, new ConnectException(message)).get();
        } catch (ExecutionException e) {
            throw new ConnectException(message + "; it could not be set aside: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("stopped while a record was being set aside", e);
        }
    }
}
