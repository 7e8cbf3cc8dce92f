package dev.millrace.connector.jdbc.sink;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Reports the records that can't be written to the worker, or fails the task where the worker takes none. */
final class BadRecords {

    private final @Nullable ErrantRecordReporter reporter;

    /** Those of unfinished batches. Workers deliver the same objects again. */
    private final Set<SinkRecord> reported = Collections.newSetFromMap(new IdentityHashMap<>());

    BadRecords(@Nullable ErrantRecordReporter reporter) {
        this.reporter = reporter;
    }

    boolean failTheTask() {
        return reporter == null;
    }

    /** Reports a record and waits for the result, so that the offset does not pass it before. */
    void setAside(SinkRecord record, String reason, Exception cause) {
        if (reported.contains(record)) {
            return;
        }
        String message = "topic " + record.originalTopic() + " partition " + record.originalKafkaPartition()
                + " offset " + record.originalKafkaOffset() + ": " + reason;
        if (reporter == null) {
            throw new ConnectException(
                    message + "; correct the record or the table, or set errors.tolerance=all and"
                            + " errors.deadletterqueue.topic.name to set such records aside",
                    cause);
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

    void endBatch() {
        reported.clear();
    }
}
