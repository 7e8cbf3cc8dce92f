package dev.millrace.schemas.registry.state;

import dev.millrace.schemas.registry.model.VersionKey;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Finds versions by one of their properties. The order of a result does not depend on the order of the log. */
final class Index<K> {

    private final Map<K, NavigableSet<VersionKey>> versions = new HashMap<>();

    void add(K property, VersionKey version) {
        versions.computeIfAbsent(property, absent -> new TreeSet<>()).add(version);
    }

    void remove(K property, VersionKey version) {
        NavigableSet<VersionKey> found = versions.get(property);
        if (found != null && found.remove(version) && found.isEmpty()) {
            versions.remove(property);
        }
    }

    NavigableSet<VersionKey> get(K property) {
        return versions.getOrDefault(property, Collections.emptyNavigableSet());
    }

    NavigableSet<VersionKey> get(K property, String subject) {
        return get(property).subSet(VersionKey.first(subject), true, VersionKey.last(subject), true);
    }
}
