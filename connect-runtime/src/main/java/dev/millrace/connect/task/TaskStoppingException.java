package dev.millrace.connect.task;

import org.apache.kafka.connect.errors.ConnectException;

/** The task stops while an operation is being retried. The record is neither processed nor skipped. */
public final class TaskStoppingException extends ConnectException {

    public TaskStoppingException(Throwable lastFailure) {
        super("The task stops before an operation could be retried", lastFailure);
    }
}
