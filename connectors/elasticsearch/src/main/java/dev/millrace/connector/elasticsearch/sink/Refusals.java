package dev.millrace.connector.elasticsearch.sink;

import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig.Malformed;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles records that can't be written: reports them to the worker, skips them, or fails the task. Thread-safe. */
public final class Refusals {

    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);

    private final @Nullable ErrantRecordReporter reporter;
    private final Malformed malformed;

    /** @param reporter null when the worker takes no failed records */
    public Refusals(@Nullable ErrantRecordReporter reporter, Malformed malformed) {
        this.reporter = reporter;
        this.malformed = malformed;
    }

    /**
     * Returns when the record is reported or skipped, so that its offset may be committed.
     *
     * @throws ConnectException in one line, when the task has to fail
     */
    public void refuse(SinkRecord record, String reason) {
        String message = "topic " + record.originalTopic() + " partition " + record.originalKafkaPartition()
                + " offset " + record.originalKafkaOffset() + ": " + reason;
        if (reporter != null) {
            report(reporter, record, message);
        } else if (malformed == Malformed.FAIL) {
            throw new ConnectException(message + "; correct that, or set errors.tolerance=all"
                    + " and errors.deadletterqueue.topic.name to set such records aside");
        } else if (malformed == Malformed.WARN) {
            LOG.warn("Record skipped: {}", message);
        }
    }

    private static void report(ErrantRecordReporter reporter, SinkRecord record, String message) {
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
