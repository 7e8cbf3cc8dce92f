package dev.millrace.connect.worker.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a connector with the activity of its parts.
 *
 * @param current whether all states are the outcome of the latest config and restart request
 */
public record StatusDetails(String name, ConnectorType type, boolean current, Part connector, List<Part> tasks) {

    /**
     * The connector itself, or a task.
     *
     * @param id null for the connector
     * @param msSinceProgress null before the first record
     */
    public record Part(
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer id,

            RunState state,
            @JsonProperty("worker_id") String workerId,
            @JsonProperty("ms_since_progress") @Nullable Long msSinceProgress,
            Activity activity) {}
}
