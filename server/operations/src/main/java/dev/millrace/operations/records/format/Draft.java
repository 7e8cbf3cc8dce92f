package dev.millrace.operations.records.format;

import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record to send.
 *
 * @param value null for a tombstone
 * @param partition null to let the key decide
 * @param timestamp in milliseconds since 1970; null for the time of sending
 */
public record Draft(
        @Nullable Payload key,
        @Nullable Payload value,
        List<ShownHeader> headers,
        @Nullable Integer partition,
        @Nullable Long timestamp) {

    public Draft {
        headers = headers == null ? List.of() : headers; // A request may leave them out.
        if (timestamp != null && timestamp < 0) {
            throw RequestRefusedException.badRequest(
                    "timestamp is " + timestamp + ": expected milliseconds since 1970");
        }
    }
}
