package dev.millrace.broker.network;

import dev.millrace.broker.sasl.NodeLogin;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;
import org.jspecify.annotations.Nullable;

/** Logs one outgoing connection in. Its pool's loop only. */
final class PeerLogin {

    /** Supported since Apache Kafka 2.2, and so by every KRaft node. */
    private static final short VERSION = 1;

    /** The rest of a session is left for the last request to arrive. */
    private static final double USED_PART_OF_SESSION = 0.8;

    private final PeerLogins node;
    private final NodeLogin.Exchange exchange;
    private final String address;
    private final Executor loop;
    private long lastTokenNanos;
    private long sessionMs;
    private boolean complete;

    PeerLogin(PeerLogins node, NodeLogin.Exchange exchange, String address, Executor loop) {
        this.node = node;
        this.exchange = exchange;
        this.address = address;
        this.loop = loop;
    }

    boolean isComplete() {
        return complete;
    }

    /** Returns whether the session ends soon, so that a new connection must take the next request. */
    boolean isEnding() {
        return sessionMs > 0
                && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastTokenNanos)
                        >= sessionMs * USED_PART_OF_SESSION;
    }

    AbstractRequest handshake() {
        return new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism(node.mechanism()), VERSION);
    }

    /** Takes the answer to the handshake or to a token. Continues with the connection, on its loop. */
    void onResponse(AbstractResponse response, PeerConnection connection) {
        CompletableFuture<byte @Nullable []> next;
        try {
            byte[] challenge = challengeOf(response);
            next = CompletableFuture.supplyAsync(() -> exchange.respond(challenge), node.threads);
        } catch (SaslAuthenticationException e) {
            connection.close(node.onRefused(address, e));
            return;
        }
        next.whenComplete((token, error) -> loop.execute(() -> connection.run(() -> {
            if (error != null) {
                connection.close(node.onRefused(address, error.getCause() == null ? error : error.getCause()));
            } else if (token == null) {
                complete = true;
                node.onAccepted(address);
                connection.onLoggedIn();
            } else {
                lastTokenNanos = System.nanoTime();
                connection.write(
                        new SaslAuthenticateRequest(new SaslAuthenticateRequestData().setAuthBytes(token), VERSION));
            }
        })));
    }

    private byte[] challengeOf(AbstractResponse response) {
        if (response instanceof SaslHandshakeResponse handshake) {
            return switch (handshake.error()) {
                case NONE -> new byte[0];
                case UNSUPPORTED_SASL_MECHANISM ->
                    throw new SaslAuthenticationException(
                            "its sasl.enabled.mechanisms are " + String.join(",", handshake.enabledMechanisms()));
                default -> throw new SaslAuthenticationException("its listener does not use SASL");
            };
        }
        SaslAuthenticateResponse answer = (SaslAuthenticateResponse) response;
        if (answer.error() != Errors.NONE) {
            throw new SaslAuthenticationException(
                    answer.errorMessage() == null ? answer.error().message() : answer.errorMessage());
        }
        sessionMs = answer.sessionLifetimeMs();
        return answer.saslAuthBytes();
    }
}
