package dev.millrace.broker.request.telemetry;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.ApiRequest;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Keeps the clients that push metrics, and decides which of their requests are due. Any thread. */
final class TelemetryClients {

    /** The least recently active client is removed above this limit. */
    private static final int CLIENTS_MAX = 16_384;

    private final Map<Uuid, TelemetryClient> clients = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Uuid, TelemetryClient> eldest) {
            return size() > CLIENTS_MAX;
        }
    };

    /** The client instance on each connection, by connection id. */
    private final Map<String, Uuid> byConnection = new HashMap<>();

    private @Nullable ClusterImage latestImage;
    private TelemetrySubscriptions subscriptions = TelemetrySubscriptions.NONE;

    /**
     * The metrics that a client should push, and its subscription id. The error is set if the request came too early or
     * is invalid.
     */
    record Subscribed(Errors error, int subscriptionId, TelemetrySubscriptions.RequestedMetrics metrics) {}

    synchronized Subscribed subscribe(Uuid id, ApiRequest<?> request, ClusterImage image, long nowMs) {
        TelemetryClient client = find(id, request, image, nowMs);
        if (!client.maySubscribe(nowMs)) {
            return new Subscribed(Errors.THROTTLING_QUOTA_EXCEEDED, client.subscriptionId(), client.metrics());
        }
        client.onAnswered(Errors.NONE);
        return new Subscribed(Errors.NONE, client.subscriptionId(), client.metrics());
    }

    /** The header of a push, without the metrics. */
    record Push(int subscriptionId, boolean terminating, byte compressionType, int bytes) {}

    /** Validates a push. */
    synchronized Subscribed push(
            Uuid id, Push push, int bytesMax, ApiRequest<?> request, ClusterImage image, long nowMs) {
        TelemetryClient client = find(id, request, image, nowMs);
        Errors error = check(client, push, bytesMax, nowMs);
        client.onPushed(push.terminating());
        client.onAnswered(error);
        return new Subscribed(error, client.subscriptionId(), client.metrics());
    }

    private static Errors check(TelemetryClient client, Push push, int bytesMax, long nowMs) {
        if (client.isTerminating()) {
            return Errors.INVALID_REQUEST;
        }
        if (!client.mayPush(nowMs) && !push.terminating()) {
            return Errors.THROTTLING_QUOTA_EXCEEDED;
        }
        if (push.subscriptionId() != client.subscriptionId()) {
            return Errors.UNKNOWN_SUBSCRIPTION_ID;
        }
        if (push.compressionType() < 0 || push.compressionType() > TelemetryApis.COMPRESSION_TYPE_MAX) {
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        }
        return push.bytes() > bytesMax ? Errors.TELEMETRY_TOO_LARGE : Errors.NONE;
    }

    /** The pushed metrics were invalid. */
    synchronized void onInvalidMetrics(Uuid id) {
        TelemetryClient client = clients.get(id);
        if (client != null) {
            client.onAnswered(Errors.INVALID_RECORD);
        }
    }

    synchronized void onDisconnected(String connectionId) {
        Uuid id = byConnection.remove(connectionId);
        if (id != null) {
            clients.remove(id);
        }
    }

    /**
     * Returns the state of a client, or creates it. Its attributes are those of its first request; a change of the
     * subscriptions resets the rest.
     */
    private TelemetryClient find(Uuid id, ApiRequest<?> request, ClusterImage image, long nowMs) {
        if (image != latestImage) {
            subscriptions = subscriptions.in(image);
            latestImage = image;
        }
        TelemetryClient client = clients.get(id);
        if (client == null || client.isExpired(nowMs)) {
            client = begin(id, attributes(id, request), request.peer());
        } else if (client.version() != subscriptions.version()) {
            client = begin(id, client.attributes(), request.peer());
        }
        client.onRequest(nowMs);
        return client;
    }

    private TelemetryClient begin(Uuid id, Map<String, String> attributes, ApiRequest.Peer peer) {
        TelemetrySubscriptions.RequestedMetrics metrics = subscriptions.of(attributes);
        TelemetryClient client =
                new TelemetryClient(attributes, subscriptions.version(), metrics, metrics.subscriptionId(id));
        clients.put(id, client);
        byConnection.put(peer.connectionId(), id);
        return client;
    }

    private static Map<String, String> attributes(Uuid id, ApiRequest<?> request) {
        ApiRequest.Peer peer = request.peer();
        Map<String, String> attributes = new HashMap<>();
        attributes.put("client_instance_id", id.toString());
        if (request.header().clientId() != null) {
            attributes.put("client_id", request.header().clientId());
        }
        attributes.put("client_software_name", peer.software().name());
        attributes.put("client_software_version", peer.software().version());
        attributes.put("client_source_address", peer.address().getHostAddress());
        attributes.put("client_source_port", Integer.toString(peer.port()));
        return Map.copyOf(attributes);
    }
}
