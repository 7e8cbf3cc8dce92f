package dev.millrace.connector.jdbc.definition;

import dev.millrace.rows.Printable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects what a copy leaves out, for one line. */
public final class Omissions {

    private static final int NAMES_MAX = 50;

    private final Map<String, Set<String>> byKind = new LinkedHashMap<>();

    /** @param kind in the singular */
    public void add(String kind, String name) {
        byKind.computeIfAbsent(kind, absent -> new LinkedHashSet<>()).add(name);
    }

    /** Returns the list and forgets it; null if it is empty. */
    public @Nullable String take() {
        String text = byKind.entrySet().stream()
                .map(kind -> kind.getKey() + " " + listed(kind.getValue()))
                .collect(Collectors.joining("; "));
        byKind.clear();
        return text.isEmpty() ? null : text;
    }

    private static String listed(Set<String> names) {
        return names.stream().limit(NAMES_MAX).map(Printable::line).collect(Collectors.joining(", "))
                + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "");
    }
}
