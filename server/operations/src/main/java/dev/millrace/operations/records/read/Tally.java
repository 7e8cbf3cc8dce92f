package dev.millrace.operations.records.read;

import org.jspecify.annotations.Nullable;

/** Counts the records that a filter has seen, and those on which it has failed. One thread. */
public final class Tally {

    private long examined;
    private long failed;
    private @Nullable String firstFailure;

    void addExamined() {
        examined++;
    }

    void addFailed(int partition, long offset, @Nullable String reason) {
        examined++;
        if (failed++ == 0) {
            firstFailure = "partition " + partition + ", offset " + offset + ": " + reason;
        }
    }

    public void add(Tally other) {
        examined += other.examined;
        failed += other.failed;
        firstFailure = firstFailure == null ? other.firstFailure : firstFailure;
    }

    public long examined() {
        return examined;
    }

    public long failed() {
        return failed;
    }

    /** Returns the place and the cause of one failure; null without failures. */
    public @Nullable String firstFailure() {
        return firstFailure;
    }
}
