package dev.millrace.broker.request.controller;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The entries of a request by their key. A key that appears twice is ambiguous, so none of its entries is applied.
 *
 * @param unique in the order of the request
 */
record Entries<K, E>(Map<K, E> unique, Set<K> repeated) {

    static <K, E> Entries<K, E> of(Collection<E> all, Function<E, K> key) {
        Entries<K, E> entries = new Entries<>(new LinkedHashMap<>(), new LinkedHashSet<>());
        for (E entry : all) {
            if (entries.unique.put(key.apply(entry), entry) != null) {
                entries.repeated.add(key.apply(entry));
            }
        }
        entries.unique.keySet().removeAll(entries.repeated);
        return entries;
    }
}
