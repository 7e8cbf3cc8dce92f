package dev.millrace.connect.task;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Keeps the first distinct warnings of a connector, task or job. Thread-safe. */
public final class Warnings {

    static final String MORE = "The log has more warnings.";

    private static final int COUNT_MAX = 20;

    /** A class that warns of each record or retry leaves room for the others. */
    private static final int COUNT_PER_LOGGER_MAX = 8;

    private static final int LENGTH_MAX = 500;

    private final Map<String, String> loggersByText = new LinkedHashMap<>();
    private boolean incomplete;

    /** Adds a warning, whose text has no secrets. */
    public synchronized void add(String logger, String text) {
        String kept = text.length() > LENGTH_MAX ? text.substring(0, LENGTH_MAX) + "..." : text;
        if (loggersByText.containsKey(kept)) {
            return;
        }
        if (loggersByText.size() < COUNT_MAX
                && Collections.frequency(loggersByText.values(), logger) < COUNT_PER_LOGGER_MAX) {
            loggersByText.put(kept, logger);
        } else {
            incomplete = true;
        }
    }

    /** Returns the warnings, oldest first. A last line says so if some are left out. */
    public synchronized List<String> lines() {
        List<String> lines = new ArrayList<>(loggersByText.keySet());
        if (incomplete) {
            lines.add(MORE);
        }
        return List.copyOf(lines);
    }
}
