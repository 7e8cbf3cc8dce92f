package dev.millrace.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.schemas.client.HttpTransport.Answer;
import java.net.URLEncoder;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends any request of Confluent's protocol, with the login, TLS and failover of a client. For tools. Any thread. */
public final class RegistryRequests {

    /** The statuses that concern one request, and not the address or the login. */
    private static final Set<Integer> OF_REQUEST = Set.of(404, 409, 413, 422);

    /** An answer. Unless its status is 200, its body has {@code error_code} and {@code message}. */
    public record Reply(int status, JsonNode body) {}

    private final HttpTransport transport;

    public RegistryRequests(RegistryConfig config) {
        this.transport = new HttpTransport(config);
    }

    /** Returns a subject as a segment of a path. */
    public static String encode(String subject) {
        return subject.matches("\\.+")
                ? subject.replace(".", "%2E")
                : URLEncoder.encode(subject, UTF_8).replace("+", "%20");
    }

    /**
     * Sends a request.
     *
     * @throws RegistryRefusedException when the login is refused, or the answer is not a registry's
     * @throws RegistryUnavailableException when no address answers
     */
    public Reply send(String method, String path, @Nullable JsonNode body) {
        Answer answer = transport.send(
                method, path, body == null ? null : body.toString().getBytes(UTF_8));
        JsonNode json = HttpRegistry.json(answer);
        // Other servers answer 404 in the same form, but without a code of their own.
        boolean isOwnError =
                OF_REQUEST.contains(answer.status()) && json.path("error_code").asInt(404) != 404;
        if (answer.status() == 200 ? json.isMissingNode() : !isOwnError) {
            throw HttpRegistry.refusal(answer, "the request");
        }
        return new Reply(answer.status(), json);
    }
}
