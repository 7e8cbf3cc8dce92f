package dev.millrace.connector.jdbc.sink.write;

/** Ends an attempt at a step, which is then rolled back. */
final class GivenUpException extends RuntimeException {

    /** Whether the step can only be written as several smaller ones. Otherwise it starts over. */
    final boolean splits;

    GivenUpException(String reason, boolean splits) {
        super(reason, null, false, false);
        this.splits = splits;
    }
}
