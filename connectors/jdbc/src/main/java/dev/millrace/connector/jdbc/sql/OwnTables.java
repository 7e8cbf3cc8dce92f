package dev.millrace.connector.jdbc.sql;

/** The names of the tables that sinks keep for themselves. */
public final class OwnTables {
    public static final String OFFSETS = "MILLRACE_SINK_OFFSETS";
    public static final String FRESHNESS = "millrace_freshness";

    private OwnTables() {}

    public static boolean include(String table) {
        return table.equalsIgnoreCase(OFFSETS) || table.equalsIgnoreCase(FRESHNESS);
    }
}
