package dev.millrace.connect.worker.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a connector and its tasks, as last read from the status topic. */
public record ConnectorStatus(String name, Connector connector, List<Task> tasks, ConnectorType type) {

    /**
     * The state of the connector itself.
     *
     * @param workerId the worker that wrote it, {@code host:port}
     * @param trace the stack trace of the failure, or null
     * @param version of the plugin, null if unknown (KIP-891)
     */
    public record Connector(
            RunState state,
            @JsonProperty("worker_id") String workerId,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            String trace,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            String version) {}

    /** The state of a task. Components as in {@link Connector}. The trace of a running task tells why its records are held up. */
    public record Task(
            int id,
            RunState state,
            @JsonProperty("worker_id") String workerId,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            String trace,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            String version) {}
}
