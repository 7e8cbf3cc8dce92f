package dev.millrace.server.http.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.server.http.Audit;
import dev.millrace.server.http.Gate;
import dev.millrace.server.http.Refusal;
import dev.millrace.server.http.Route;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * Admits only the converters, jobs and console of this process, by a password that exists in its memory alone. They reach
 * their registry in this way without a user or a certificate. Thread-safe.
 */
public final class OwnClientsGate implements Gate {

    private static final int PASSWORD_BYTES = 24;

    private final String userInfo;
    private final byte[] authorization;

    public OwnClientsGate() {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        KnownSecrets.OF_PROCESS.add(KnownSecrets.Use.RUNNING, List.of(password));
        userInfo = "millrace:" + password;
        authorization = ("Basic " + Base64.getEncoder().encodeToString(userInfo.getBytes(UTF_8))).getBytes(UTF_8);
    }

    /** Returns the URL with the password in it. */
    public String withPassword(String url) {
        return url.replace("://", "://" + userInfo + "@");
    }

    @Override
    public void admit(HttpServerExchange exchange, Route route, HttpHandler next) throws Exception {
        String sent = exchange.getRequestHeaders().getFirst(Headers.AUTHORIZATION);
        if (sent != null && MessageDigest.isEqual(authorization, sent.getBytes(UTF_8))) {
            next.handleRequest(exchange);
        } else {
            String message = "This port is for the server's own clients: call the address in its settings";
            Audit.route(exchange, null, message);
            Refusal.send(exchange, StatusCodes.FORBIDDEN, message);
        }
    }
}
