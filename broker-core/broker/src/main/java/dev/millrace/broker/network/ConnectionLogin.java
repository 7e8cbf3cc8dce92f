package dev.millrace.broker.network;

import dev.millrace.broker.audit.AuditLog;
import dev.millrace.broker.login.Login;
import dev.millrace.broker.network.memory.AllocationFailedException;
import dev.millrace.broker.network.tls.TlsSessions;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.sasl.ServerExchange;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.wire.RequestCodec;
import dev.millrace.broker.wire.ResponseCodec;
import dev.millrace.broker.wire.ResponseFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the decisions of a connection's {@link Login}. It takes one message at a time, and the connection reads
 * nothing until the answer is written. It writes past the {@link ResponseQueue}, which is empty: a handshake waits for
 * the answers to all earlier requests. Connection's loop only.
 */
final class ConnectionLogin {

    /** For each message of the first login: a Java consumer advances its logins only while the application polls. */
    static final long MESSAGE_MS_MAX = 15_000;

    /** A request in place of a token is decoded, to answer it, only up to this size. */
    private static final int REFUSED_BYTES_MAX = 16 << 10;

    private final Connection connection;
    private final ChannelHandlerContext context;
    private final ListenerLogins listener;
    private final ApiHandlers table;
    private final RequestCodec codec;
    private final Login login;

    private @Nullable ServerExchange exchange;
    private @Nullable String mechanism;
    private @Nullable Future<?> timer;
    private int bytesHeld;
    private boolean busy;
    private boolean ended;

    ConnectionLogin(Connection connection, ChannelHandlerContext context, ListenerLogins listener, ApiHandlers table) {
        this.connection = connection;
        this.context = context;
        this.listener = listener;
        this.table = table;
        this.codec = new RequestCodec(table.versions());
        this.login = new Login(listener.mechanisms.sessionMsMax());
    }

    /** Starts the time limit for the next message. */
    void awaitMessage() {
        setTimer(() -> fail("the login has made no progress for " + MESSAGE_MS_MAX + " ms", () -> {}), MESSAGE_MS_MAX);
    }

    /** Returns whether the connection must not take another frame. */
    boolean isBusy() {
        return busy;
    }

    /** Returns the size of the message in progress. */
    int bytesHeld() {
        return bytesHeld;
    }

    /** Returns whether the frame is a request for the handlers. Otherwise takes it over, and releases it. */
    boolean admits(ByteBuf frame) {
        short key = frame.readableBytes() < Short.BYTES ? -1 : frame.getShort(frame.readerIndex());
        Login.Treatment treatment = login.onMessage(messageOf(key), nowMs());
        if (treatment == Login.Treatment.SERVE) {
            return true;
        }
        busy = true;
        bytesHeld = frame.readableBytes();
        connection.onLoginMessage();
        if (!login.hasSession() && !login.isReauthenticating()) {
            awaitMessage();
        }
        try {
            treat(treatment, key, frame);
        } catch (ApiException e) {
            // Only decoding throws. Its message can quote the frame, which may be a password without a header.
            fail("a malformed request, or an unsupported version: " + nameOf(key), () -> {});
        } finally {
            frame.release();
        }
        return false;
    }

    private static Login.Message messageOf(short key) {
        if (key == ApiKeys.SASL_HANDSHAKE.id) {
            return Login.Message.SASL_HANDSHAKE;
        }
        if (key == ApiKeys.SASL_AUTHENTICATE.id) {
            return Login.Message.SASL_AUTHENTICATE;
        }
        return key == ApiKeys.API_VERSIONS.id ? Login.Message.API_VERSIONS : Login.Message.OTHER;
    }

    private static String nameOf(short key) {
        return ApiKeys.hasId(key) ? ApiKeys.forId(key).name() : "unknown";
    }

    private void treat(Login.Treatment treatment, short key, ByteBuf frame) {
        switch (treatment) {
            case ANSWER_VERSIONS -> answerVersions(decode(frame));
            case HANDSHAKE -> handshake(decode(frame));
            case TOKEN -> {
                RequestCodec.Decoded request = decode(frame);
                verify(((SaslAuthenticateRequest) request.body()).data().authBytes(), request.header());
            }
            case RAW_TOKEN -> verify(ByteBufUtil.getBytes(frame), null);
            case REFUSE -> refuse(key, frame);
            case CLOSE -> fail("a request before the login: " + nameOf(key), () -> {});
            case EXPIRED -> {
                listener.counts.expired().increment();
                connection.closeFor("its session has expired (connections.max.reauth.ms, or the token's lifetime)");
            }
            case SERVE -> throw new IllegalArgumentException("The connection serves requests");
        }
    }

    private RequestCodec.Decoded decode(ByteBuf frame) {
        // The messages of a login have no lists, and their size has its own limit.
        if (RequestCodec.cost(frame.nioBuffer(), Math.max(REFUSED_BYTES_MAX, frame.readableBytes()))
                > LargeRequests.UNCOUNTED_BYTES_MAX) {
            throw new InvalidRequestException("too many entries before the login");
        }
        return AllocationFailedException.allocate(() -> codec.decode(frame.nioBuffer()));
    }

    private void answerVersions(RequestCodec.Decoded request) {
        ApiVersionsRequest body = (ApiVersionsRequest) request.body();
        connection.onSoftware(ApiRequest.Software.of(body));
        table.dispatch(
                new ApiRequest<>(request.header(), body, connection.peer()),
                ResponseCallback.of(
                        versions -> {
                            login.onVersionsAnswered();
                            continueAfter(write(request.header(), body.version(), versions));
                        },
                        error -> continueAfter(write(
                                request.header(),
                                body.version(),
                                body.getErrorResponse(0, error).data()))));
    }

    private void handshake(RequestCodec.Decoded request) {
        RequestHeader header = request.header();
        String wanted = ((SaslHandshakeRequest) request.body()).data().mechanism();
        SaslHandshakeResponseData answer = new SaslHandshakeResponseData()
                .setMechanisms(List.copyOf(listener.mechanisms.sessionMsMax().keySet()));
        mechanism = wanted;
        try {
            login.onHandshake(wanted, header.apiVersion());
        } catch (UnsupportedSaslMechanismException e) {
            answer.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code());
            fail("the mechanism is not in sasl.enabled.mechanisms", () -> write(header, answer));
            return;
        }
        ApiRequest.Peer peer = connection.peer();
        SSLSession tls = TlsSessions.of(context.channel());
        exchange = listener.mechanisms.newExchange(wanted, server -> listener.principal(server, peer, tls));
        continueAfter(write(header, answer));
    }

    /** @param header null for a raw token */
    private void verify(byte[] token, @Nullable RequestHeader header) {
        try {
            login.onToken();
        } catch (SaslAuthenticationException e) {
            refuseToken(header, e);
            return;
        }
        Objects.requireNonNull(exchange)
                .verify(token, outcome -> connection.onLoop(() -> onOutcome(outcome, header), () -> {}));
    }

    private void onOutcome(ServerExchange.Outcome outcome, @Nullable RequestHeader header) {
        if (ended) {
            return;
        }
        Objects.requireNonNull(exchange).forgetToken();
        if (outcome instanceof ServerExchange.Challenge challenge) {
            continueAfter(writeToken(header, challenge.reply(), 0));
        } else if (outcome instanceof ServerExchange.Verified verified) {
            onVerified(verified, header);
        } else {
            String message = ((ServerExchange.Refused) outcome).message();
            refuseToken(
                    header, message == null ? login.invalidCredentials() : new SaslAuthenticationException(message));
        }
    }

    private void onVerified(ServerExchange.Verified verified, @Nullable RequestHeader header) {
        boolean renewed = login.isReauthenticating();
        Long expiresAtMs = verified.expiresAtMs();
        long lifetimeMs;
        try {
            lifetimeMs = login.onVerified(
                    verified.principal(),
                    expiresAtMs == null ? null : expiresAtMs - System.currentTimeMillis(),
                    nowMs());
        } catch (SaslAuthenticationException e) {
            refuseToken(header, e);
            return;
        }
        (renewed ? listener.counts.renewed() : listener.counts.succeeded()).increment();
        exchange = null;
        stopTimer();
        connection.onLoggedIn(verified.principal());
        continueAfter(writeToken(header, verified.reply(), lifetimeMs));
    }

    private void refuseToken(@Nullable RequestHeader header, SaslAuthenticationException error) {
        fail(String.valueOf(error.getMessage()), () -> {
            if (header != null) {
                write(
                        header,
                        new SaslAuthenticateResponseData()
                                .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                                .setErrorMessage(error.getMessage()));
            }
        });
    }

    private void refuse(short key, ByteBuf frame) {
        String message = "Unexpected Kafka request of type " + nameOf(key) + " during SASL authentication.";
        RequestCodec.Decoded request = frame.readableBytes() <= REFUSED_BYTES_MAX ? decode(frame) : null;
        AbstractResponse answer =
                request == null ? null : request.body().getErrorResponse(0, new IllegalSaslStateException(message));
        if (request == null || answer == null) {
            fail(message, () -> {});
            return;
        }
        RequestHeader header = request.header();
        short version = request.body().version();
        fail(message, () -> write(header, version, answer.data()));
    }

    /** Closes the connection after connection.failed.authentication.delay.ms, and stays busy until then. */
    private void fail(String reason, Runnable lastAnswer) {
        busy = true;
        report(reason);
        setTimer(
                () -> {
                    lastAnswer.run();
                    context.close();
                },
                listener.failureDelayMs);
    }

    /** Counts and logs the failure, once. */
    private void report(String reason) {
        if (ended) {
            return;
        }
        ended = true;
        (login.isReauthenticating() ? listener.counts.renewalsFailed() : listener.counts.failed()).increment();
        ApiRequest.Peer peer = connection.peer();
        String fault = exchange == null ? null : exchange.fault();
        AuditLog.refused(
                AuditLog.Kind.LOGIN,
                "user",
                exchange == null ? null : exchange.user(),
                "from",
                peer.address().getHostAddress(),
                "listener",
                peer.listener(),
                "mechanism",
                mechanism,
                "reason",
                fault == null ? reason : fault);
    }

    void onClosed() {
        stopTimer();
        if (exchange != null) {
            exchange.cancel();
            // A client may leave without confirming that its OAuth token was refused.
            String fault = exchange.fault();
            if (fault != null) {
                report(fault);
            }
        }
        ended = true;
        bytesHeld = 0;
    }

    private ChannelFuture writeToken(@Nullable RequestHeader header, byte[] token, long lifetimeMs) {
        if (header == null) {
            return context.writeAndFlush(context.alloc()
                    .buffer(Integer.BYTES + token.length)
                    .writeInt(token.length)
                    .writeBytes(token));
        }
        return write(
                header, new SaslAuthenticateResponseData().setAuthBytes(token).setSessionLifetimeMs(lifetimeMs));
    }

    private ChannelFuture write(RequestHeader header, ApiMessage answer) {
        return write(header, header.apiVersion(), answer);
    }

    private ChannelFuture write(RequestHeader header, short version, ApiMessage answer) {
        ChannelFuture last = context.newSucceededFuture();
        for (ResponseFrame.Piece piece : ResponseCodec.encode(header, version, answer, context.alloc(), 0)
                .pieces()) {
            last = context.write(((ResponseFrame.Bytes) piece).buffer());
        }
        context.flush();
        return last;
    }

    private void continueAfter(ChannelFuture written) {
        written.addListener(result -> connection.run(() -> {
            if (!result.isSuccess()) {
                context.close();
            } else if (!ended) {
                busy = false;
                bytesHeld = 0;
                connection.onLoginAnswered();
            }
        }));
    }

    private void setTimer(Runnable task, long delayMs) {
        stopTimer();
        timer = connection.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
