package dev.millrace.broker.request.forwarding;

import dev.millrace.broker.metadata.ImagePublisher;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.peer.QuorumQuery;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.EnvelopeRequest;
import org.apache.kafka.common.requests.EnvelopeResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/** Sends requests to the active controller in an envelope (KIP-590). Any thread. */
public final class Forwarder {
    /** Shorter than the timeout of clients, so that they get the cause. */
    private static final long TIMEOUT_MS = 25_000;

    private static final long VERSION_TIMEOUT_MS = 1_000;
    private static final byte[] LOOPBACK = {127, 0, 0, 1};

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
            ApiKeys.UPDATE_FEATURES,
            ApiKeys.UNREGISTER_BROKER,
            ApiKeys.DESCRIBE_QUORUM,
            ApiKeys.ADD_RAFT_VOTER,
            ApiKeys.REMOVE_RAFT_VOTER);

    private final ControllerChannel controller;
    private final ImagePublisher images;

    public Forwarder(ControllerChannel controller, ImagePublisher images) {
        this.controller = controller;
        this.images = images;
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
                    request.header(),
                    request.body(),
                    request.principal(),
                    request.clientAddress().getAddress(),
                    new MappedCallback<>(callback, AbstractResponse::data));
        }
    }

    /** Sends a request of the broker itself. */
    void send(AbstractRequest request, ResponseCallback<AbstractResponse> callback) {
        send(
                new RequestHeader(request.apiKey(), request.version(), "millrace", 0),
                request,
                KafkaPrincipal.ANONYMOUS,
                LOOPBACK,
                callback);
    }

    private void send(
            RequestHeader header,
            AbstractRequest request,
            KafkaPrincipal principal,
            byte[] address,
            ResponseCallback<AbstractResponse> callback) {
        var envelope = new EnvelopeRequest.Builder(
                request.serializeWithHeader(header),
                new DefaultKafkaPrincipalBuilder(null, null).serialize(principal),
                address);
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
                                callback.fail(response.error().exception());
                            }
                        },
                        callback::fail));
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
