package dev.millrace.connector.elasticsearch.cluster;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.rest_client.RestClientTransport;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.http.ContentTooLongException;
import org.apache.http.HttpEntity;
import org.apache.http.entity.ContentType;
import org.apache.http.nio.entity.NByteArrayEntity;
import org.elasticsearch.client.Request;
import org.elasticsearch.client.RequestOptions;
import org.elasticsearch.client.Response;
import org.elasticsearch.client.ResponseException;
import org.elasticsearch.client.RestClient;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A connection to the cluster. Sends the JSON that the typed client would have to interpret: documents, queries and mappings. Thread-safe. */
public final class Rest implements Closeable {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The limit of responses without documents. */
    private static final int BYTES_MAX = 32 << 20;

    /**
     * A response.
     *
     * @param bytes its size, as the limit of {@link #send} counts it
     */
    public record Answer(JsonNode json, long bytes) {}

    private final RestClient client;

    public Rest(ConnectionConfig config) {
        client = config.restClient();
    }

    /** Returns a typed client that shares this connection. */
    public ElasticsearchClient typed() {
        return new ElasticsearchClient(new RestClientTransport(client, new JacksonJsonpMapper()));
    }

    /** Returns the addresses of the nodes, for a message. */
    public String nodes() {
        return client.getNodes().stream()
                .map(node -> node.getHost().toURI())
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** Returns a path with names in it, which may contain characters that an address can't. */
    public static String path(String... segments) {
        StringBuilder path = new StringBuilder();
        for (String segment : segments) {
            path.append('/')
                    .append(URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20"));
        }
        return path.toString();
    }

    /**
     * Returns the mapping of an index.
     *
     * @param target the name by which the index was found. A user may have rights for that name only.
     */
    public JsonNode mapping(String index, String target) throws IOException {
        try {
            return mappings(index).path(index).path("mappings");
        } catch (RefusedException e) {
            if (!e.isForMissingRights() || target.equals(index)) {
                throw e;
            }
            return mappings(target).path(index).path("mappings");
        }
    }

    private JsonNode mappings(String name) throws IOException {
        return send("GET", path(name, "_mapping"), Map.of(), null).json();
    }

    /** Sends a request whose response has no documents. */
    public Answer send(String method, String path, Map<String, String> parameters, @Nullable JsonNode body)
            throws IOException {
        return send(method, path, parameters, body, BYTES_MAX);
    }

    /**
     * Sends a request and waits for the response.
     *
     * @throws RefusedException for a status other than 2xx
     * @throws TooLargeException for a response beyond the limit
     * @throws IOException when there was no response
     */
    public Answer send(
            String method, String path, Map<String, String> parameters, @Nullable JsonNode body, int bytesMax)
            throws IOException {
        Request request = new Request(method, path);
        request.addParameters(parameters);
        RequestOptions.Builder options = RequestOptions.DEFAULT.toBuilder();
        options.setHttpAsyncResponseConsumerFactory(() -> new BoundedResponse(bytesMax));
        request.setOptions(options);
        if (body != null) {
            request.setEntity(new NByteArrayEntity(JSON.writeValueAsBytes(body), ContentType.APPLICATION_JSON));
        }
        try {
            return answer(client.performRequest(request), bytesMax);
        } catch (ResponseException e) {
            throw RefusedException.of(e.getResponse().getStatusLine().getStatusCode(), error(e.getResponse()));
        } catch (IOException e) {
            // The client wraps the exceptions of its own threads.
            if (e instanceof StreamConstraintsException
                    || e instanceof ContentTooLongException
                    || e.getCause() instanceof ContentTooLongException) {
                throw new TooLargeException(bytesMax, e);
            }
            throw e;
        }
    }

    private static Answer answer(Response response, int bytesMax) throws IOException {
        HttpEntity entity = response.getEntity();
        try (InputStream content = entity == null ? InputStream.nullInputStream() : entity.getContent()) {
            return ExactJson.read(content, bytesMax);
        }
    }

    /** A proxy's response may be no JSON. */
    private static JsonNode error(Response response) {
        try {
            return answer(response, BYTES_MAX).json().path("error");
        } catch (IOException e) {
            return JSON.missingNode();
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
    }

    /** Closes the client of a task or connector that stops. */
    public void closeOrWarn() {
        try {
            close();
        } catch (IOException e) {
            LoggerFactory.getLogger(Rest.class).warn("Client not closed: error={}", e.toString());
        }
    }
}
