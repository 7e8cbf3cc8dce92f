package dev.millrace.connect.worker.answer;

import java.util.List;

/**
 * The state that a job would continue if it started with a config.
 *
 * @param errors the reasons why it would refuse to start
 */
public record StateForecast(List<Topic> topics, List<String> errors, List<String> warnings) {

    /** That of a connector, and of a job whose config does not describe its state. */
    public static final StateForecast NONE = new StateForecast(List.of(), List.of(), List.of());

    /** Returns the forecast of a job whose state can't be checked. */
    public static StateForecast unknown(String cause) {
        return new StateForecast(
                List.of(), List.of(), List.of("the job's state is not checked before its start: " + cause));
    }

    /**
     * A store's changelog, or a repartition topic.
     *
     * @param name as the topology has it
     * @param topic its name on the brokers, which an earlier topology may have given it
     */
    public record Topic(String name, String topic, Fate fate) {}

    /** The effect of a change on a topic. */
    public enum Fate {
        KEPT,
        NEW,
        LEFT_BEHIND
    }
}
