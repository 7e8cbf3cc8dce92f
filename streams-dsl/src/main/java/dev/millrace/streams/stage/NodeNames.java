package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the operators and stores that have no name. The numbers are exactly those of Kafka Streams, including unused ones, so that a ported
 * application finds its repartition and changelog topics.
 */
final class NodeNames {

    private int nextNumber;

    String next(String prefix) {
        String number = Integer.toString(nextNumber++);
        return prefix + "0".repeat(10 - number.length()) + number;
    }

    /** Returns the given name, or else the next numbered one. */
    String or(@Nullable String name, String prefix) {
        return name != null ? name : next(prefix);
    }

    String or(@Nullable Named named, String prefix) {
        return named != null ? named.name() : next(prefix);
    }

    /** Returns the given name, and uses up a number in any case. */
    String numberedOr(@Nullable Named named, String prefix) {
        String numbered = next(prefix);
        return named != null ? named.name() : numbered;
    }

    String ofStore(Materialized<?, ?> materialized, String prefix) {
        return or(materialized.storeName(), prefix + "STATE-STORE-");
    }

    /** Uses up the numbers of operators that only Kafka Streams has. */
    void skip(int count) {
        nextNumber += count;
    }

    /** Uses up the numbers of a repartition topic when an existing one is shared. */
    void skipRepartition() {
        skip(3);
    }
}
