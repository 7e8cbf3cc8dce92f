package dev.millrace.connect.task.error;

import java.util.concurrent.CompletableFuture;

/** Receives failed records. */
public interface ErrorReporter {

    /** Reports a record. The result completes when the report is written, and fails when that is not possible. */
    CompletableFuture<Void> report(FailedRecord failed);
}
