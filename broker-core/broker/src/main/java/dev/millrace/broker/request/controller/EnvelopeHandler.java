package dev.millrace.broker.request.controller;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.PrincipalSerdes;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.wire.RequestCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizerNotReadyException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.EnvelopeRequest;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * Handles Envelope (key 58): a client's request that a broker has forwarded (KIP-590). The sender needs CLUSTER_ACTION,
 * since it may name any caller. The inner request is then authorized as that caller, from the caller's address.
 */
final class EnvelopeHandler implements ApiHandler<EnvelopeRequest, EnvelopeResponseData> {

    private final ApiHandlers forwarded;
    private final RequestCodec codec;
    private final PrincipalSerdes principals;
    private final BooleanSupplier active;

    /** @param active whether this node is the active controller */
    EnvelopeHandler(ApiHandlers forwarded, PrincipalSerdes principals, BooleanSupplier active) {
        this.forwarded = forwarded;
        this.codec = new RequestCodec(forwarded.versions());
        this.principals = principals;
        this.active = active;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.ENVELOPE;
    }

    @Override
    public AccessRule<EnvelopeRequest, EnvelopeResponseData> rule() {
        return AccessRule.cluster(AclOperation.CLUSTER_ACTION);
    }

    @Override
    public void handle(ApiRequest<EnvelopeRequest> envelope, ResponseCallback<EnvelopeResponseData> callback) {
        if (!active.getAsBoolean()) {
            throw Errors.NOT_CONTROLLER.exception();
        }
        RequestCodec.Decoded inner = codec.decode(envelope.body().requestData().duplicate());
        if (!inner.header().apiKey().forwardable) {
            throw new InvalidRequestException(inner.header().apiKey() + " can't be forwarded");
        }
        forwarded.dispatch(
                new ApiRequest<>(inner.header(), inner.body(), caller(envelope)),
                ResponseCallback.of(response -> callback.answer(wrap(inner, response)), error -> {
                    if (error instanceof NotControllerException || error instanceof AuthorizerNotReadyException) {
                        // This error is for the broker, which then tries again.
                        callback.fail(Errors.NOT_CONTROLLER.exception());
                    } else {
                        callback.answer(
                                wrap(inner, inner.body().getErrorResponse(error).data()));
                    }
                }));
    }

    private ApiRequest.Peer caller(ApiRequest<EnvelopeRequest> envelope) {
        ApiRequest.Peer broker = envelope.peer();
        return new ApiRequest.Peer(
                broker.connectionId(),
                address(envelope.body().clientAddress()),
                0,
                principals.deserialize(broker.listener(), envelope.body().requestPrincipal()),
                broker.listener(),
                broker.protocol(),
                ApiRequest.Software.UNKNOWN);
    }

    private static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (IOException e) {
            throw new InvalidRequestException(
                    "The envelope's client address has " + bytes.length + " bytes: expected 4 or 16.", e);
        }
    }

    private static EnvelopeResponseData wrap(RequestCodec.Decoded inner, ApiMessage response) {
        ResponseHeader header = inner.header().toResponseHeader();
        return new EnvelopeResponseData()
                .setResponseData(RequestUtils.serialize(
                        header.data(),
                        header.headerVersion(),
                        response,
                        inner.body().version()));
    }
}
