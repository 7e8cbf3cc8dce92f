package dev.millrace.streams.kafka.failure;

import java.util.List;

/**
 * A course of events with its expected outcome.
 *
 * @param runtimes those that must have this outcome
 */
record Scenario(String name, List<Trial.Runtime> runtimes, List<?> expected, Course course) {

    /** Runs an application and returns its outcome. */
    @FunctionalInterface
    interface Course {
        List<?> run(Trial trial) throws Exception;
    }

    static Scenario onBoth(String name, List<?> expected, Course course) {
        return new Scenario(name, List.of(Trial.Runtime.values()), expected, course);
    }

    /** For the engine's own DSL and settings, and where Kafka Streams skips records or stalls. */
    static Scenario onMillrace(String name, List<?> expected, Course course) {
        return new Scenario(name, List.of(Trial.Runtime.MILLRACE), expected, course);
    }
}
