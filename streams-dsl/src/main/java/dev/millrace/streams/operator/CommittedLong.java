package dev.millrace.streams.operator;

/** A number that is committed with the offsets of its task, and so has the same value after a restart. */
public final class CommittedLong {

    private long value;

    public CommittedLong(long value) {
        this.value = value;
    }

    public long get() {
        return value;
    }

    public void set(long next) {
        value = next;
    }
}
