package dev.millrace.connector.jdbc.dialect;

import dev.millrace.rows.contract.problem.Code;
import java.sql.SQLException;

/** The meaning of a database's error for the connectors. */
public enum FailureKind {
    /** The database has undone the transaction for the sake of another one, so it can run again at once. */
    CONFLICT,
    /** The connection broke, or the server is busy. */
    TRANSIENT,
    /** Another transaction has not released a lock in time. */
    LOCKED,
    /** Another process holds the database's file. The next attempt uses a new connection. */
    LOCKED_FILE,
    DUPLICATE_KEY,
    /** Another row is in the way: by an exclusion constraint, or since an upsert has met a row with another key. */
    COLLISION,
    /** A row lacks its parent, or still has children. */
    FOREIGN_KEY,
    /** Another constraint, such as a check, refuses a row. */
    CONSTRAINT,
    /** A NOT NULL column has no value. */
    NULL,
    /** A column can't hold a value. */
    VALUE,
    /** One row is refused for another reason, as by a trigger. */
    ROW,
    /** The user name or the password is wrong. */
    WRONG_LOGIN,
    /** The user lacks a right, or may not log in. */
    DENIED,
    MISSING_TABLE,
    /** An upsert finds no unique key on its columns. */
    NO_UNIQUE_KEY,
    /** The failure concerns the table or the database, and a retry does not help. */
    OTHER;

    /** Returns the meaning of an error's SQLSTATE in standard SQL. */
    public static FailureKind ofState(SQLException failure) {
        String state = state(failure);
        return switch (state.startsWith("23") || state.startsWith("42") ? state : state.substring(0, 2)) {
            case "08" -> TRANSIENT;
            case "22" -> VALUE;
            case "23502" -> NULL;
            case "23505" -> DUPLICATE_KEY;
            case "23001", "23503" -> FOREIGN_KEY;
            case "28" -> WRONG_LOGIN;
            case "40" -> CONFLICT;
            case "42S02" -> MISSING_TABLE;
            default -> state.startsWith("23") ? CONSTRAINT : OTHER;
        };
    }

    /** Returns the SQLSTATE; that of a general error if the driver gives none. */
    public static String state(SQLException failure) {
        String state = failure.getSQLState();
        return state == null || state.length() < 2 ? "HY000" : state;
    }

    /** Returns whether a retry may help. */
    public boolean isTransient() {
        return this == CONFLICT || this == TRANSIENT || this == LOCKED || this == LOCKED_FILE;
    }

    /** Returns whether only one record can't be written. */
    public boolean isOfRecord() {
        return isOfConstraint() || this == NULL || this == VALUE || this == ROW;
    }

    /** Returns whether a key or a check has refused a row. */
    public boolean isOfConstraint() {
        return this == DUPLICATE_KEY || this == COLLISION || this == FOREIGN_KEY || this == CONSTRAINT;
    }

    /** Returns the code of such a failure, unless it is handled as that of one row. */
    public Code code() {
        return switch (this) {
            case WRONG_LOGIN, DENIED -> Code.ACCESS_DENIED;
            case MISSING_TABLE -> Code.MISSING_TABLE;
            case NO_UNIQUE_KEY -> Code.MISSING_KEY;
            case CONFLICT, LOCKED, LOCKED_FILE -> Code.STALLED;
            default -> isTransient() ? Code.UNREACHABLE : Code.OTHER;
        };
    }
}
