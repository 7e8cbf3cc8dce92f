package dev.millrace.rows.connect.history;

/** The period of one row in a history table, in microseconds. A {@link Timeline} changes it, and the target stores the result. */
public final class Version<P> {
    /** The end of a current version. */
    public static final long OPEN = Long.MAX_VALUE;
    /** The end of a current version that a new topic has yet to send again: 9999-01-01. It is replaced before the commit. */
    public static final long UNCONFIRMED = 253_370_764_800_000_000L;

    /** The hash of a row without a key. Its key's hash covers all values, and equal rows are current side by side. */
    public static final long KEYLESS = 0;
    /** The hash of a change that only ends a version. */
    public static final long DELETE = 1;

    final long hash;
    long from;
    long to;
    boolean isRemoved;

    private final P place;

    /** @param place by which the target finds the row */
    public Version(P place, long from, long to, long hash) {
        this.place = place;
        this.from = from;
        this.to = to;
        this.hash = hash;
    }

    public P place() {
        return place;
    }

    public long from() {
        return from;
    }

    public long to() {
        return to;
    }

    /** Returns whether the row is no version: it is a delete, repeats its predecessor, or came and went within a transaction. */
    public boolean isRemoved() {
        return isRemoved;
    }
}
