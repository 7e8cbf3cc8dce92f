package dev.millrace.streams.plan;

import java.util.Map;
import java.util.Set;

/**
 * An operator's place in a topology of any front end. Topics have the names that the topology gives them, with the application's id.
 *
 * @param changelogs those of its stores, each with the form of its records: empty for one value per key, {@link #WINDOWED}, or another word
 */
public record OperatorNode(
        String name, Set<String> parents, Set<String> reads, Set<String> writes, Map<String, String> changelogs) {

    public static final String WINDOWED = "windowed";
}
