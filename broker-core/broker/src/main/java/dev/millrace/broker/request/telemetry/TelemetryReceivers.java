package dev.millrace.broker.request.telemetry;

import dev.millrace.broker.request.ApiRequest;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.telemetry.ClientTelemetryPayload;

/** Port to the plugins that receive client metrics (KIP-714). Plugins may block or throw. */
public interface TelemetryReceivers {

    /** Returns whether there is no receiver. The API keys are then not advertised. */
    boolean isEmpty();

    /** Returns the executor for {@link #receive}, which may block. */
    Executor executor();

    /**
     * Passes a client's metrics to all receivers.
     *
     * @param payload decompressed; receivers may keep it
     * @param pushIntervalMs the client's push interval
     * @throws RuntimeException when a receiver fails
     */
    void receive(Sender sender, Payload payload, int pushIntervalMs);

    /** The request that carried the metrics. */
    record Sender(ApiRequest.Peer peer, String clientId, int requestType, int requestVersion, int correlationId) {}

    /** The metrics of one push. */
    record Payload(Uuid clientInstanceId, boolean isTerminating, String contentType, ByteBuffer data)
            implements ClientTelemetryPayload {

        /** Returns a payload with its own buffer, because readers move the position. */
        public Payload duplicate() {
            return new Payload(clientInstanceId, isTerminating, contentType, data.duplicate());
        }
    }
}
