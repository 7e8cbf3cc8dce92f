package dev.millrace.connector.jdbc;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the source's warnings until it is closed. */
final class SourceWarnings extends Handler implements AutoCloseable {

    private final Logger logger = Logger.getLogger("dev.millrace.connector.jdbc.source");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    SourceWarnings() {
        logger.addHandler(this);
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().equals(Level.WARNING)) {
            lines.add(record.getMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
