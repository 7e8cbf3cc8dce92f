package dev.millrace.connector.roundtrip;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the connectors' warnings while it is open. */
final class Warnings extends Handler implements AutoCloseable {

    private final Logger connectors = Logger.getLogger("dev.millrace.connector");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    Warnings() {
        connectors.addHandler(this);
    }

    /** Returns the first warning with this text; null without one. */
    String naming(String column) {
        return lines.stream().filter(line -> line.contains(column)).findFirst().orElse(null);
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
        connectors.removeHandler(this);
    }
}
