package dev.millrace.broker.request;

import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;

/**
 * Limits how often a request repeats the things that it asks about. As in Kafka, each mention is answered in full, so a
 * few bytes could otherwise multiply a large group or config without bound.
 */
public final class Repeats {

    private static final int REPEATS_MAX = 8;

    private Repeats() {}

    /**
     * @param keys strings, because their hash sets stay fast when hash codes collide
     * @param things their name in the plural
     * @throws InvalidRequestException if more than a few keys equal an earlier one
     */
    public static void requireFew(Stream<String> keys, String things) {
        Set<String> seen = new HashSet<>();
        int repeats = 0;
        for (Iterator<String> all = keys.iterator(); all.hasNext(); ) {
            if (!seen.add(all.next()) && ++repeats > REPEATS_MAX) {
                throw new InvalidRequestException(
                        "The request repeats " + things + " more than " + REPEATS_MAX + " times: name each once.");
            }
        }
    }
}
