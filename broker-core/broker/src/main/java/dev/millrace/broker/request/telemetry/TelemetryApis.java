package dev.millrace.broker.request.telemetry;

import dev.millrace.broker.log.batch.SnappyChunks;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.DisconnectListener;
import dev.millrace.broker.request.telemetry.TelemetryReceivers.Payload;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsRequest;
import org.apache.kafka.common.requests.PushTelemetryRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles client metrics (KIP-714). GetTelemetrySubscriptions (key 71) returns which metrics a client should push and
 * how often; PushTelemetry (key 72) passes them to the receivers. As with Apache Kafka, the keys are advertised only if
 * there is a receiver. Without one, pushed metrics are validated and dropped. Any thread.
 */
public final class TelemetryApis {

    private static final Logger LOG = LoggerFactory.getLogger(TelemetryApis.class);

    /** zstd, lz4, gzip, snappy: the best compression first. */
    private static final List<Byte> COMPRESSION_TYPES = List.of((byte) 4, (byte) 3, (byte) 1, (byte) 2);

    static final byte COMPRESSION_TYPE_MAX = 4;
    private static final byte SNAPPY = 2;

    /** Limits the log lines for a failing receiver, which fails with every push. */
    private static final long FAILURES_LOGGED_EVERY_MS = 10_000;

    private final BrokerContext context;
    private final TelemetryReceivers receivers;
    private final int bytesMax;
    private final TelemetryClients clients = new TelemetryClients();

    /** Used on the receivers' executor only. */
    private long failureLoggedMs = Long.MIN_VALUE / 2;

    private TelemetryApis(BrokerContext context, TelemetryReceivers receivers) {
        this.context = context;
        this.receivers = receivers;
        this.bytesMax = context.fixedInt("telemetry.max.bytes");
    }

    public static List<ApiHandler<?, ?>> handlers(BrokerContext context, TelemetryReceivers receivers) {
        TelemetryApis telemetry = new TelemetryApis(context, receivers);
        return List.of(new Get(telemetry), new Push(telemetry));
    }

    private GetTelemetrySubscriptionsResponseData get(ApiRequest<GetTelemetrySubscriptionsRequest> request) {
        Uuid asked = request.body().data().clientInstanceId();
        Uuid id = asked.equals(Uuid.ZERO_UUID) ? context.randomIds().get() : asked;
        TelemetryClients.Subscribed subscribed =
                clients.subscribe(id, request, context.image(), context.nowMs().getAsLong());
        if (subscribed.error() != Errors.NONE) {
            return new GetTelemetrySubscriptionsResponseData()
                    .setErrorCode(subscribed.error().code());
        }
        return new GetTelemetrySubscriptionsResponseData()
                .setClientInstanceId(id)
                .setSubscriptionId(subscribed.subscriptionId())
                .setAcceptedCompressionTypes(COMPRESSION_TYPES)
                .setPushIntervalMs(subscribed.metrics().intervalMs())
                .setTelemetryMaxBytes(bytesMax)
                .setDeltaTemporality(true)
                .setRequestedMetrics(subscribed.metrics().names());
    }

    private void push(ApiRequest<PushTelemetryRequest> request, ResponseCallback<PushTelemetryResponseData> callback) {
        PushTelemetryRequestData pushed = request.body().data();
        if (Uuid.RESERVED.contains(pushed.clientInstanceId())) {
            answer(callback, Errors.INVALID_REQUEST);
            return;
        }
        int bytes = pushed.metrics() == null ? 0 : pushed.metrics().remaining();
        TelemetryClients.Subscribed subscribed = clients.push(
                pushed.clientInstanceId(),
                new TelemetryClients.Push(
                        pushed.subscriptionId(), pushed.terminating(), pushed.compressionType(), bytes),
                bytesMax,
                request,
                context.image(),
                context.nowMs().getAsLong());
        if (subscribed.error() != Errors.NONE || bytes == 0) {
            answer(callback, subscribed.error());
            return;
        }
        receivers
                .executor()
                .execute(() ->
                        answer(callback, deliver(request, subscribed.metrics().intervalMs())));
    }

    private static void answer(ResponseCallback<PushTelemetryResponseData> callback, Errors error) {
        callback.answer(new PushTelemetryResponseData().setErrorCode(error.code()));
    }

    private Errors deliver(ApiRequest<PushTelemetryRequest> request, int intervalMs) {
        PushTelemetryRequestData pushed = request.body().data();
        Payload payload;
        try {
            payload = new Payload(
                    pushed.clientInstanceId(),
                    pushed.terminating(),
                    request.body().metricsContentType(),
                    decompress(request.body()));
        } catch (RuntimeException | OutOfMemoryError e) {
            // An OutOfMemoryError here concerns only this request's allocation, so the process can go on (ADR 8).
            LOG.debug("invalid client metrics clientInstanceId={}", pushed.clientInstanceId(), e);
            return refuseMetrics(pushed.clientInstanceId());
        }
        try {
            receivers.receive(
                    new TelemetryReceivers.Sender(
                            request.peer(),
                            request.clientId(),
                            ApiKeys.PUSH_TELEMETRY.id,
                            request.version(),
                            request.header().correlationId()),
                    payload,
                    intervalMs);
            return Errors.NONE;
        } catch (RuntimeException | Error e) {
            // Includes Errors, for example when a class of the plugin is missing.
            onReceiverFailed(pushed.clientInstanceId(), e);
            return refuseMetrics(pushed.clientInstanceId());
        }
    }

    private void onReceiverFailed(Uuid client, Throwable cause) {
        long nowMs = context.nowMs().getAsLong();
        if (nowMs - failureLoggedMs >= FAILURES_LOGGED_EVERY_MS) {
            failureLoggedMs = nowMs;
            LOG.error("client metrics receiver failed clientInstanceId={}", client, cause);
        }
    }

    private Errors refuseMetrics(Uuid client) {
        clients.onInvalidMetrics(client);
        return Errors.INVALID_RECORD;
    }

    /** Returns a decompressed copy, which receivers may keep: the request's buffer is released after the response. */
    private ByteBuffer decompress(PushTelemetryRequest request) {
        if (request.data().compressionType() == SNAPPY) {
            SnappyChunks.check(request.data().metrics());
        }
        ByteBuffer decompressed = request.metricsData(bytesMax);
        ByteBuffer copy = ByteBuffer.allocate(decompressed.remaining());
        copy.put(decompressed.duplicate()).flip();
        return copy;
    }

    private record Get(TelemetryApis telemetry)
            implements ApiHandler<GetTelemetrySubscriptionsRequest, GetTelemetrySubscriptionsResponseData>,
                    DisconnectListener {
        @Override
        public ApiKeys key() {
            return ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS;
        }

        @Override
        public boolean isAdvertised() {
            return !telemetry.receivers.isEmpty();
        }

        @Override
        public AccessRule<GetTelemetrySubscriptionsRequest, GetTelemetrySubscriptionsResponseData> rule() {
            return AccessRule.open();
        }

        @Override
        public void handle(
                ApiRequest<GetTelemetrySubscriptionsRequest> request,
                ResponseCallback<GetTelemetrySubscriptionsResponseData> callback) {
            callback.answer(telemetry.get(request));
        }

        @Override
        public void onDisconnected(ApiRequest.Peer peer) {
            telemetry.clients.onDisconnected(peer.connectionId());
        }
    }

    private record Push(TelemetryApis telemetry)
            implements ApiHandler<PushTelemetryRequest, PushTelemetryResponseData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.PUSH_TELEMETRY;
        }

        @Override
        public boolean isAdvertised() {
            return !telemetry.receivers.isEmpty();
        }

        @Override
        public AccessRule<PushTelemetryRequest, PushTelemetryResponseData> rule() {
            return AccessRule.open();
        }

        @Override
        public void handle(
                ApiRequest<PushTelemetryRequest> request, ResponseCallback<PushTelemetryResponseData> callback) {
            telemetry.push(request, callback);
        }
    }
}
