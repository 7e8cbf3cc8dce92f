package dev.millrace.streams.runtime.input;

import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A host's knowledge of an application's input. With it, the application steps from position to position.
 *
 * @param mayFollowMirror whether a mirror may write one of the inputs, directly or through other jobs
 * @param indirectTopics returns the inputs of the jobs upstream; empty while a writer upstream has yet to claim its topics. Any thread
 * @param isOutdated tells whether a position may lack changes that the sources had at the start. Any thread
 */
public record HostedInput(
        Positions positions,
        boolean mayFollowMirror,
        Supplier<Optional<Set<String>>> indirectTopics,
        Predicate<Position> isOutdated) {}
