package dev.millrace.broker.login;

import java.util.Map;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Decides how each message of one connection is treated (KIP-43, KIP-152, KIP-368). Only {@link #onVerified} leads to
 * the state in which requests are served. After an exception the caller closes the connection. The exceptions have
 * Kafka's texts, which clients show to their users. Connection's loop only.
 *
 * <pre>
 *   Anonymous --SaslHandshake--> Exchanging --last token--> Session
 *                                    ^                         |
 *                                    +------SaslHandshake------+     if the session expires
 * </pre>
 */
public final class Login {

    /** SCRAM needs five messages if the client has to repeat ApiVersions in an older version. */
    static final int MESSAGES_MAX = 8;

    static final long REAUTHENTICATION_INTERVAL_MS_MIN = 1000;

    private static final long NEVER = Long.MAX_VALUE;

    /** The type of a message, as far as its first bytes tell. */
    public enum Message {
        API_VERSIONS,
        SASL_HANDSHAKE,
        SASL_AUTHENTICATE,
        OTHER
    }

    public enum Treatment {
        /** Pass the request to its handler. */
        SERVE,
        ANSWER_VERSIONS,
        HANDSHAKE,
        /** Verify the token in a SaslAuthenticate request. */
        TOKEN,
        /** Verify the whole frame: after version 0 of SaslHandshake, tokens have no header. */
        RAW_TOKEN,
        /** Close the connection without an answer. */
        CLOSE,
        /** Answer ILLEGAL_SASL_STATE, and close the connection. */
        REFUSE,
        /** Close the connection, because its session has ended. */
        EXPIRED
    }

    private sealed interface State {}

    private record Anonymous(boolean knowsVersions) implements State {}

    /** @param previous null for the first login */
    private record Exchanging(
            String mechanism, boolean raw, @Nullable Session previous) implements State {}

    private record Session(String mechanism, KafkaPrincipal principal, long expiresAtMs) implements State {}

    private final Map<String, Long> sessionMsMax;
    private State state = new Anonymous(false);
    private int messages;
    private long nextReauthenticationMs = Long.MIN_VALUE;

    /** @param sessionMsMax connections.max.reauth.ms of each enabled mechanism; no limit if not positive */
    public Login(Map<String, Long> sessionMsMax) {
        this.sessionMsMax = sessionMsMax;
    }

    /** Returns whether a client is logged in, and is not logging in again. */
    public boolean hasSession() {
        return state instanceof Session;
    }

    public boolean isReauthenticating() {
        return state instanceof Exchanging exchanging && exchanging.previous() != null;
    }

    public Treatment onMessage(Message message, long nowMs) {
        if (state instanceof Session session) {
            return inSession(session, message, nowMs);
        }
        if (++messages > MESSAGES_MAX) {
            return Treatment.CLOSE;
        }
        if (state instanceof Exchanging exchanging) {
            if (exchanging.raw()) {
                return Treatment.RAW_TOKEN;
            }
            return message == Message.SASL_AUTHENTICATE ? Treatment.TOKEN : Treatment.REFUSE;
        }
        return switch (message) {
            case API_VERSIONS -> ((Anonymous) state).knowsVersions() ? Treatment.CLOSE : Treatment.ANSWER_VERSIONS;
            case SASL_HANDSHAKE -> Treatment.HANDSHAKE;
            case SASL_AUTHENTICATE, OTHER -> Treatment.CLOSE;
        };
    }

    /** A handshake that may not start a login is served: its handler answers ILLEGAL_SASL_STATE. */
    private Treatment inSession(Session session, Message message, long nowMs) {
        if (message == Message.SASL_HANDSHAKE && session.expiresAtMs() != NEVER && nowMs >= nextReauthenticationMs) {
            nextReauthenticationMs = nowMs + REAUTHENTICATION_INTERVAL_MS_MIN;
            messages = 1;
            return Treatment.HANDSHAKE;
        }
        return nowMs > session.expiresAtMs() ? Treatment.EXPIRED : Treatment.SERVE;
    }

    /** Records that ApiVersions was answered without an error. */
    public void onVersionsAnswered() {
        state = new Anonymous(true);
    }

    /**
     * Starts an exchange of tokens.
     *
     * @throws UnsupportedSaslMechanismException if the mechanism is not enabled
     */
    public void onHandshake(String mechanism, short version) {
        state = new Exchanging(mechanism, version == 0, state instanceof Session session ? session : null);
        if (!sessionMsMax.containsKey(mechanism)) {
            throw new UnsupportedSaslMechanismException("Unsupported SASL mechanism " + mechanism);
        }
    }

    /**
     * Checks that a token may be verified.
     *
     * @throws SaslAuthenticationException if the client has changed its mechanism. A handshake's answer has no place for
     *     the message.
     */
    public void onToken() {
        Exchanging exchanging = (Exchanging) state;
        Session previous = exchanging.previous();
        if (previous != null && !previous.mechanism().equals(exchanging.mechanism())) {
            throw new SaslAuthenticationException("SASL mechanism '" + exchanging.mechanism()
                    + "' requested by client is not supported for re-authentication of mechanism '"
                    + previous.mechanism() + "'");
        }
    }

    /** Returns the error for credentials whose fault the client must not learn, such as an unknown user. */
    public SaslAuthenticationException invalidCredentials() {
        return new SaslAuthenticationException("Authentication failed during "
                + (isReauthenticating() ? "re-authentication" : "authentication")
                + " due to invalid credentials with SASL mechanism " + ((Exchanging) state).mechanism());
    }

    /**
     * Starts a session.
     *
     * @param credentialMsLeft null if the credential does not expire
     * @return the lifetime of the session; 0 if it has no limit
     * @throws SaslAuthenticationException if the principal has changed, or the credential has expired
     */
    public long onVerified(KafkaPrincipal principal, @Nullable Long credentialMsLeft, long nowMs) {
        Exchanging exchanging = (Exchanging) state;
        Session previous = exchanging.previous();
        if (previous != null && !previous.principal().equals(principal)) {
            throw new SaslAuthenticationException("Cannot change principals during re-authentication from "
                    + dotted(previous.principal()) + ": " + dotted(principal));
        }
        // A token within the allowed clock skew passes its check, but its session could not serve one request.
        if (credentialMsLeft != null && credentialMsLeft <= 0) {
            throw new SaslAuthenticationException("Authentication failed: the token has expired");
        }
        long configuredMs = sessionMsMax.getOrDefault(exchanging.mechanism(), 0L);
        long lifetimeMs =
                Math.min(configuredMs > 0 ? configuredMs : NEVER, credentialMsLeft == null ? NEVER : credentialMsLeft);
        boolean endless = lifetimeMs >= NEVER - Math.max(0, nowMs);
        state = new Session(exchanging.mechanism(), principal, endless ? NEVER : nowMs + lifetimeMs);
        return endless ? 0 : lifetimeMs;
    }

    private static String dotted(KafkaPrincipal principal) {
        return principal.getPrincipalType() + "." + principal.getName();
    }
}
