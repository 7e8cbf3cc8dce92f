package dev.millrace.connector.jdbc.sql;

/** The names of the tables that sinks keep for themselves. */
public final class OwnTables {
    public static final String OFFSETS = "MILLRACE_SINK_OFFSETS";
    public static final String FRESHNESS = "millrace_freshness";

    /** Begins the name of a table that takes the new rows of another one for a while. */
    public static final String STAGING_PREFIX = "millrace_new_";

    private OwnTables() {}

    public static boolean include(String table) {
        return table.equalsIgnoreCase(OFFSETS) || table.equalsIgnoreCase(FRESHNESS);
    }
}
