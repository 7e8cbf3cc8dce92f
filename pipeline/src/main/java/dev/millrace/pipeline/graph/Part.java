package dev.millrace.pipeline.graph;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A connector or job of a pipeline.
 *
 * @param connector its name on the workers
 * @param name its name in the pipeline's file
 * @param input null for a source
 * @param topics null for a connector, and for a job whose classes are not at hand
 * @param origin its key in the short form, such as {@code sinks.report}; null for any other part
 */
public record Part(
        String connector,
        String name,
        Map<String, String> config,
        @Nullable Subscriber input,
        @Nullable JobTopics topics,
        @Nullable String origin) {

    public static Part of(DeclaredConnector declared) {
        Map<String, String> config = declared.config();

        return new Part(
                declared.name(),
                declared.label(),
                config,
                isSink(config) ? Subscriber.ofSink(declared.label(), config) : null,
                null,
                originOf(declared));
    }

    /** Returns a connector's {@link #origin}. */
    public static @Nullable String originOf(DeclaredConnector declared) {
        String key = declared.keys().get(ConnectorDefinition.CONNECTOR_CLASS);
        return key == null ? null : key.substring(0, key.indexOf('.') + 1) + declared.label();
    }

    /** Returns whether a connector's config has topics to read. */
    public static boolean isSink(Map<String, String> config) {
        return config.containsKey(ConnectorDefinition.TOPICS) || config.containsKey(ConnectorDefinition.TOPICS_REGEX);
    }

    public static Part ofJob(String connector, String name, String group, @Nullable JobTopics topics) {
        Subscriber input = topics == null
                ? Subscriber.withUnknownTopics(name, Account.Kind.JOB, group)
                : Subscriber.ofJob(name, group, topics);
        return new Part(connector, name, Map.of(), input, topics, null);
    }

    public Account.Kind kind() {
        return input == null ? Account.Kind.SOURCE : input.kind();
    }

    /** Leaves out the config, which contains passwords. */
    @Override
    public String toString() {
        return kind() + " " + name;
    }
}
