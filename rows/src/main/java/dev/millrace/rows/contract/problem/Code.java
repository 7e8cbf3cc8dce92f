package dev.millrace.rows.contract.problem;

/** The kind of a problem. Codes name no connector, and each has a section in the manual. */
public enum Code {
    INVALID_SETTING,
    UNREACHABLE,
    MISSING_TABLE,
    /** A table's columns or key don't fit its reader. */
    TABLE_MISMATCH,
    BAD_ROW;

    /** Returns whether such a problem may pass without a user's help. */
    public boolean isTransient() {
        return this == UNREACHABLE;
    }
}
