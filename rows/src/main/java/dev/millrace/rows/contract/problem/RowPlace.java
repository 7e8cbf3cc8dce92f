package dev.millrace.rows.contract.problem;

/** A source offset that can tell a user where its row is. */
public interface RowPlace {
    /** Returns a text such as {@code orders.csv:12}. */
    String place();
}
