package dev.millrace.streams.plan;

/**
 * The number that a task commits with its offsets once it has sent the existing rows of a table to a store.
 *
 * @param version the value of the number, which is positive; with another version the rows are sent again
 */
public record BackfillMark(StoreSpec store, int version) {

    /** Distinguishes this number from the others of the store. */
    public static final char TAG = 'n';
}
