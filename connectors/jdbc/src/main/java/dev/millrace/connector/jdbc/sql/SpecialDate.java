package dev.millrace.connector.jdbc.sql;

/** Values of date and timestamp columns that no calendar has. */
public enum SpecialDate {
    INFINITY,
    NEGATIVE_INFINITY,
    /** MySQL's 0000-00-00. */
    ZERO
}
