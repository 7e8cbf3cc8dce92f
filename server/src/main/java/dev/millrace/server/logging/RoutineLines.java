package dev.millrace.server.logging;

import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/** Drops the warnings of Kafka's controller that describe normal operation. */
final class RoutineLines implements Filter {

    private static final List<String> ROUTINE =
            List.of("Performing controller activation", "Renouncing the leadership");

    @Override
    public boolean isLoggable(LogRecord record) {
        return !Level.WARNING.equals(record.getLevel())
                || !String.valueOf(record.getLoggerName()).startsWith("org.apache.kafka.")
                || ROUTINE.stream().noneMatch(String.valueOf(record.getMessage())::contains);
    }
}
