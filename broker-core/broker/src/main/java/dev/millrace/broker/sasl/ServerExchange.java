package dev.millrace.broker.sasl;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;

/** Verifies the tokens of one login with Kafka's server of the mechanism, one at a time, on the mechanism's threads. */
public final class ServerExchange {

    /** A SCRAM server keeps the first message until the second, and no memory limit counts it then. */
    static final int SCRAM_BYTES_MAX = 4096;

    /** A client confirms a refused OAuth token with this (RFC 7628). */
    private static final byte[] CONFIRMATION = {1};

    /** Bounds an error that quotes the client's input. */
    private static final int MESSAGE_CHARS_MAX = 1024;

    /** The result of a token. */
    public sealed interface Outcome {}

    /** The client must send another token. */
    @SuppressWarnings("ArrayRecordComponent") // passed on once, and never compared
    public record Challenge(byte[] reply) implements Outcome {}

    /** @param expiresAtMs by the wall clock; null if the credential does not expire */
    @SuppressWarnings("ArrayRecordComponent") // passed on once, and never compared
    public record Verified(
            byte[] reply,
            KafkaPrincipal principal,
            @Nullable Long expiresAtMs) implements Outcome {}

    /** @param message for the client; null if it must not learn the reason */
    public record Refused(@Nullable String message) implements Outcome {}

    private final ServerMechanism mechanism;
    private final Function<SaslServer, KafkaPrincipal> principals;
    private @Nullable SaslServer server;
    private @Nullable ScramCredential scramCredential;
    private @Nullable Runnable queued;
    private volatile @Nullable String user;
    private volatile @Nullable String fault;

    ServerExchange(ServerMechanism mechanism, Function<SaslServer, KafkaPrincipal> principals) {
        this.mechanism = mechanism;
        this.principals = principals;
    }

    /** Returns the name that the client has claimed; null if it is not known. */
    public @Nullable String user() {
        return user;
    }

    /** Returns why the credentials were refused, for the operator only; null if they were not. */
    public @Nullable String fault() {
        return fault;
    }

    /** @param onOutcome runs on one of the mechanism's threads */
    public void verify(byte[] token, Consumer<Outcome> onOutcome) {
        Runnable task = () -> onOutcome.accept(outcomeOf(token));
        queued = task;
        mechanism.threads.execute(task);
    }

    /** Frees the last token after its outcome. Same thread as {@link #verify}. */
    public void forgetToken() {
        queued = null;
    }

    /** Drops a token that still waits for a thread. Same thread as {@link #verify}. */
    public void cancel() {
        if (queued != null) {
            mechanism.threads.remove(queued);
        }
    }

    private Outcome outcomeOf(byte[] token) {
        try {
            return evaluate(token);
        } catch (SaslAuthenticationException e) {
            String message = String.valueOf(e.getMessage());
            return refused(message, message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX)));
        } catch (SaslException e) {
            // Its message can quote the client's token.
            return refused(user == null ? "the message is malformed" : "wrong password", null);
        } catch (StackOverflowError e) {
            // The regular expressions of Kafka's parsers recurse for each part of a message.
            return refused("the message is malformed", null);
        } catch (RuntimeException | LinkageError | NoSuchAlgorithmException e) {
            return refused("the check has failed: " + e, null);
        }
    }

    /** The first reason is the most exact one. */
    private Refused refused(String reason, @Nullable String message) {
        if (fault == null) {
            fault = reason;
        }
        return new Refused(message);
    }

    private Outcome evaluate(byte[] token) throws SaslException, NoSuchAlgorithmException {
        if (server == null) {
            server = newServer();
        }
        if (server instanceof ScramServer && token.length > SCRAM_BYTES_MAX) {
            return refused("a SCRAM message has more than " + SCRAM_BYTES_MAX + " bytes", null);
        }
        // Kafka's OAuth server would take another token after a refused one, without the delay of a failed login.
        byte[] reply = server.evaluateResponse(fault == null ? token : CONFIRMATION);
        if (!server.isComplete()) {
            return new Challenge(reply);
        }
        Object expiry =
                server.getNegotiatedProperty(SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY);
        user = server.getAuthorizationID();
        return new Verified(reply, principals.apply(server), (Long) expiry);
    }

    private SaslServer newServer() throws NoSuchAlgorithmException {
        String name = mechanism.settings.mechanism;
        return switch (name) {
            case MechanismSettings.PLAIN -> new PlainSaslServer(new Callbacks());
            case MechanismSettings.OAUTHBEARER -> new OAuthBearerSaslServer(new Callbacks());
            default ->
                new ScramServer(
                        ScramMechanism.forMechanismName(name),
                        new Callbacks(),
                        () -> Objects.requireNonNull(scramCredential));
        };
    }

    /** Passes the server's callbacks to the mechanism's check, and notes their results. */
    private final class Callbacks implements AuthenticateCallbackHandler {

        @Override
        public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
            if (callbacks[0] instanceof NameCallback name) {
                user = name.getDefaultName();
            }
            try {
                fault = mechanism.check.handle(callbacks);
            } catch (IOException | RuntimeException | LinkageError e) {
                fault = "the check has failed: " + e;
                throw e;
            }
            if (callbacks[callbacks.length - 1] instanceof ScramCredentialCallback scram) {
                scramCredential = scram.scramCredential();
            }
            if (fault == null && callbacks[0] instanceof OAuthBearerValidatorCallback token && token.token() == null) {
                fault = "the token is refused: " + token.errorStatus();
            }
        }

        @Override
        public void configure(Map<String, ?> configs, String saslMechanism, List<AppConfigurationEntry> jaas) {}

        @Override
        public void close() {}
    }
}
