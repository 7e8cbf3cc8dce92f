package dev.millrace.connector.jdbc.definition;

import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects what a copy leaves out, for a note with a line for each kind. */
public final class Omissions {

    private static final Logger LOG = LoggerFactory.getLogger(Omissions.class);
    private static final int NAMES_MAX = 64;
    private static final int LENGTH_MAX = 3_500;

    private final Map<String, Set<String>> byKind = new LinkedHashMap<>();

    private boolean hasNew;

    /** @param kind in the singular */
    public void add(String kind, String name) {
        hasNew |= byKind.computeIfAbsent(kind, absent -> new LinkedHashSet<>()).add(name);
    }

    /** Raises a note with all omissions, if some are new. A long list names fewer of each kind, and the log has all. */
    public void report(String heading) {
        if (!hasNew) {
            return;
        }
        hasNew = false;
        List<String> all = lines(Integer.MAX_VALUE);
        List<String> lines = all;
        for (int names = NAMES_MAX; names > 0 && String.join("\n", lines).length() > LENGTH_MAX; names /= 2) {
            lines = lines(names);
        }
        if (!lines.equals(all)) {
            LOG.info("left out: {}", String.join("; ", all));
        }
        Code.LEFT_OUT.note(heading, lines).raise();
    }

    private List<String> lines(int namesMax) {
        return byKind.entrySet().stream()
                .map(kind -> kind.getKey() + " " + listed(kind.getValue(), namesMax)
                        + (kind.getKey().endsWith("view") ? " (to copy a view's rows, name it among the tables)" : ""))
                .toList();
    }

    private static String listed(Set<String> names, int max) {
        return names.stream().limit(max).map(Printable::line).collect(Collectors.joining(", "))
                + (names.size() > max ? " and " + (names.size() - max) + " more, which the log names" : "");
    }
}
