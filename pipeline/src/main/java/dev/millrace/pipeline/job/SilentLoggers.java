package dev.millrace.pipeline.job;

import java.util.HashMap;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Turns loggers off until it is closed, for a caller that reports the same facts in another way. */
public final class SilentLoggers implements AutoCloseable {

    private final Map<Logger, Level> levels = new HashMap<>();

    public SilentLoggers(String... names) {
        for (String name : names) {
            Logger logger = Logger.getLogger(name);
            levels.put(logger, logger.getLevel());
            logger.setLevel(Level.OFF);
        }
    }

    @Override
    public void close() {
        levels.forEach(Logger::setLevel);
    }
}
