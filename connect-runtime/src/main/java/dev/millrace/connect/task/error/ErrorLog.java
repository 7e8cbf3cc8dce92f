package dev.millrace.connect.task.error;

import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs failed records: their origin and, only if configured, their contents. */
public final class ErrorLog implements ErrorReporter {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorLog.class);

    private final boolean withMessages;

    public ErrorLog(boolean withMessages) {
        this.withMessages = withMessages;
    }

    @Override
    public CompletableFuture<Void> report(FailedRecord failed) {
        LOG.error(
                "Record given up: task={} stage={} class={} {}",
                failed.task(),
                failed.stage(),
                failed.executing().getName(),
                origin(failed),
                failed.error());
        return CompletableFuture.completedFuture(null);
    }

    private String origin(FailedRecord failed) {
        var consumed = failed.consumed();
        if (consumed != null) {
            String origin = "topic=" + consumed.topic() + " partition=" + consumed.partition() + " offset="
                    + consumed.offset() + " timestamp=" + consumed.timestamp();
            return withMessages
                    ? origin + " keyBytes=" + consumed.serializedKeySize() + " valueBytes="
                            + consumed.serializedValueSize()
                    : origin;
        }
        var source = failed.source();
        return source == null
                ? ""
                : "sourcePartition=" + source.sourcePartition() + " sourceOffset=" + source.sourceOffset()
                        + (withMessages ? " record=" + source : "");
    }
}
