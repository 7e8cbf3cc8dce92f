package dev.millrace.connect.task;

import dev.millrace.rows.Causes;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** Recognizes errors that come from an unavailable service instead of from a record. */
public final class Outages {

    /** By simple name, since plugins bring their own client libraries. Superclasses count too. */
    private static final Pattern TYPES = Pattern.compile(
            "(Retriable|Socket|UnknownHost|UnresolvedAddress|ClosedChannel|SSL|Interrupted(IO)?|NoHttpResponse"
                    + "|SQLTransient|SQLRecoverable|.*(Timeout|Connection|ConnectionClosed|Unavailable|Authentication))Exception"
                    + "|OutOfMemoryError|LinkageError");

    /** The SQLSTATE classes for connection, login, rollback, resources, operator intervention and system errors. */
    private static final Pattern SQL_STATES = Pattern.compile("(08|28|40|53|57|58)...");

    private Outages() {}

    public static boolean explain(Throwable error) {
        return Causes.of(error).anyMatch(Outages::isOutage);
    }

    /** Returns whether a converter can't reach a service that it needs, such as a schema registry. */
    public static boolean ofConverter(Stage stage, Exception error) {
        return isConverter(stage)
                && error instanceof RetriableException
                && error.getCause() instanceof NetworkException;
    }

    /** Returns whether a converter would fail for any record: in an outage, or because its service refuses its settings. */
    public static boolean blockConverter(Stage stage, Exception error) {
        return ofConverter(stage, error)
                || (isConverter(stage)
                        && error.getClass() == ConnectException.class
                        && error.getCause() instanceof ConfigException);
    }

    /** Returns whether a converter, transformation or connector has failed for another reason than its record. */
    public static boolean isTemporary(Exception error) {
        return explain(error) || blockConverter(Stage.VALUE_CONVERTER, error);
    }

    private static boolean isConverter(Stage stage) {
        return stage == Stage.KEY_CONVERTER || stage == Stage.VALUE_CONVERTER;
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
