package dev.millrace.broker.request.forwarding;

import dev.millrace.broker.metadata.ImagePublisher;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.peer.QuorumQuery;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.PrincipalSerdes;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.EnvelopeRequest;
import org.apache.kafka.common.requests.EnvelopeResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends requests to the active controller in an envelope (KIP-590). Any thread. */
public final class Forwarder {
    private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);

    /** Shorter than the timeout of clients, so that they get the cause. */
    private static final long TIMEOUT_MS = 25_000;

    private static final long VERSION_TIMEOUT_MS = 1_000;

    /** Config changes are missing: the broker handles parts of them itself, and submits the rest. */
    private static final List<ApiKeys> FORWARDED = List.of(
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.ELECT_LEADERS,
            ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS,
            ApiKeys.ALTER_CLIENT_QUOTAS,
            ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKeys.CREATE_ACLS,
            ApiKeys.DELETE_ACLS,
            ApiKeys.UPDATE_FEATURES,
            ApiKeys.UNREGISTER_BROKER,
            ApiKeys.DESCRIBE_QUORUM,
            ApiKeys.ADD_RAFT_VOTER,
            ApiKeys.REMOVE_RAFT_VOTER);

    private final ControllerChannel controller;
    private final ImagePublisher images;
    private final PrincipalSerdes principals;

    public Forwarder(ControllerChannel controller, ImagePublisher images, PrincipalSerdes principals) {
        this.controller = controller;
        this.images = images;
        this.principals = principals;
    }

    /** Returns a handler that forwards, if the request is one for the controller; otherwise the given one. */
    public ApiHandler<?, ?> replace(ApiHandler<?, ?> local) {
        return FORWARDED.contains(local.key()) ? new Handler(local.key(), this) : local;
    }

    private record Handler(ApiKeys key, Forwarder forwarder) implements ApiHandler<AbstractRequest, ApiMessage> {
        @Override
        public AccessRule<AbstractRequest, ApiMessage> rule() {
            return AccessRule.byController();
        }

        @Override
        public void handle(ApiRequest<AbstractRequest> request, ResponseCallback<ApiMessage> callback) {
            forwarder.send(
                    request.header(), request.body(), request, new MappedCallback<>(callback, AbstractResponse::data));
        }
    }

    /**
     * Sends a request that this broker has put together.
     *
     * @param caller the client whose rights count; null for those of this broker on the controller listener
     */
    void send(
            AbstractRequest.Builder<?> builder,
            @Nullable AuthorizableRequestContext caller,
            ResponseCallback<AbstractResponse> callback) {
        if (caller == null) {
            controller.<AbstractResponse>send(
                    builder,
                    TIMEOUT_MS,
                    ResponseCallback.of(response -> whenVisible(() -> callback.answer(response)), callback::fail));
        } else {
            AbstractRequest request = builder.build();
            send(new RequestHeader(request.apiKey(), request.version(), "millrace", 0), request, caller, callback);
        }
    }

    private void send(
            RequestHeader header,
            AbstractRequest request,
            AuthorizableRequestContext caller,
            ResponseCallback<AbstractResponse> callback) {
        var envelope = new EnvelopeRequest.Builder(
                request.serializeWithHeader(header),
                principals.serialize(caller.listenerName(), caller.principal()),
                caller.clientAddress().getAddress());
        controller.<EnvelopeResponse>send(
                envelope,
                TIMEOUT_MS,
                ResponseCallback.of(
                        response -> {
                            if (response.error() == Errors.NONE) {
                                AbstractResponse inner =
                                        AbstractResponse.parseResponse(response.responseData(), header);
                                whenVisible(() -> callback.answer(inner));
                            } else {
                                callback.fail(forClient(response.error()));
                            }
                        },
                        callback::fail));
    }

    /** A client must not take a fault in the nodes' settings for a lack of its own rights. */
    private static ApiException forClient(Errors ofEnvelope) {
        if (ofEnvelope != Errors.CLUSTER_AUTHORIZATION_FAILED
                && ofEnvelope != Errors.PRINCIPAL_DESERIALIZATION_FAILURE) {
            return ofEnvelope.exception();
        }
        LOG.warn(
                "The controller refuses a forwarded request with {}: this broker needs CLUSTER_ACTION, and the"
                        + " controller's principal.builder.class",
                ofEnvelope);
        return Errors.UNKNOWN_SERVER_ERROR.exception();
    }

    /** Waits briefly until this broker has applied the committed metadata, so that a client finds the topic that it has just created. */
    private void whenVisible(Runnable answer) {
        controller.<DescribeQuorumResponse>send(
                QuorumQuery.request(),
                VERSION_TIMEOUT_MS,
                ResponseCallback.of(
                        response -> images.whenApplied(
                                QuorumQuery.stateIn(response)
                                        .map(state -> state.highWatermark() - 1)
                                        .orElse(0L),
                                answer),
                        unknown -> answer.run()));
    }
}
