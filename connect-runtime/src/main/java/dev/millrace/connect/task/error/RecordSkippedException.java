package dev.millrace.connect.task.error;

/** Ends the processing of a failed record that the error policy tolerates. Has no stack trace. */
public final class RecordSkippedException extends Exception {

    private final transient FailedRecord failed;

    RecordSkippedException(FailedRecord failed) {
        super(null, null, false, false);
        this.failed = failed;
    }

    public FailedRecord failed() {
        return failed;
    }
}
