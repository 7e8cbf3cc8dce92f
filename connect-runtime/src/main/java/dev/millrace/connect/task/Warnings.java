package dev.millrace.connect.task;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the first distinct warnings of a connector, task or job. Thread-safe. */
public final class Warnings {

    static final String MORE = "The log has more warnings.";

    private static final int COUNT_MAX = 20;

    /** A class that warns of each record or retry leaves room for the others. */
    private static final int COUNT_PER_LOGGER_MAX = 8;

    private static final int LENGTH_MAX = 500;

    /** Our own warnings are written for users, and may be lists. */
    private static final int OWN_LENGTH_MAX = 4_000;

    /** A shorter message of an error may be part of any text. */
    private static final int MESSAGE_LENGTH_MIN = 10;

    /** @param ofOutage whether it was logged with the exception of an unavailable service */
    private record Origin(String logger, boolean ofOutage) {}

    private final Map<String, Origin> originsByText = new LinkedHashMap<>();
    private boolean incomplete;

    /** Adds a warning, whose text has no secrets. */
    public void add(String logger, String text, @Nullable Throwable thrown) {
        int lengthMax = logger.startsWith("dev.millrace.connector.") ? OWN_LENGTH_MAX : LENGTH_MAX;
        String kept = text.length() > lengthMax ? text.substring(0, lengthMax) + "..." : text;
        add(kept, new Origin(logger, thrown != null && Outages.explain(thrown)));
    }

    private synchronized void add(String text, Origin origin) {
        if (originsByText.containsKey(text)) {
            return;
        }
        long ofLogger = originsByText.values().stream()
                .filter(other -> other.logger().equals(origin.logger()))
                .count();
        if (originsByText.size() < COUNT_MAX && ofLogger < COUNT_PER_LOGGER_MAX) {
            originsByText.put(text, origin);
        } else {
            incomplete = true;
        }
    }

    /** Adds some warnings of another run. */
    public void addAll(Warnings other, Predicate<String> wanted) {
        Map<String, Origin> added = other.copy();
        added.keySet().removeIf(wanted.negate());
        added.forEach(this::add);
    }

    private synchronized Map<String, Origin> copy() {
        return new LinkedHashMap<>(originsByText);
    }

    /**
     * Removes the warnings about an outage that has ended: those with its kind of exception, and those that quote one of its errors.
     *
     * @param causes in the words of {@link Failures#reason}
     */
    public synchronized void endOutage(Collection<String> causes) {
        List<String> messages = causes.stream()
                .map(cause -> cause.replaceFirst(" \\(\\w+\\)$", ""))
                .flatMap(cause -> Stream.of(
                        cause, cause.substring(cause.lastIndexOf(": ") + 1).strip()))
                .filter(message -> message.length() >= MESSAGE_LENGTH_MIN)
                .toList();
        boolean removed = originsByText
                .entrySet()
                .removeIf(warning ->
                        warning.getValue().ofOutage() || messages.stream().anyMatch(warning.getKey()::contains));
        incomplete &= !removed;
    }

    /** Returns the warnings, oldest first. A last line says so if some are left out. */
    public synchronized List<String> lines() {
        List<String> lines = new ArrayList<>(originsByText.keySet());
        if (incomplete) {
            lines.add(MORE);
        }
        return List.copyOf(lines);
    }
}
