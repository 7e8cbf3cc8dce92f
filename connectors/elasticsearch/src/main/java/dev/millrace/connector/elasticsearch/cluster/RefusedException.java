package dev.millrace.connector.elasticsearch.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Set;

/** A request that the cluster has answered with an error. */
public final class RefusedException extends IOException {

    /** Too many requests, and errors of the server or of a proxy before it. */
    public static final Set<Integer> TEMPORARY_STATUSES = Set.of(408, 429, 500, 502, 503, 504);

    private final int status;
    private final String type;

    private RefusedException(int status, String type, String message) {
        super(message);
        this.status = status;
        this.type = type;
    }

    /** @param error the error of the response; a missing node if it had none */
    static RefusedException of(int status, JsonNode error) {
        // The error itself may only say that all shards failed.
        JsonNode cause = error.path("root_cause").path(0).has("type")
                ? error.path("root_cause").path(0)
                : error;
        String type = cause.path("type").asText("");
        String reason = cause.path("reason").asText("").replaceAll("\\s+", " ");
        return new RefusedException(
                status, type, "status " + status + (type.isEmpty() ? "" : ", " + type + ": " + reason));
    }

    public int status() {
        return status;
    }

    /** Returns the type of the error; empty for an answer of a proxy. */
    public String type() {
        return type;
    }

    /** Returns whether the server's reason has this text. */
    public boolean mentions(String text) {
        return String.valueOf(getMessage()).contains(text);
    }

    /** Returns whether a retry may help. */
    public boolean isTemporary() {
        return TEMPORARY_STATUSES.contains(status) || type.equals("search_context_missing_exception");
    }

    /** Returns whether the index is deleted or closed. */
    public boolean isForMissingIndex() {
        return type.equals("index_not_found_exception") || type.equals("index_closed_exception");
    }

    public boolean isForMissingRights() {
        return status == 401 || status == 403;
    }
}
