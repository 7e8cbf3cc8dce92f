package dev.millrace.sql.planner.bind;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Narrows many names with dots down to the few that a written one may match, in constant time. */
final class NameIndex {
    private final Map<String, Set<String>> byLastPart = new LinkedHashMap<>();
    private final Set<String> firstParts = new HashSet<>();

    static NameIndex of(List<String> names, UnaryOperator<String> spelling) {
        var index = new NameIndex();
        names.forEach(name -> index.add(name, spelling.apply(name)));
        return index;
    }

    /** @param spelling the text by which the name is found */
    void add(String name, String spelling) {
        byLastPart
                .computeIfAbsent(lastPart(spelling), _ -> new LinkedHashSet<>())
                .add(name);
        firstParts.add(firstPart(spelling));
    }

    /** Returns the names whose last part is that of the written one, in any case. */
    List<String> endingLike(String written) {
        return List.copyOf(byLastPart.getOrDefault(lastPart(written), Set.of()));
    }

    /** Returns whether a name begins as the written one does, up to its first dot. */
    boolean startsLike(String written) {
        return firstParts.contains(firstPart(written));
    }

    List<String> all() {
        return byLastPart.values().stream().flatMap(Set::stream).toList();
    }

    private static String firstPart(String name) {
        return name.substring(0, name.indexOf('.') + 1);
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }
}
