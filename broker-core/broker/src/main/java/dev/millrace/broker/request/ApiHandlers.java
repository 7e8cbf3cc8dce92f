package dev.millrace.broker.request;

import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.wire.SupportedVersions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches decoded requests to the handler of their API key, through its access rule. Immutable; any thread. */
public final class ApiHandlers {

    private static final Logger LOG = LoggerFactory.getLogger(ApiHandlers.class);

    private final Map<ApiKeys, ApiHandler<?, ?>> handlers = new EnumMap<>(ApiKeys.class);
    private final List<DisconnectListener> disconnectListeners = new ArrayList<>();
    private final SupportedVersions versions;
    private final @Nullable AccessPolicy policy;

    /**
     * Registers the handlers and adds one for ApiVersions, which lists them all.
     *
     * @param policy null on a node without an authorizer
     */
    public ApiHandlers(
            Collection<ApiHandler<?, ?>> handlers,
            ApiVersionsHandler.Features features,
            @Nullable AccessPolicy policy) {
        this.policy = policy;
        handlers.forEach(this::add);
        add(new ApiVersionsHandler(this, features));
        this.versions = new SupportedVersions(
                this.handlers.keySet(),
                key -> Objects.requireNonNull(this.handlers.get(key)).isAdvertised());
    }

    private void add(ApiHandler<?, ?> handler) {
        ApiHandler<?, ?> other =
                handlers.putIfAbsent(handler.key(), policy == null ? handler : GuardedHandler.of(handler, policy));
        if (other != null) {
            throw new IllegalArgumentException(
                    handler.key() + " has two handlers; the second is " + handler.getClass());
        }
        if (handler instanceof DisconnectListener listener) {
            disconnectListeners.add(listener);
        }
    }

    public SupportedVersions versions() {
        return versions;
    }

    /**
     * Passes the request to its handler. An {@link ApiException} thrown by the handler becomes the response; any other
     * exception becomes UNKNOWN_SERVER_ERROR.
     *
     * @param callback accepts the response of any key
     */
    public void dispatch(ApiRequest<?> request, ResponseCallback<ApiMessage> callback) {
        ApiHandler<?, ?> handler = handlers.get(request.header().apiKey());
        if (handler == null) {
            callback.fail(new InvalidRequestException(request.header().apiKey() + " is not supported"));
            return;
        }
        try {
            handle(handler, request, callback);
        } catch (ApiException e) {
            callback.fail(e);
        } catch (RuntimeException e) {
            LOG.error(
                    "request handler failed apiKey={} version={} connection={}",
                    request.header().apiKey(),
                    request.version(),
                    request.peer().connectionId(),
                    e);
            callback.fail(new UnknownServerException("The broker failed to handle the request", e));
        }
    }

    /** Tells the handlers that keep state per connection that this one has closed. */
    public void onDisconnected(ApiRequest.Peer peer) {
        disconnectListeners.forEach(listener -> listener.onDisconnected(peer));
    }

    @SuppressWarnings("unchecked") // the body was decoded for the same key
    private static <Q extends AbstractRequest, R extends ApiMessage> void handle(
            ApiHandler<Q, R> handler, ApiRequest<?> request, ResponseCallback<ApiMessage> callback) {
        handler.handle((ApiRequest<Q>) request, (ResponseCallback<R>) (ResponseCallback<?>) callback);
    }
}
