package dev.millrace.connector.social.source.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.feed.Time;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends requests to a network within its rate limits. Follows no redirects, so the token reaches no other host. Reader thread only. */
public final class ApiClient implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiClient.class);

    // With HTTP/2, a new attempt would reuse a stalled connection.
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Long> limitedUntilMsByPath = new HashMap<>();
    private final String userAgent;
    private final Token token;
    private final HttpErrors errors;
    private final Duration timeout;
    private final int messageLengthMax;
    private final Time time;

    public ApiClient(String userAgent, Token token, Duration timeout, int messageLengthMax, Time time) {
        this.userAgent = userAgent;
        this.token = token;
        this.errors = new HttpErrors(token);
        this.timeout = timeout;
        this.messageLengthMax = messageLengthMax;
        this.time = time;
    }

    public JsonNode get(String url) throws DisconnectException, InterruptedException {
        return json(request(url).build());
    }

    public JsonNode post(String url, Map<String, ?> body) throws DisconnectException, InterruptedException {
        return json(request(url)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(Json.write(body)))
                .build());
    }

    /** Opens an endless response. */
    public ResponseBody stream(String url) throws DisconnectException, InterruptedException {
        return send(request(url).build());
    }

    /** Opens a WebSocket, without the token. */
    public WebSocketStream webSocket(String url) throws DisconnectException, InterruptedException {
        URI uri = URI.create(url);
        Inbox<WebSocketStream.Fragment> inbox = new Inbox<>(timeout.toMillis(), errors);
        CompletableFuture<WebSocket> opening = client.newWebSocketBuilder()
                .header("User-Agent", userAgent)
                .connectTimeout(timeout)
                .buildAsync(uri, new WebSocketStream.Receiver(inbox));
        try {
            // The client's own timeout does not cover the body of a refusal.
            return new WebSocketStream(opening.get(timeout.toMillis(), TimeUnit.MILLISECONDS), inbox, messageLengthMax);
        } catch (InterruptedException e) {
            opening.thenAccept(WebSocket::abort);
            throw e;
        } catch (TimeoutException e) {
            opening.thenAccept(WebSocket::abort);
            throw DisconnectException.network("no response for " + timeout.toMillis() + " ms");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WebSocketHandshakeException refusal) {
                HttpResponse<?> response = refusal.getResponse();
                throw errors.ofResponse(
                        uri,
                        response.statusCode(),
                        String.valueOf(response.body()),
                        RateLimits.delayMs(response.headers(), time.nowMs()));
            }
            throw errors.ofError(e);
        }
    }

    /** Returns a server's text in a form that is safe for logs and errors. */
    public String quote(String text) {
        return token.quote(text);
    }

    private HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url))
                .timeout(timeout)
                .header("User-Agent", userAgent)
                .header("Authorization", token.authorization());
    }

    private JsonNode json(HttpRequest request) throws DisconnectException, InterruptedException {
        try (ResponseBody body = send(request)) {
            JsonNode json = Json.parseOrMissing(body.text());
            if (!json.isContainerNode()) {
                throw DisconnectException.server(request.uri().getRawPath() + " did not answer with JSON");
            }
            return json;
        }
    }

    private ResponseBody send(HttpRequest request) throws DisconnectException, InterruptedException {
        String path = request.uri().getRawPath();
        awaitRateLimit(path);
        HttpResponse<Flow.Publisher<List<ByteBuffer>>> response;
        try {
            response = client.send(request, HttpResponse.BodyHandlers.ofPublisher());
        } catch (IOException e) {
            throw errors.ofError(e);
        }
        long delayMs = RateLimits.delayMs(response.headers(), time.nowMs());
        if (delayMs > 0) {
            limitedUntilMsByPath.put(path, time.nowMs() + delayMs);
        }
        var body = new ResponseBody(response.body(), new Inbox<>(timeout.toMillis(), errors), messageLengthMax);
        if (response.statusCode() / 100 != 2) {
            throw errors.ofResponse(request.uri(), response.statusCode(), errorText(body), delayMs);
        }
        return body;
    }

    /** The status decides the next step, also when the body is lost. */
    private static String errorText(ResponseBody body) throws InterruptedException {
        try (body) {
            return body.text();
        } catch (DisconnectException e) {
            LOG.debug("Error response is incomplete: error={}", e.getMessage());
            return "";
        }
    }

    /** Waits until the rate limit of this path allows a request. */
    public void awaitRateLimit(String path) throws InterruptedException {
        long delayMs = limitedUntilMsByPath.getOrDefault(path, 0L) - time.nowMs();
        if (delayMs > 0) {
            LOG.info("Waiting for the rate limit: path={} delayMs={}", path, delayMs);
            time.sleep(delayMs);
        }
    }

    /**
     * Closes all connections. That includes one whose request was interrupted just as its response arrived: no caller has that response, so none
     * could close it.
     */
    @Override
    public void close() {
        client.shutdownNow();
        client.close(); // Waits until the connections are closed.
    }
}
