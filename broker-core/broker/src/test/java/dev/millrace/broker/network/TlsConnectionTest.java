package dev.millrace.broker.network;

import static dev.millrace.testing.TestAuthority.FOREIGN;
import static dev.millrace.testing.TestAuthority.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.log.segment.FakeSlice;
import dev.millrace.broker.network.memory.RequestMemory;
import dev.millrace.broker.network.memory.UnsentResponseMemory;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.tls.LogLines;
import dev.millrace.testing.Patience;
import dev.millrace.testing.TestAuthority.Identity;
import io.netty.buffer.ByteBuf;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a listener with TLS on real sockets and two network loops. */
class TlsConnectionTest {

    private static final Identity NODE = TRUSTED.issue("CN=node");
    private static final String HOST = "127.0.0.1";
    private static final int MEMORY_BYTES = 1 << 20;

    private final BlockingQueue<ResponseCallback<ApiMessage>> fetches = new LinkedBlockingQueue<>();
    private final List<String> principals = new CopyOnWriteArrayList<>();
    private final List<Integer> producedHashes = new CopyOnWriteArrayList<>();
    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /** Java 17 ends the session of a TLS socket that the garbage collector finds. */
    private final List<SSLSocket> reachable = new CopyOnWriteArrayList<>();

    private final LogLines log = keep(new LogLines(NetworkServer.class.getPackageName()));
    private final LogLines audit = keep(new LogLines("kafka.authorizer.logger"));
    private volatile Runnable onHeartbeat = () -> {};
    private ListenerSettings listener;
    private NetworkServer server;
    private int port;

    private record Handler(ApiKeys key, BiConsumer<ApiRequest<AbstractRequest>, ResponseCallback<ApiMessage>> action)
            implements ApiHandler<AbstractRequest, ApiMessage> {
        @Override
        public AccessRule<AbstractRequest, ApiMessage> rule() {
            return AccessRule.open();
        }

        @Override
        public void handle(ApiRequest<AbstractRequest> request, ResponseCallback<ApiMessage> callback) {
            action.accept(request, callback);
        }
    }

    private <T extends AutoCloseable> T keep(T part) {
        open.push(part);
        return part;
    }

    private void start(SecurityProtocol protocol, Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(NODE.settings());
        settings.putAll(own);
        listener = new ListenerSettings("OUTER", protocol, ListenerSettings.Peers.NONE, settings);
        NetworkConfig config = new NetworkConfig(
                List.of(new Endpoint("OUTER", protocol, HOST, 0)),
                2,
                MEMORY_BYTES,
                MEMORY_BYTES,
                MEMORY_BYTES,
                -1,
                64 << 10,
                -1,
                50,
                new ConnectionLimits(100, 100, Map.of(), 1000, Map.of(), null),
                Map.of("OUTER", listener));
        TlsListeners tls = keep(new TlsListeners(List.of(listener), Set.of("OUTER")));
        server = keep(new NetworkServer(config, tls, new ClientQuotas(11, 1), (owner, e) -> fatal.add(e)));
        port = server.bind().get(0).port();
        server.start(new ApiHandlers(
                List.of(
                        new Handler(ApiKeys.FETCH, (request, callback) -> fetches.add(callback)),
                        new Handler(ApiKeys.PRODUCE, this::onProduce),
                        new Handler(ApiKeys.HEARTBEAT, (request, callback) -> {
                            principals.add(request.peer().principal().toString());
                            onHeartbeat.run();
                            callback.answer(new HeartbeatResponseData());
                        })),
                new NoFeatures(),
                null));
    }

    private void onProduce(ApiRequest<AbstractRequest> request, ResponseCallback<ApiMessage> callback) {
        var topic =
                ((ProduceRequest) request.body()).data().topicData().iterator().next();
        producedHashes.add(((MemoryRecords) topic.partitionData().get(0).records())
                .buffer()
                .hashCode());
        callback.answer(new ProduceResponseData());
    }

    @AfterEach
    void reports_no_fatal_error_and_no_stack_trace() throws Exception {
        for (AutoCloseable part : open) {
            part.close();
        }
        assertThat(fatal).isEmpty();
        assertThat(log.lines).noneMatch(line -> line.contains("\n"));
    }

    /** @param identity null for a client without a certificate */
    private static SSLSocketFactory client(Identity identity) {
        Map<String, String> settings = new HashMap<>(NODE.settings());
        settings.compute(
                "ssl.keystore.location",
                (name, own) -> identity == null ? null : identity.pem().toString());
        DefaultSslEngineFactory engines = new DefaultSslEngineFactory();
        engines.configure(new AbstractConfig(BrokerSecurityConfigs.CONFIG_DEF, settings, false).values());
        return engines.sslContext().getSocketFactory();
    }

    private Socket connectPlain() throws IOException {
        Socket socket = keep(new Socket(InetAddress.getByName(HOST), port));
        socket.setSoTimeout((int) Patience.LIMIT.toMillis());
        socket.setTcpNoDelay(true);
        return socket;
    }

    private SSLSocket connect(SSLSocketFactory client) throws IOException {
        return overTls(client, connectPlain(), true);
    }

    private SSLSocket overTls(SSLSocketFactory client, Socket plain, boolean closesPlain) throws IOException {
        var socket = (SSLSocket) client.createSocket(plain, HOST, port, closesPlain);
        reachable.add(socket);
        return socket;
    }

    private static void send(Socket from, AbstractRequest request) throws IOException {
        ByteBuf frame = ConnectionTest.frame(request, 1);
        frame.readBytes(from.getOutputStream(), frame.readableBytes());
    }

    private static ByteBuffer receive(Socket at) throws IOException {
        DataInputStream in = new DataInputStream(at.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    private static HeartbeatRequest.Builder heartbeat() {
        return new HeartbeatRequest.Builder(
                new HeartbeatRequestData().setGroupId("g").setMemberId("m"));
    }

    private static void exchange(Socket socket) throws IOException {
        send(socket, heartbeat().build());
        receive(socket);
    }

    private ResponseCallback<ApiMessage> fetch(Socket from) throws Exception {
        send(from, new FetchRequest(new FetchRequestData(), (short) 12));
        return fetches.take();
    }

    private static FetchResponseData fetched(BaseRecords records) {
        return new FetchResponseData()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                        .setTopic("t")
                        .setPartitions(List.of(new FetchResponseData.PartitionData().setRecords(records)))));
    }

    private static ByteBuffer receiveRecords(Socket at) throws IOException {
        var response = (FetchResponse)
                AbstractResponse.parseResponse(receive(at), new RequestHeader(ApiKeys.FETCH, (short) 12, "test", 1));
        return ((MemoryRecords)
                        response.data().responses().get(0).partitions().get(0).records())
                .buffer();
    }

    private static ByteBuffer random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static ProduceRequest produce(ByteBuffer bytes, int acks) {
        var partition = new ProduceRequestData.PartitionProduceData().setRecords(MemoryRecords.readableRecords(bytes));
        var data = new ProduceRequestData().setAcks((short) acks);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData().setName("t").setPartitionData(List.of(partition)));
        return new ProduceRequest(data, (short) 9);
    }

    private static void awaitLine(LogLines lines, String part) {
        await().untilAsserted(() -> assertThat(lines.lines).anyMatch(line -> line.contains(part)));
    }

    /** Names a client after its listener's protocol. */
    public static final class ByProtocol extends DefaultKafkaPrincipalBuilder {
        public ByProtocol() {
            super(null, null);
        }

        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            return new KafkaPrincipal("Protocol", context.securityProtocol().name);
        }
    }

    @Nested
    class Principal {

        @ParameterizedTest
        @CsvSource({
            "required, DEFAULT, true, User:CN=node",
            "required, RULE:^CN=(.*)$/$1/U, true, User:NODE",
            "requested, DEFAULT, true, User:CN=node",
            "requested, DEFAULT, false, User:ANONYMOUS",
            "none, DEFAULT, true, User:ANONYMOUS"
        })
        void is_the_mapped_subject_if_the_listener_asks_for_a_certificate(
                String clientAuth, String rules, boolean hasCertificate, String principal) throws IOException {
            start(
                    SecurityProtocol.SSL,
                    Map.of("listener.name.outer.ssl.client.auth", clientAuth, "ssl.principal.mapping.rules", rules));

            exchange(connect(client(hasCertificate ? NODE : null)));

            assertThat(principals).containsExactly(principal);
        }

        @ParameterizedTest
        @EnumSource(names = {"SSL", "PLAINTEXT"})
        void comes_from_the_principal_builder(SecurityProtocol protocol) throws IOException {
            start(protocol, Map.of("principal.builder.class", ByProtocol.class.getName()));

            exchange(protocol == SecurityProtocol.SSL ? connect(client(null)) : connectPlain());

            assertThat(principals).containsExactly("Protocol:" + protocol);
        }
    }

    @Nested
    class Refusal {

        private void assertRefused(Identity identity, String protocol, String reason) throws IOException {
            SSLSocket socket = connect(client(identity));
            socket.setEnabledProtocols(new String[] {protocol});

            assertThatThrownBy(() -> exchange(socket)).isInstanceOf(IOException.class);
            awaitLine(audit, reason);
            assertThat(principals).isEmpty();
            audit.lines.clear();
        }

        @ParameterizedTest
        @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
        void meets_a_missing_an_expired_and_a_foreign_certificate(String protocol) throws IOException {
            start(SecurityProtocol.SSL, Map.of("ssl.client.auth", "required"));

            assertRefused(null, protocol, "Empty client certificate chain");
            assertRefused(TRUSTED.issueExpired("CN=node"), protocol, "certificate has expired");
            // A client offers no certificate whose issuer the server does not name.
            assertRefused(FOREIGN.issue("CN=node"), protocol, "Empty client certificate chain");
        }

        @Test
        void meets_a_subject_that_no_rule_maps() throws IOException {
            start(
                    SecurityProtocol.SSL,
                    Map.of("ssl.client.auth", "required", "ssl.principal.mapping.rules", "RULE:^OU=(.*)$/$1/"));

            assertRefused(NODE, "TLSv1.3", "CN=node");
        }

        @Test
        void answers_a_plaintext_client_with_an_alert() throws IOException {
            start(SecurityProtocol.SSL, Map.of());
            Socket socket = connectPlain();

            send(socket, heartbeat().build());

            assertThat(socket.getInputStream().readNBytes(2)).containsExactly(0x15, 0x03);
            awaitLine(log, "TLS handshake failed: the peer does not speak TLS");
            assertThat(principals).isEmpty();
        }

        @Test
        void names_a_tls_client_on_a_plaintext_listener() throws IOException {
            start(SecurityProtocol.PLAINTEXT, Map.of());

            assertThatThrownBy(() -> exchange(connect(client(null)))).isInstanceOf(IOException.class);
            awaitLine(log, "the client speaks TLS, but the listener does not");
        }

        @Test
        void meets_a_renegotiation() throws IOException {
            start(SecurityProtocol.SSL, Map.of("ssl.enabled.protocols", "TLSv1.2"));
            SSLSocket socket = connect(client(null));
            exchange(socket);

            assertThatThrownBy(() -> {
                        socket.startHandshake();
                        exchange(socket);
                    })
                    .isInstanceOf(IOException.class);
            awaitLine(log, "renegotiation");
        }
    }

    @Nested
    class ToAnotherNode {

        private CompletableFuture<AbstractResponse> call(String host) {
            CompletableFuture<AbstractResponse> response = new CompletableFuture<>();
            keep(server.newClient("node", listener))
                    .send(
                            new Node(1, host, port),
                            heartbeat(),
                            Patience.LIMIT.toMillis(),
                            ResponseCallback.of(response::complete, response::completeExceptionally));
            return response;
        }

        private Map<String, String> forLocalhostOnly() {
            Map<String, String> settings =
                    new HashMap<>(TRUSTED.issue("CN=other", "dns:localhost").settings());
            settings.put("ssl.client.auth", "required");
            return settings;
        }

        @Test
        void verifies_the_host_name() throws Exception {
            start(SecurityProtocol.SSL, forLocalhostOnly());

            assertThatThrownBy(call(HOST)::get)
                    .hasRootCauseMessage("No subject alternative names matching IP address 127.0.0.1 found");
            call("localhost").get();

            assertThat(principals).containsExactly("User:CN=other");
            awaitLine(log, "TLS to another node failed: address=" + HOST + ":" + port);
        }

        @Test
        void skips_the_host_name_if_the_settings_say_so() throws Exception {
            Map<String, String> settings = forLocalhostOnly();
            settings.put("ssl.endpoint.identification.algorithm", "");
            start(SecurityProtocol.SSL, settings);

            call(HOST).get();

            assertThat(principals).containsExactly("User:CN=other");
        }

        @Test
        void refuses_a_node_of_a_foreign_authority() {
            start(
                    SecurityProtocol.SSL,
                    Map.of(
                            "ssl.keystore.location",
                            FOREIGN.issue("CN=node").pem().toString()));

            assertThatThrownBy(call(HOST)::get).cause().hasCauseInstanceOf(SSLException.class);
            awaitLine(log, "the issuer of the peer's certificate is not in the trust store");
        }
    }

    @Nested
    class Established {

        private final SSLSocketFactory client = client(null);

        @BeforeEach
        void listen() {
            start(SecurityProtocol.SSL, Map.of());
        }

        @ParameterizedTest
        @CsvSource({
            "TLSv1.3, TLS_AES_256_GCM_SHA384",
            "TLSv1.3, TLS_CHACHA20_POLY1305_SHA256",
            "TLSv1.2, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLSv1.2, TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384"
        })
        void carries_requests_and_responses_of_many_records(String protocol, String cipher) throws Exception {
            SSLSocket socket = connect(client);
            socket.setEnabledProtocols(new String[] {protocol});
            socket.setEnabledCipherSuites(new String[] {cipher});
            ByteBuffer bytes = random(300_001);

            send(socket, produce(bytes.duplicate(), 1));
            receive(socket);
            fetch(socket).answer(fetched(MemoryRecords.readableRecords(bytes.duplicate())));

            assertThat(producedHashes).containsExactly(bytes.hashCode());
            assertThat(receiveRecords(socket)).isEqualTo(bytes);
        }

        @Test
        void follows_a_key_update() throws IOException {
            SSLSocket socket = connect(client);
            exchange(socket);

            socket.startHandshake();
            exchange(socket);

            assertThat(principals).hasSize(2);
        }

        @Test
        void handles_the_requests_that_precede_the_end_of_the_session() throws Exception {
            SSLSocket socket = connect(client);
            ResponseCallback<ApiMessage> waiting = fetch(socket);
            for (int i = 0; i < 3; i++) {
                send(socket, produce(random(10), 0));
            }
            socket.shutdownOutput();

            waiting.answer(new FetchResponseData());

            await().until(() -> server.connections().size() == 0);
            assertThat(producedHashes).hasSize(3);
        }

        @Test
        void encrypts_the_answer_that_another_loop_has_for_a_waiting_fetch() throws Exception {
            // The server assigns connections to its loops in turn.
            SSLSocket consumer = connect(client);
            SSLSocket onOtherLoop = connect(client);
            SSLSocket onSameLoop = connect(client);
            ResponseCallback<ApiMessage> waiting = fetch(consumer);
            exchange(onSameLoop);
            exchange(onOtherLoop);

            onHeartbeat = () -> waiting.answer(fetched(new FakeSlice(100)));
            exchange(onOtherLoop);

            assertThat(receiveRecords(consumer).remaining()).isEqualTo(100);
        }

        @Test
        void closes_when_a_file_ends_within_a_response() throws Exception {
            SSLSocket socket = connect(client);
            FakeSlice slice = new FakeSlice(100_000).cutOffAt(50_000);

            fetch(socket).answer(fetched(slice));

            assertThatThrownBy(() -> receive(socket)).isInstanceOf(IOException.class);
            await().until(() ->
                    slice.isClosed() && server.connections().unsentResponses().bytesHeld() == 0);
        }

        @Test
        void holds_one_counted_chunk_for_each_client_that_does_not_read() throws Exception {
            UnsentResponseMemory memory = server.connections().unsentResponses();
            List<Socket> stalled = new ArrayList<>();
            List<FakeSlice> slices = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                Socket socket = connectPlain();
                socket.setReceiveBufferSize(16 << 10);
                stalled.add(socket);
                slices.add(new FakeSlice(1 << 30));
                fetch(overTls(client, socket, false)).answer(fetched(slices.get(i)));
            }
            await().until(() -> memory.bytesHeld() >= stalled.size() * AcceptedTls.CHUNK_BYTES_MIN);

            SSLSocket reader = connect(client);
            fetch(reader).answer(fetched(new FakeSlice(2 * MEMORY_BYTES)));

            assertThat(receiveRecords(reader).remaining()).isEqualTo(2 * MEMORY_BYTES);
            assertThat(memory.bytesHeld()).isLessThan(MEMORY_BYTES / 8);
            for (Socket socket : stalled) {
                socket.close();
            }
            await().until(() -> memory.bytesHeld() == 0 && slices.stream().allMatch(FakeSlice::isClosed));
        }

        @Test
        void counts_an_incomplete_record_as_request_memory() throws IOException {
            RequestMemory memory = server.connections().requestMemory();
            Socket socket = connectPlain();
            exchange(overTls(client, socket, false));

            socket.getOutputStream()
                    .write(ByteBuffer.allocate(10_000)
                            .put(new byte[] {23, 3, 3, 0x40, 0})
                            .array());
            await().until(() -> memory.bytesHeld() == 10_000);

            socket.close();
            await().until(() -> memory.bytesHeld() == 0);
        }

        @Test
        void stops_reading_from_a_client_whose_request_waits() throws Exception {
            SSLSocket socket = connect(client);
            ResponseCallback<ApiMessage> waiting = fetch(socket);
            ByteBuffer bytes = random(100_000);
            int requests = 3 * MEMORY_BYTES / bytes.remaining();
            FutureTask<Void> sending = new FutureTask<>(() -> {
                for (int i = 0; i < requests; i++) {
                    send(socket, produce(bytes.duplicate(), 0));
                }
                return null;
            });
            new Thread(sending).start();
            RequestMemory memory = server.connections().requestMemory();

            await().until(() -> memory.bytesHeld() >= bytes.remaining());
            exchange(connect(client));
            assertThat(memory.bytesHeld()).isLessThan(MEMORY_BYTES / 2);

            waiting.answer(new FetchResponseData());
            sending.get();
            await().until(() -> producedHashes.size() == requests);
            assertThat(producedHashes).containsOnly(bytes.hashCode());
        }
    }
}
