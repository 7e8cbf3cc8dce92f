package dev.millrace.server.http.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.server.http.Audit;
import dev.millrace.server.http.Https;
import dev.millrace.server.http.Later;
import dev.millrace.server.http.Refusal;
import dev.millrace.server.login.Credential;
import dev.millrace.server.login.Denial;
import dev.millrace.server.login.Login;
import dev.millrace.server.login.Logins;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import java.io.IOException;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Finds the credential of a request, has it verified, and answers the request if that fails. Thread-safe. */
final class Authentication {

    /** Continues a request whose client has logged in. */
    interface Next {
        void handle(Login login) throws Exception;
    }

    private static final int TOKEN_LENGTH_MAX = 32 << 10;
    private static final String IDLE_SECONDS = "X-Millrace-Idle";
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,9}");

    private final Logins logins;
    private final @Nullable Https https;

    Authentication(Logins logins, @Nullable Https https) {
        this.logins = logins;
        this.https = https;
    }

    /**
     * Identifies the client by its session, else by its Authorization header, else by its certificate.
     *
     * @return false when the request has none of them, and is unanswered
     */
    boolean identify(HttpServerExchange exchange, Next next) throws Exception {
        Optional<CompletableFuture<Login>> session =
                SessionCookie.read(exchange).flatMap(id -> logins.resume(id, idleMs(exchange)));
        if (session.isPresent()) {
            await(exchange, session.get(), null, next);
            return true;
        }
        Optional<Credential> credential;
        try {
            credential = ofHeader(exchange).or(() -> ofCertificate(exchange));
        } catch (Denial denial) {
            deny(exchange, denial, null);
            return true;
        }
        if (credential.isPresent()) {
            logIn(exchange, credential.get(), next);
        }
        return credential.isPresent();
    }

    void logIn(HttpServerExchange exchange, Credential credential, Next next) throws Exception {
        String user = credential instanceof Credential.Password password ? password.user() : null;
        await(exchange, logins.logIn(credential, exchange.getSourceAddress().getAddress()), user, next);
    }

    private static void await(
            HttpServerExchange exchange, CompletableFuture<Login> result, @Nullable String user, Next next)
            throws Exception {
        Later.when(result, exchange, same -> {
            Login login;
            try {
                login = result.join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof Denial denial)) {
                    throw e;
                }
                deny(exchange, denial, user);
                return;
            }
            next.handle(login);
        });
    }

    private static long idleMs(HttpServerExchange exchange) {
        String seconds = exchange.getRequestHeaders().getFirst(IDLE_SECONDS);
        return seconds != null && SECONDS.matcher(seconds).matches() ? Long.parseLong(seconds) * 1000 : 0;
    }

    static boolean hasToken(HttpServerExchange exchange) {
        String header = exchange.getRequestHeaders().getFirst(Headers.AUTHORIZATION);
        return header != null && header.toLowerCase(Locale.ROOT).startsWith("bearer ");
    }

    private static Optional<Credential> ofHeader(HttpServerExchange exchange) {
        String header = exchange.getRequestHeaders().getFirst(Headers.AUTHORIZATION);
        if (header == null) {
            return Optional.empty();
        }
        String value = header.substring(header.indexOf(' ') + 1).strip();
        if (hasToken(exchange)) {
            if (value.length() > TOKEN_LENGTH_MAX) {
                throw Denial.refused("The token has more than " + TOKEN_LENGTH_MAX + " characters: get a shorter one");
            }
            return Optional.of(new Credential.Token(value));
        }
        if (SessionCookie.isFromConsole(exchange)) {
            return Optional.empty(); // A browser repeats a password that it has once asked for, also after a logout.
        }
        if (!header.toLowerCase(Locale.ROOT).startsWith("basic ")) {
            throw Denial.refused("The Authorization header has an unknown scheme: use Basic or Bearer");
        }
        String[] parts = decode(value).split(":", 2);
        if (parts.length < 2) {
            throw Denial.refused("The Authorization header is malformed: send USER:PASSWORD in Base64");
        }
        return Optional.of(new Credential.Password(parts[0], parts[1]));
    }

    /** Returns the empty text for other text than Base64. */
    private static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), UTF_8);
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }

    private Optional<Credential> ofCertificate(HttpServerExchange exchange) {
        SSLSession session = exchange.getConnection().getSslSession();
        return https == null || session == null
                ? Optional.empty()
                : https.principal(session, exchange.getSourceAddress().getAddress())
                        .map(Credential.Certificate::new);
    }

    private static void deny(HttpServerExchange exchange, Denial denial, @Nullable String user) throws IOException {
        String message = String.valueOf(denial.getMessage());
        if (denial.kind() != Denial.Kind.UNAVAILABLE) {
            Audit.login(exchange, user, message);
        }
        if (denial.kind() == Denial.Kind.REFUSED) {
            challenge(exchange, message);
        } else {
            exchange.getResponseHeaders().put(Headers.RETRY_AFTER, denial.waitSeconds());
            boolean delayed = denial.kind() == Denial.Kind.DELAYED;
            Refusal.send(exchange, delayed ? StatusCodes.TOO_MANY_REQUESTS : StatusCodes.SERVICE_UNAVAILABLE, message);
        }
    }

    /** Asks for a login. The console has its own form, and Basic would open the browser's. */
    static void challenge(HttpServerExchange exchange, String message) throws IOException {
        boolean withoutBasic = SessionCookie.isFromConsole(exchange) || hasToken(exchange);
        exchange.getResponseHeaders()
                .put(
                        Headers.WWW_AUTHENTICATE,
                        withoutBasic ? "Bearer realm=\"Millrace\"" : "Basic realm=\"Millrace\", charset=\"UTF-8\"");
        Refusal.send(exchange, StatusCodes.UNAUTHORIZED, message);
    }
}
