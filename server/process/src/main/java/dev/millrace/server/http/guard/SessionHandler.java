package dev.millrace.server.http.guard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.millrace.server.http.JsonAnswer;
import dev.millrace.server.http.Refusal;
import dev.millrace.server.login.Credential;
import dev.millrace.server.login.Login;
import dev.millrace.server.login.Logins;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import java.io.IOException;

/** Serves the console's session: POST logs in, GET names the user, and DELETE logs out. Thread-safe. */
final class SessionHandler implements HttpHandler {

    static final String LOG_IN = "You are not logged in, or your session has ended: log in";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Logins logins;
    private final Authentication authentication;

    SessionHandler(Logins logins, Authentication authentication) {
        this.logins = logins;
        this.authentication = authentication;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        switch (exchange.getRequestMethod().toString()) {
            case "GET", "HEAD" -> {
                if (!authentication.identify(exchange, login -> describe(exchange, login))) {
                    describeStranger(exchange);
                }
            }
            case "POST" ->
                exchange.getRequestReceiver()
                        .receiveFullBytes((same, body) -> exchange.dispatch(next -> logIn(exchange, parse(body))));
            case "DELETE" -> {
                SessionCookie.read(exchange).ifPresent(logins::closeSession);
                SessionCookie.remove(exchange);
                exchange.setStatusCode(StatusCodes.NO_CONTENT).endExchange();
            }
            default -> {
                exchange.getResponseHeaders().put(Headers.ALLOW, "GET, HEAD, POST, DELETE");
                Refusal.send(exchange, StatusCodes.METHOD_NOT_ALLOWED, "A session takes GET, POST and DELETE");
            }
        }
    }

    /** A browser logs each 401 as an error, so the page asks for a plain answer. */
    private static void describeStranger(HttpServerExchange exchange) throws IOException {
        if (exchange.getQueryParameters().containsKey("optional")) {
            JsonAnswer.send(
                    exchange, JSON.createObjectNode().put("logins", true).putNull("user"));
        } else {
            Authentication.challenge(exchange, LOG_IN);
        }
    }

    private void logIn(HttpServerExchange exchange, JsonNode body) throws Exception {
        String user = body.path("user").textValue();
        String password = body.path("password").textValue();
        if (user == null || password == null) {
            Refusal.send(exchange, StatusCodes.BAD_REQUEST, "The body must be {\"user\": text, \"password\": text}");
            return;
        }
        var credential = new Credential.Password(user, password);
        authentication.logIn(exchange, credential, login -> {
            String sessionId = logins.openSession(credential);
            SessionCookie.read(exchange).ifPresent(logins::closeSession);
            SessionCookie.write(exchange, sessionId);
            describe(exchange, login);
        });
    }

    /** The parser's message is dropped, because it quotes the body. */
    private static JsonNode parse(byte[] body) {
        try {
            return JSON.readTree(body);
        } catch (IOException malformed) {
            return MissingNode.getInstance();
        }
    }

    private void describe(HttpServerExchange exchange, Login login) throws IOException {
        String role = login.caller(exchange.getSourceAddress().getAddress().getHostAddress())
                .map(caller -> caller.role().toString())
                .orElse(null);
        JsonNode answer = JSON.createObjectNode()
                .put("logins", true)
                .put("user", login.principal().getName())
                .put("role", role)
                .put("login", login.credential().kind())
                .put("idleTimeoutMs", logins.settings().sessionIdleMsMax());
        JsonAnswer.send(exchange, answer);
    }
}
