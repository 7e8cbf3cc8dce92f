package dev.millrace.cli.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.access.HttpLogin;
import dev.millrace.cli.access.LoginFile;
import dev.millrace.connect.rest.ErrorMapper;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends JSON requests to a worker of Millrace or Kafka Connect. Failed requests throw {@link RestException}. One thread. */
public final class RestClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** Longer than the 90 s after which Kafka Connect answers with its own error. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(2);

    private static final int BUSY_ATTEMPTS_MAX = 60;
    private static final long BUSY_BACKOFF_MS = 500;
    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);

    private final WorkerAddress address;
    private final HttpClient http;
    private final @Nullable Supplier<String> authorization;
    private final String loginRefusal;
    private @Nullable Boolean millrace;

    /** Creates a client for an address that the user has chosen. */
    public RestClient(String url, LoginFile login) {
        this(url, login.http(url, true));
    }

    /** Creates a client. A login in the URL has precedence. */
    public RestClient(String url, HttpLogin login) {
        this.address = WorkerAddress.parse(url);
        String ofUrl = address.authorization();
        this.authorization = ofUrl == null ? login.authorization().orElse(null) : () -> ofUrl;
        this.loginRefusal = ofUrl == null ? login.refusal() : "refuses the login in its URL: correct USER:PASSWORD@";
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER) // A redirect could take the login to another host.
                .connectTimeout(CONNECT_TIMEOUT);
        if (address.usesTls()) {
            login.tls().ifPresent(builder::sslContext);
        }
        this.http = builder.build();
    }

    /** Returns the path of these segments, each encoded. */
    public static String path(String... segments) {
        return Stream.of(segments)
                .map(segment -> {
                    if (segment.matches("\\.{0,2}")) {
                        throw new UserError("'" + segment + "' is no name: check the arguments");
                    }
                    return "/" + encode(segment);
                })
                .collect(Collectors.joining());
    }

    /** Encodes a path segment or the value of a query parameter. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Binds an answer to a record. Unknown fields are ignored. */
    public static <T> T as(JsonNode answer, Class<T> type) {
        return JSON.convertValue(answer, type);
    }

    /** Returns the URL without credentials. */
    public String url() {
        return address.url();
    }

    /** Returns whether the worker has Millrace's own routes. */
    public boolean isMillrace() {
        if (millrace == null) {
            millrace = find("/deploy").filter(answer -> answer.has("version")).isPresent();
        }
        return millrace;
    }

    /** Refuses a feature that Kafka Connect's API can't serve. */
    public void requireMillrace(String feature) {
        if (!isMillrace()) {
            throw new UserError(feature + " needs a Millrace worker: " + address + " has only Kafka Connect's API");
        }
    }

    public JsonNode get(String path) {
        return send("GET", path, null);
    }

    /** Returns the answer to a GET; empty for status 404. */
    public Optional<JsonNode> find(String path) {
        try {
            return Optional.of(get(path));
        } catch (RestException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the answer; a missing node if it has no body. Repeats a request while the worker is {@link Code#BUSY}. */
    public JsonNode send(String method, String path, @Nullable Object body) {
        return send(method, path, body, REQUEST_TIMEOUT);
    }

    /** Sends a request with its own timeout. A byte array is sent as it is, and any other body as JSON. */
    public JsonNode send(String method, String path, @Nullable Object body, Duration timeout) {
        return json(exchange(request(method, path, body, timeout).build()));
    }

    /** Returns the answer to a GET of plain text. */
    public String text(String path, Duration timeout) {
        return exchange(request("GET", path, null, timeout)
                        .setHeader("Accept", "text/plain, application/json")
                        .build())
                .body();
    }

    private HttpResponse<String> exchange(HttpRequest request) {
        try {
            for (int attempt = 1; ; attempt++) {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() / 100 == 2) {
                    return response;
                }
                Problem refusal = refusal(response);
                if (refusal.code() != Code.BUSY || attempt == BUSY_ATTEMPTS_MAX) {
                    throw new RestException(response.statusCode(), refusal, null);
                }
                Thread.sleep(BUSY_BACKOFF_MS);
            }
        } catch (IOException e) {
            throw ConnectionFailure.of(address, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RestException(RestException.NO_ANSWER, "the request to " + address + " was interrupted", e);
        }
    }

    private HttpRequest.Builder request(String method, String path, @Nullable Object body, Duration timeout) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address.url() + path))
                .timeout(timeout)
                .header("Accept", "application/json")
                .header("Content-Type", body instanceof byte[] ? "application/octet-stream" : "application/json")
                .method(method, publisher(body));
        if (authorization != null) {
            request.header("Authorization", authorization.get());
        }
        return request;
    }

    private static HttpRequest.BodyPublisher publisher(@Nullable Object body) {
        if (body == null) {
            return HttpRequest.BodyPublishers.noBody();
        }
        return body instanceof byte[] bytes
                ? HttpRequest.BodyPublishers.ofByteArray(bytes)
                : HttpRequest.BodyPublishers.ofString(JSON.valueToTree(body).toString());
    }

    private Problem refusal(HttpResponse<String> response) {
        int status = response.statusCode();
        if (status == 401) {
            return Code.ACCESS_DENIED.of("{} {}", address, loginRefusal);
        }
        if (status / 100 == 3) {
            return Code.OTHER.of(
                    "{} redirects the request, and commands follow no redirect: name the final URL", address);
        }
        JsonNode body = json(response);
        if (body.path("problem").has("text")) {
            return as(body.get("problem"), Problem.class);
        }
        String message = body.path("message").asText(foreign(response));
        return response.headers()
                .firstValue(ErrorMapper.PROBLEM)
                .map(code -> Problem.of(JSON.convertValue(code, Code.class), message))
                .orElseGet(() -> KafkaConnectErrors.read(status, message));
    }

    private JsonNode json(HttpResponse<String> response) {
        try {
            return JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new RestException(response.statusCode(), foreign(response), e);
        }
    }

    private String foreign(HttpResponse<String> response) {
        return address + " answers with status " + response.statusCode()
                + ", and not like a Connect worker: check the URL";
    }
}
