package dev.millrace.schemas.registry.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.schemas.registry.command.Commands;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.log.LogException;
import dev.millrace.schemas.registry.log.SchemaLog;
import dev.millrace.schemas.registry.model.Json;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.Methods;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes each request on a worker thread, and writes its answer or refusal. The server in front limits the size of a body. */
public final class RestHandler implements HttpHandler {

    private static final Logger LOG = LoggerFactory.getLogger(RestHandler.class);

    private final List<Route> routes = new ArrayList<>();

    public RestHandler(SchemaLog log, Commands commands) {
        routes.addAll(new SubjectRoutes(log, commands).routes());
        routes.addAll(new SchemaRoutes(log, commands.queries()).routes());
        routes.addAll(new CompatibilityRoutes(log, commands.registration()).routes());
        routes.addAll(new SettingRoutes(log, commands.settings()).routes());
        routes.add(Route.of("GET /", request -> Json.object())); // Health checks call it.
        // Confluent's newer clients ask for a topic's associations before they name its subject.
        Function<Request, JsonNode> none = request -> Json.array();
        routes.add(Route.of("GET /associations/subjects/{subject}", none));
        routes.add(Route.of("GET /associations/resources/{id}", none));
        routes.add(Route.of("GET /associations/resources/{namespace}/{name}", none));
    }

    public List<Operation> operations() {
        return routes.stream().map(Route::operation).toList();
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws IOException {
        if (exchange.isInIoThread()) {
            exchange.dispatch(this);
            return;
        }
        exchange.startBlocking();
        byte[] body = exchange.getInputStream().readAllBytes();
        exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, MediaTypes.PREFERRED);
        JsonNode answer;
        try {
            answer = answer(exchange, body);
        } catch (RegistryException e) {
            answer = refusal(exchange, e.code(), e.line());
        } catch (LogException e) {
            answer = refusal(exchange, codeOf(e.kind()), String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error("A request failed: method={} path={}", exchange.getRequestMethod(), exchange.getRequestURI(), e);
            answer = refusal(exchange, ErrorCode.INTERNAL, "The registry failed: the server's log has the cause");
        }
        byte[] bytes = Json.bytes(answer);
        exchange.setResponseContentLength(bytes.length);
        exchange.getResponseSender().send(ByteBuffer.wrap(bytes));
    }

    private JsonNode answer(HttpServerExchange exchange, byte[] body) {
        HeaderMap headers = exchange.getRequestHeaders();
        exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, MediaTypes.choose(headers.getFirst(Headers.ACCEPT)));
        String method = exchange.getRequestMethod().equals(Methods.HEAD)
                ? Methods.GET_STRING
                : exchange.getRequestMethod().toString();
        List<String> path = segments(exchange);
        List<String> allowed = new ArrayList<>();
        for (Route route : routes) {
            Optional<List<String>> variables = route.match(path);
            if (variables.isPresent() && route.method().equals(method)) {
                if (body.length > 0) {
                    MediaTypes.requireReadable(headers.getFirst(Headers.CONTENT_TYPE));
                }
                return route.action().apply(new Request(variables.get(), exchange.getQueryParameters(), body));
            } else if (variables.isPresent()) {
                allowed.add(route.method());
            }
        }
        String missing = "The registry has no route " + method + " " + exchange.getRequestURI();
        if (allowed.isEmpty()) {
            throw new RegistryException(ErrorCode.ROUTE_NOT_FOUND, missing);
        }
        exchange.getResponseHeaders().put(Headers.ALLOW, String.join(", ", allowed));
        throw new RegistryException(ErrorCode.METHOD_NOT_ALLOWED, missing + ": use " + String.join(" or ", allowed));
    }

    /** Splits the path before it decodes it, since a subject may contain a slash or a percent sign. */
    private static List<String> segments(HttpServerExchange exchange) {
        String[] raw = exchange.getRequestURI().split("/");
        int first = exchange.isHostIncludedInRequestURI() ? 3 : 1; // A proxy's request begins with http://host/.
        List<String> segments = new ArrayList<>();
        for (int i = first; i < raw.length; i++) {
            if (!raw[i].isEmpty() || !segments.isEmpty()) { // A client's URL may end with a slash.
                segments.add(decode(raw[i]));
            }
        }
        return segments;
    }

    private static String decode(String segment) {
        String problem = "The path is not URL-encoded UTF-8: encode '" + segment + "'";
        try {
            String decoded = URLDecoder.decode(segment.replace("+", "%2B"), UTF_8);
            if (decoded.indexOf('\uFFFD') >= 0) {
                throw new RegistryException(ErrorCode.BAD_REQUEST, problem);
            }
            return decoded;
        } catch (IllegalArgumentException e) {
            throw new RegistryException(ErrorCode.BAD_REQUEST, problem, e);
        }
    }

    private static ErrorCode codeOf(LogException.Kind kind) {
        return switch (kind) {
            case TIMEOUT -> ErrorCode.STORE_TIMED_OUT;
            case FOREIGN_OWNER -> ErrorCode.NOT_PERMITTED; // As for a read-only registry: clients don't retry.
            case FAILURE -> ErrorCode.STORE_FAILED;
        };
    }

    private static JsonNode refusal(HttpServerExchange exchange, ErrorCode code, String message) {
        exchange.setStatusCode(code.status());
        return Json.object().put("error_code", code.code()).put("message", message);
    }
}
