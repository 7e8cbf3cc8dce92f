package dev.millrace.connect.task;

import java.sql.SQLException;
import java.util.regex.Pattern;

/** Recognizes errors that come from an unavailable target instead of from a record. */
final class Outages {

    /** By simple name, since plugins bring their own client libraries. Superclasses count too. */
    private static final Pattern TYPES = Pattern.compile(
            "(Retriable|Socket|UnknownHost|UnresolvedAddress|ClosedChannel|SSL|Interrupted(IO)?|NoHttpResponse"
                    + "|SQLTransient|SQLRecoverable|.*(Timeout|Connection|ConnectionClosed|Unavailable|Authentication))Exception"
                    + "|OutOfMemoryError|LinkageError");

    /** The SQLSTATE classes for connection, login, rollback, resources, operator intervention and system errors. */
    private static final Pattern SQL_STATES = Pattern.compile("(08|28|40|53|57|58)...");

    private Outages() {}

    static boolean explain(Throwable error) {
        return Failures.causes(error).anyMatch(Outages::isOutage);
    }

    private static boolean isOutage(Throwable error) {
        for (Class<?> type = error.getClass(); type != null; type = type.getSuperclass()) {
            if (TYPES.matcher(type.getSimpleName()).matches()) {
                return true;
            }
        }
        return error instanceof SQLException sql
                && SQL_STATES.matcher(String.valueOf(sql.getSQLState())).matches();
    }
}
