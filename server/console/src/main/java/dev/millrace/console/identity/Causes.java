package dev.millrace.console.identity;

import java.util.Objects;
import java.util.stream.Stream;

/** Searches the causes of a failure. Kafka's clients and the console wrap the brokers' errors in several ways. */
final class Causes {

    private static final int DEPTH_MAX = 10;

    private Causes() {}

    static boolean include(Throwable failure, Class<? extends Throwable> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(DEPTH_MAX)
                .anyMatch(type::isInstance);
    }
}
