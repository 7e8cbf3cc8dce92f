package dev.millrace.connector.jdbc.definition;

import dev.millrace.rows.Printable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects what a copy leaves out, for one line. */
public final class Omissions {

    private static final Logger LOG = LoggerFactory.getLogger(Omissions.class);
    private static final int NAMES_MAX = 64;
    private static final int LENGTH_MAX = 3_500;

    private final Map<String, Set<String>> byKind = new LinkedHashMap<>();

    /** @param kind in the singular */
    public void add(String kind, String name) {
        byKind.computeIfAbsent(kind, absent -> new LinkedHashSet<>()).add(name);
    }

    public boolean has(String kind) {
        return byKind.containsKey(kind);
    }

    /** Returns the list and forgets it; null if it is empty. A long list names fewer of each kind, and the log has all. */
    public @Nullable String take() {
        String all = text(Integer.MAX_VALUE);
        String text = all;
        for (int names = NAMES_MAX; names > 0 && text.length() > LENGTH_MAX; names /= 2) {
            text = text(names);
        }
        if (!text.equals(all)) {
            LOG.info("left out: {}", all);
        }
        byKind.clear();
        return text.isEmpty() ? null : text;
    }

    private String text(int namesMax) {
        return byKind.entrySet().stream()
                .map(kind -> kind.getKey() + " " + listed(kind.getValue(), namesMax))
                .collect(Collectors.joining("; "));
    }

    private static String listed(Set<String> names, int max) {
        return names.stream().limit(max).map(Printable::line).collect(Collectors.joining(", "))
                + (names.size() > max ? " and " + (names.size() - max) + " more, which the log names" : "");
    }
}
