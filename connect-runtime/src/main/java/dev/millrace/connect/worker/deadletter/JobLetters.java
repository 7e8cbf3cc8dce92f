package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.task.error.ErrorHeaders;
import dev.millrace.connect.worker.config.DefaultRegistry;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Reads the headers of a job's dead letters (KIP-1034), and gives a job's queue the settings of a connector's. */
final class JobLetters {

    private static final String PREFIX = "__streams.errors.";

    /** Only Millrace's DSL writes it. */
    static final String APPLICATION = PREFIX + "application.id";

    private static final Map<String, String> BY_CONNECT_HEADER = Map.of(
            ErrorHeaders.TOPIC, PREFIX + "topic",
            ErrorHeaders.PARTITION, PREFIX + "partition",
            ErrorHeaders.OFFSET, PREFIX + "offset",
            ErrorHeaders.EXCEPTION, PREFIX + "exception",
            ErrorHeaders.MESSAGE, PREFIX + "message");

    private JobLetters() {}

    /** A letter of a letter has the headers of both writers, and the later ones count. */
    static boolean isOfJob(Headers headers) {
        boolean isOfJob = false;
        for (Header header : headers) {
            isOfJob =
                    header.key().startsWith(PREFIX) || (isOfJob && !header.key().equals(ErrorHeaders.CONNECTOR));
        }
        return isOfJob;
    }

    /** Returns the counterpart of one of Connect's headers. */
    static @Nullable String header(Headers headers, String ofConnect) {
        String name = BY_CONNECT_HEADER.get(ofConnect);
        return name == null ? null : ErrorHeaders.text(headers, name);
    }

    /** Returns a job's config with its queue, its login and its format under the names that a sink has for them. */
    static Map<String, String> asConnector(Map<String, String> job) {
        Map<String, String> config = new HashMap<>(job);
        Map<String, String> own = ConnectorDefinition.withPrefix(AbstractJobConnector.CONFIG_PREFIX, job);
        config.put(ConnectorDefinition.DLQ_TOPIC, DeadLetterSettings.topicOf(job));
        for (String client : List.of("admin.", "consumer.", "producer.")) {
            copy(own, "(security|ssl|sasl)\\..*", client + "override.", config);
            copy(ConnectorDefinition.withPrefix(client, own), "(security|ssl|sasl)\\..*", client + "override.", config);
        }
        if ("avro".equals(own.get("format"))) {
            for (String converter : List.of(WorkerConfig.KEY_CONVERTER, WorkerConfig.VALUE_CONVERTER)) {
                config.put(converter, DefaultRegistry.AVRO_CONVERTER);
                copy(own, "(schema\\.registry|basic\\.auth|bearer\\.auth)\\..*", converter + ".", config);
            }
        }
        return config;
    }

    private static void copy(Map<String, String> from, String names, String prefix, Map<String, String> to) {
        from.forEach((name, value) -> {
            if (name.matches(names)) {
                to.put(prefix + name, value);
            }
        });
    }
}
