package dev.millrace.server.logging;

import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/** Drops the lines of Kafka's libraries that describe normal operation. */
final class RoutineLines implements Filter {

    private static final List<String> ROUTINE =
            List.of("Performing controller activation", "Renouncing the leadership", "with feature millrace.");

    @Override
    public boolean isLoggable(LogRecord record) {
        if (isRefusedWorker(record) || QuietPlugins.drops(record)) {
            return false;
        }
        return !Level.WARNING.equals(record.getLevel())
                || !String.valueOf(record.getLoggerName()).startsWith("org.apache.kafka.")
                || ROUTINE.stream().noneMatch(String.valueOf(record.getMessage())::contains);
    }

    /** A worker that waits for Kafka Connect's workers to leave is refused each second, and reports that once itself. */
    private static boolean isRefusedWorker(LogRecord record) {
        String message = String.valueOf(record.getMessage());
        return message.contains("-group,")
                && message.contains("JoinGroup failed due to fatal error: The group member's supported protocols");
    }
}
