package dev.millrace.rows;

import java.util.Objects;
import java.util.stream.Stream;

/** Searches the causes of a failure. Libraries and plugins wrap errors in many ways. */
public final class Causes {

    /** Causes may form a cycle. */
    private static final int DEPTH_MAX = 32;

    private Causes() {}

    /** Returns a failure and its causes, the outermost first. */
    public static Stream<Throwable> of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(DEPTH_MAX);
    }

    public static boolean include(Throwable failure, Class<? extends Throwable> type) {
        return of(failure).anyMatch(type::isInstance);
    }
}
