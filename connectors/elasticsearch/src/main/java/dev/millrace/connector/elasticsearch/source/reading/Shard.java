package dev.millrace.connector.elasticsearch.source.reading;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A shard of an index, the unit of reading: its documents have a total order that lasts, and a task of its own can read it.
 *
 * @param source the name by which the index was found: its own, or that of an alias or data stream
 * @param uuid differs if an index is deleted and created again
 * @param count the number of the index's shards; 0 in the settings of a task that don't have it
 * @param origins the indexes whose documents the index was made of, the nearest one first
 */
public record Shard(
        String source, boolean isAlias, String index, String uuid, int number, int count, List<String> origins) {

    /** The key of a source partition. There is one only, since workers compare partitions as text. */
    public static final String PARTITION = "shard";

    /** Not allowed in names of indexes, aliases and data streams. */
    private static final String SEPARATOR = "/";

    /** Returns the name to search. An alias may have a filter, and a user may have rights for the alias only. */
    public String target() {
        return isAlias ? source : index;
    }

    /** Returns the source partition, such as {@code {"shard": "orders/0"}}. */
    public Map<String, String> partition() {
        return partition(index, number);
    }

    /** Returns the source partition of the record that stands for an empty index. */
    public Map<String, String> descriptionPartition() {
        return Map.of(PARTITION, source + SEPARATOR + "columns");
    }

    static Map<String, String> partition(String index, int number) {
        return Map.of(PARTITION, index + SEPARATOR + number);
    }

    /** Returns the shard as text for a task's settings. */
    public String toText() {
        List<String> parts = new ArrayList<>(
                List.of(index, String.valueOf(number), uuid, isAlias ? "alias" : "", source, String.valueOf(count)));
        parts.addAll(origins);
        return String.join(SEPARATOR, parts);
    }

    /** Parses the text of {@link #toText}. Stored settings of a task may end after the source. */
    public static Shard parse(String text) {
        List<String> parts = List.of(text.split(SEPARATOR, -1));
        boolean hasCount = parts.size() > 5;
        return new Shard(
                parts.get(4),
                parts.get(3).equals("alias"),
                parts.get(0),
                parts.get(2),
                Integer.parseInt(parts.get(1)),
                hasCount ? Integer.parseInt(parts.get(5)) : 0,
                hasCount ? parts.subList(6, parts.size()) : List.of());
    }
}
