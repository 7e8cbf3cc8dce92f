package dev.millrace.connector.elasticsearch;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the plugin's warnings until it is closed. */
final class LoggedWarnings extends Handler implements AutoCloseable {

    final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger plugin = Logger.getLogger(LoggedWarnings.class.getPackageName());

    LoggedWarnings() {
        plugin.addHandler(this);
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
        plugin.removeHandler(this);
    }
}
