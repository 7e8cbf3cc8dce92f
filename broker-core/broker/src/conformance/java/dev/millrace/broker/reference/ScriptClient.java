package dev.millrace.broker.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Sends the requests of a script to one broker and records the responses. */
final class ScriptClient implements AutoCloseable {

    static final int LATEST = -1;

    private final InetSocketAddress address;
    private final Placeholders placeholders;
    private final List<Exchange> exchanges = new ArrayList<>();
    private final Map<String, ClientConnection> connections = new HashMap<>();

    ScriptClient(InetSocketAddress address) {
        this.address = address;
        this.placeholders = new Placeholders(address.getPort());
    }

    List<Exchange> exchanges() {
        return exchanges;
    }

    /** Options for sending a request and recording its response. */
    static final class RequestOptions {
        private String clientId = "script";
        private boolean ordered;
        private UnaryOperator<JsonNode> view = UnaryOperator.identity();
        private @Nullable Predicate<ApiMessage> until;

        /** Sets the client id. Each client id has its own connection. */
        RequestOptions clientId(String newClientId) {
            clientId = newClientId;
            return this;
        }

        /** Makes the order of list entries significant. */
        RequestOptions inOrder() {
            ordered = true;
            return this;
        }

        /** Selects the part of the response to record. */
        RequestOptions recordedAs(UnaryOperator<JsonNode> newView) {
            view = newView;
            return this;
        }

        /** Repeats the request until the response matches, for changes that take effect with a delay. */
        RequestOptions until(Predicate<ApiMessage> settled) {
            until = settled;
            return this;
        }
    }

    static RequestOptions options() {
        return new RequestOptions();
    }

    /** Sends the request in every version. */
    void sendAllVersions(String step, ApiKeys key, String request) throws IOException {
        sendAllVersions(step, key, request, options());
    }

    void sendAllVersions(String step, ApiKeys key, String request, RequestOptions options) throws IOException {
        sendAllVersions(step, key, key.oldestVersion(), LATEST, request, options);
    }

    void sendAllVersions(String step, ApiKeys key, int from, int to, String request) throws IOException {
        sendAllVersions(step, key, from, to, request, options());
    }

    /**
     * Sends the request in a range of versions. Replaces <code>#</code> by the version, for names that must be unique.
     */
    void sendAllVersions(String step, ApiKeys key, int from, int to, String request, RequestOptions options)
            throws IOException {
        int last = to == LATEST ? key.latestVersion(false) : to;
        for (int version = from; version <= last; version++) {
            send(step, key, version, request.replace("#", Integer.toString(version)), options);
        }
    }

    /** Sends the request in its latest version. */
    <R extends ApiMessage> R send(String step, ApiKeys key, String request) throws IOException {
        return send(step, key, key.latestVersion(false), request, options());
    }

    <R extends ApiMessage> R send(String step, ApiKeys key, int version, String request) throws IOException {
        return send(step, key, version, request, options());
    }

    <R extends ApiMessage> R send(String step, ApiKeys key, int version, String request, RequestOptions options)
            throws IOException {
        return send(step, key, (short) version, RequestJson.of(key, (short) version, request), options);
    }

    /** Sends the request in one version. Returns an empty response if there is none. */
    @SuppressWarnings("unchecked") // the caller expects the response type of this key
    <R extends ApiMessage> R send(String step, ApiKeys key, short version, ApiMessage request, RequestOptions options)
            throws IOException {
        ApiMessage answer = connection(options.clientId).send(key, version, request);
        Predicate<ApiMessage> settled = options.until;
        if (settled != null && answer != null && !settled.test(answer)) {
            ApiMessage[] latest = {answer};
            Awaitility.await(step).pollInterval(Duration.ofMillis(20)).until(() -> {
                latest[0] = connection(options.clientId).send(key, version, request);
                return latest[0] != null && settled.test(latest[0]);
            });
            answer = latest[0];
        }
        JsonNode recorded = answer == null
                ? TextNode.valueOf("no answer")
                : placeholders.replace(options.view.apply(ResponseJson.json(answer, version)), options.ordered);
        exchanges.add(new Exchange(step, key, version, recorded));
        return (R) (answer == null ? ApiMessageType.fromApiKey(key.id).newResponse() : answer);
    }

    /** Records the response to a raw frame. */
    void record(String step, ApiKeys key, int version, JsonNode answer) {
        exchanges.add(new Exchange(step, key, (short) version, placeholders.replace(answer, false)));
    }

    /** Returns a connection for raw frames. */
    ClientConnection connection() {
        return connection("frames");
    }

    /** Sends a request without recording the response. */
    <R extends ApiMessage> R sendUnrecorded(ApiKeys key, String request) throws IOException {
        return sendUnrecorded(key, RequestJson.of(key, key.latestVersion(false), request));
    }

    @SuppressWarnings("unchecked") // the caller expects the response type of this key
    <R extends ApiMessage> R sendUnrecorded(ApiKeys key, ApiMessage request) throws IOException {
        ApiMessage answer = connection("script").send(key, key.latestVersion(false), request);
        if (answer == null) {
            throw new IOException(key + ": the connection was closed");
        }
        return (R) answer;
    }

    private ClientConnection connection(String clientId) {
        return connections.computeIfAbsent(clientId, id -> new ClientConnection(address, id));
    }

    /**
     * Creates a topic and waits until its partitions have leaders. Deletes an existing topic of the same name first.
     */
    Uuid topic(String name, int partitions, String... configs) throws IOException {
        dropTopic(name);
        StringJoiner pairs = new StringJoiner(",");
        for (int i = 0; i < configs.length; i += 2) {
            pairs.add("{name:'" + configs[i] + "',value:'" + configs[i + 1] + "'}");
        }
        sendUnrecorded(
                ApiKeys.CREATE_TOPICS,
                "{timeoutMs:30000,topics:[{name:'%s',numPartitions:%d,replicationFactor:1,configs:[%s]}]}"
                        .formatted(name, partitions, pairs));
        await("leaders of " + name, () -> isLed(name, partitions));
        return topicId(name);
    }

    void dropTopic(String name) throws IOException {
        if (!topicId(name).equals(Uuid.ZERO_UUID)) {
            sendUnrecorded(ApiKeys.DELETE_TOPICS, "{timeoutMs:30000,topics:[{name:'" + name + "'}]}");
            await("end of " + name, () -> topicId(name).equals(Uuid.ZERO_UUID));
        }
    }

    /** Waits for a change to take effect. */
    void await(String description, Callable<Boolean> condition) {
        Awaitility.await(description).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    /** Returns the topic's id; zero if it does not exist. */
    Uuid topicId(String name) throws IOException {
        MetadataResponseData metadata =
                sendUnrecorded(ApiKeys.METADATA, "{allowAutoTopicCreation:false,topics:[{name:'" + name + "'}]}");
        return metadata.topics().iterator().next().topicId();
    }

    private boolean isLed(String name, int partitions) throws IOException {
        StringJoiner wanted = new StringJoiner(",");
        for (int i = 0; i < partitions; i++) {
            wanted.add("{partitionIndex:" + i + ",timestamp:-1}");
        }
        ListOffsetsResponseData offsets = sendUnrecorded(
                ApiKeys.LIST_OFFSETS, "{replicaId:-1,topics:[{name:'%s',partitions:[%s]}]}".formatted(name, wanted));
        return offsets.topics().get(0).partitions().stream()
                .allMatch(partition -> partition.errorCode() == Errors.NONE.code());
    }

    @Override
    public void close() throws IOException {
        for (ClientConnection connection : connections.values()) {
            connection.close();
        }
    }
}
