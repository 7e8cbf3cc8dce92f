package dev.millrace.broker;

import static dev.millrace.broker.RunningCluster.eventually;
import static dev.millrace.broker.SaslSettings.jaas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.millrace.testing.Patience;
import dev.millrace.testing.TestTokens;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends logins that Java clients would not, to a broker with one network loop and keys from an HTTP server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SaslWireTest {

    private static final int MAIN = 0;
    private static final int EXPIRING = 1;
    private static final int PLUGIN = 2;
    private static final String ADA = "\0ada\0secret";

    private static final Semaphore PLUGIN_ENTERED = new Semaphore(0);
    private static final Semaphore PLUGIN_RELEASED = new Semaphore(0);

    private final List<Client> clients = new ArrayList<>();
    private HttpServer issuer;
    private Broker broker;

    /** Accepts any password once the test lets it. */
    public static final class WaitingHandler implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {}

        @Override
        public void handle(Callback[] callbacks) {
            PLUGIN_ENTERED.release();
            PLUGIN_RELEASED.acquireUninterruptibly();
            ((PlainAuthenticateCallback) callbacks[1]).authenticated(true);
        }

        @Override
        public void close() {}
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/keys", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(TestTokens.TRUSTED.jwks().getBytes(UTF_8));
            exchange.close();
        });
        issuer.start();
        String users = jaas("PLAIN", "user_ada=secret user_bob=secret");
        Map<String, String> settings = new HashMap<>();
        settings.put("log.dirs", folder.toString());
        settings.put("num.network.threads", "1");
        settings.put("listeners", "MAIN://127.0.0.1:0,EXPIRING://127.0.0.1:0,PLUGIN://127.0.0.1:0");
        settings.put(
                "listener.security.protocol.map", "MAIN:SASL_PLAINTEXT,EXPIRING:SASL_PLAINTEXT,PLUGIN:SASL_PLAINTEXT");
        settings.put("connection.failed.authentication.delay.ms", "0");
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        settings.put("connections.max.reauth.ms", "7200000");
        settings.put("listener.name.main.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,OAUTHBEARER");
        settings.put("listener.name.main.plain.sasl.jaas.config", users);
        settings.put(
                "listener.name.main.oauthbearer.sasl.oauthbearer.jwks.endpoint.url",
                "http://127.0.0.1:" + issuer.getAddress().getPort() + "/keys");
        settings.put("sasl.oauthbearer.expected.issuer", TestTokens.ISSUER);
        settings.put("sasl.oauthbearer.expected.audience", TestTokens.AUDIENCE);
        settings.put("listener.name.expiring.plain.sasl.jaas.config", users);
        settings.put("listener.name.expiring.connections.max.reauth.ms", "1");
        settings.put("listener.name.plugin.plain.sasl.server.callback.handler.class", WaitingHandler.class.getName());
        broker = Broker.start(BrokerConfig.parse(settings));
        addScramUser();
    }

    private void addScramUser() throws Exception {
        byte[] salt = {1, 2, 3};
        AlterUserScramCredentialsRequestData request = new AlterUserScramCredentialsRequestData();
        request.upsertions()
                .add(new AlterUserScramCredentialsRequestData.ScramCredentialUpsertion()
                        .setName("ada")
                        .setMechanism(ScramMechanism.SCRAM_SHA_256.type())
                        .setIterations(4096)
                        .setSalt(salt)
                        .setSaltedPassword(
                                new ScramFormatter(ScramMechanism.SCRAM_SHA_256).saltedPassword("secret", salt, 4096)));
        Client client = new Client(MAIN);
        client.logIn("PLAIN", ADA);
        client.send(request);
    }

    @AfterEach
    void disconnect() throws IOException {
        for (Client client : clients) {
            client.socket.close();
        }
    }

    @AfterAll
    void stop() {
        broker.close();
        issuer.stop(0);
    }

    private final class Client {
        private final Socket socket;

        Client(int listener) throws IOException {
            String address = broker.bootstrapServers().split(",")[listener];
            socket = new Socket(Utils.getHost(address), Utils.getPort(address));
            socket.setSoTimeout(Patience.LIMIT_MS);
            socket.setTcpNoDelay(true);
            clients.add(this);
        }

        void writeFrame(ByteBuffer frame) throws IOException {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                            .putInt(frame.remaining())
                            .put(frame)
                            .array());
        }

        /** Returns null if the broker has closed the connection. */
        ByteBuffer readFrame() throws IOException {
            try {
                DataInputStream in = new DataInputStream(socket.getInputStream());
                return ByteBuffer.wrap(in.readNBytes(in.readInt()));
            } catch (EOFException | SocketException e) {
                return null;
            }
        }

        RequestHeader write(ApiMessage request, int version) throws IOException {
            RequestHeader header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "test", version);
            writeFrame(RequestUtils.serialize(header.data(), header.headerVersion(), request, header.apiVersion()));
            return header;
        }

        AbstractResponse read(RequestHeader header) throws IOException {
            ByteBuffer frame = readFrame();
            return frame == null ? null : AbstractResponse.parseResponse(frame, header);
        }

        AbstractResponse send(ApiMessage request) throws IOException {
            return read(write(request, request.highestSupportedVersion()));
        }

        SaslAuthenticateResponseData token(String text) throws IOException {
            return (SaslAuthenticateResponseData) send(authenticate(text)).data();
        }

        SaslAuthenticateResponseData logIn(String mechanism, String token) throws IOException {
            send(handshake(mechanism));
            return token(token);
        }

        boolean isServed() throws IOException {
            try {
                AbstractResponse answer = send(new FetchRequestData());
                return answer != null && !answer.errorCounts().containsKey(Errors.ILLEGAL_SASL_STATE);
            } catch (SocketException e) {
                return false;
            }
        }
    }

    private static ApiMessage handshake(String mechanism) {
        return new SaslHandshakeRequestData().setMechanism(mechanism);
    }

    private static ApiMessage authenticate(String token) {
        return new SaslAuthenticateRequestData().setAuthBytes(token.getBytes(UTF_8));
    }

    private static String bearer(String token) {
        return "n,,\1auth=Bearer " + token + "\1\1";
    }

    @Test
    void tokens_have_no_header_after_version_0_of_the_handshake() throws IOException {
        Client client = new Client(MAIN);
        client.read(client.write(handshake("PLAIN"), 0));

        client.writeFrame(UTF_8.encode(ADA));

        assertThat(client.readFrame().remaining()).isZero();
        assertThat(client.isServed()).isTrue();
    }

    @Test
    void a_wrong_raw_token_closes_the_connection() throws IOException {
        Client client = new Client(MAIN);
        client.read(client.write(handshake("PLAIN"), 0));

        client.writeFrame(UTF_8.encode("\0ada\0wrong"));

        assertThat(client.readFrame()).isNull();
    }

    @Test
    void a_request_in_place_of_a_token_is_refused() throws IOException {
        Client client = new Client(MAIN);
        client.send(handshake("PLAIN"));

        assertThat(client.send(new FetchRequestData()).errorCounts()).containsOnlyKeys(Errors.ILLEGAL_SASL_STATE);
        assertThat(client.readFrame()).isNull();
    }

    @Test
    void a_request_right_behind_a_token_is_served_only_if_the_token_is_right() throws IOException {
        for (String token : List.of(ADA, "\0ada\0wrong")) {
            Client client = new Client(MAIN);
            client.send(handshake("PLAIN"));
            RequestHeader login = client.write(authenticate(token), 2);
            RequestHeader fetch = client.write(new FetchRequestData(), 12);

            client.read(login);

            assertThat(client.read(fetch) != null).isEqualTo(token.equals(ADA));
        }
    }

    @Test
    void a_token_after_the_login_is_refused_and_the_session_goes_on() throws IOException {
        Client client = new Client(MAIN);
        client.logIn("PLAIN", ADA);

        assertThat(client.token("\0bob\0secret").errorMessage())
                .isEqualTo("SaslAuthenticate request received after successful authentication");
        assertThat(client.isServed()).isTrue();
    }

    @Test
    void a_renewal_as_another_user_closes_the_connection() throws IOException {
        Client client = new Client(MAIN);
        client.logIn("PLAIN", ADA);

        assertThat(client.logIn("PLAIN", "\0bob\0secret").errorMessage()).startsWith("Cannot change principals");
        assertThat(client.isServed()).isFalse();
    }

    @Test
    void a_renewal_with_another_mechanism_closes_the_connection() throws IOException {
        Client client = new Client(MAIN);
        client.logIn("PLAIN", ADA);

        assertThat(client.logIn("OAUTHBEARER", bearer(TestTokens.TRUSTED.token("ada")))
                        .errorMessage())
                .endsWith("not supported for re-authentication of mechanism 'PLAIN'");
        assertThat(client.isServed()).isFalse();
    }

    List<ApiMessage> overtakingRequests() {
        return List.of(new ProduceRequestData().setAcks((short) 1), new LeaveGroupRequestData().setGroupId(""));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("overtakingRequests")
    void a_request_after_the_end_of_the_session_closes_the_connection(ApiMessage request) throws IOException {
        Client client = new Client(EXPIRING);
        client.logIn("PLAIN", ADA);

        eventually(() -> assertThat(client.send(request)).isNull());
    }

    @Test
    void a_session_ends_with_its_token() throws IOException {
        String token = TestTokens.TRUSTED.token("ada", TestTokens.AUDIENCE, Duration.ofMinutes(30));

        long sessionMs = new Client(MAIN).logIn("OAUTHBEARER", bearer(token)).sessionLifetimeMs();

        assertThat(sessionMs).isBetween(1L, Duration.ofMinutes(30).toMillis());
    }

    @Test
    void a_refused_token_can_not_be_followed_by_another() throws IOException {
        Client client = new Client(MAIN);
        client.logIn("OAUTHBEARER", bearer(TestTokens.FOREIGN.token("ada")));

        assertThat(client.token(bearer(TestTokens.TRUSTED.token("ada"))).errorCode())
                .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
    }

    /** Old versions of librdkafka repeat their nonce. */
    @ParameterizedTest
    @CsvSource({"'', secret, true", "own, secret, true", "own, wrong, false", "other, secret, false"})
    void a_final_scram_message_may_repeat_the_nonce_of_the_client(String prefix, String password, boolean accepted)
            throws Exception {
        Client client = new Client(MAIN);
        ClientFirstMessage first = new ClientFirstMessage("n,,n=ada,r=own".getBytes(UTF_8));
        ServerFirstMessage reply =
                new ServerFirstMessage(client.logIn("SCRAM-SHA-256", new String(first.toBytes(), UTF_8))
                        .authBytes());
        ClientFinalMessage last = new ClientFinalMessage("n,,".getBytes(UTF_8), prefix + reply.nonce());
        ScramFormatter scram = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
        last.proof(scram.clientProof(
                scram.saltedPassword(password, reply.salt(), reply.iterations()), first, reply, last));

        client.token(new String(last.toBytes(), UTF_8));

        assertThat(client.isServed()).isEqualTo(accepted);
    }

    List<List<String>> oddTokens() {
        return List.of(
                List.of("PLAIN", "bob\0ada\0secret"),
                List.of("PLAIN", ""),
                List.of("SCRAM-SHA-256", "n,,n=id,r=nonce,tokenauth=true"),
                List.of("SCRAM-SHA-256", "n,,n=" + "a".repeat(4000) + ",r=nonce"),
                List.of("SCRAM-SHA-256", "n,,n=ada,r=" + "a".repeat(400_000)),
                List.of("OAUTHBEARER", "n,,\1" + "a=b\1".repeat(100_000) + "\1"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("oddTokens")
    void an_odd_token_is_refused(List<String> login) throws IOException {
        assertThat(new Client(MAIN).logIn(login.get(0), login.get(1)).errorCode())
                .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
    }

    @Test
    void a_plugin_that_waits_delays_no_other_client() throws IOException {
        Client waiting = new Client(PLUGIN);
        waiting.send(handshake("PLAIN"));
        RequestHeader login = waiting.write(authenticate("\0any\0thing"), 2);
        PLUGIN_ENTERED.acquireUninterruptibly();
        try {
            Client other = new Client(MAIN);
            other.logIn("PLAIN", ADA);
            assertThat(other.isServed()).isTrue();
        } finally {
            PLUGIN_RELEASED.release();
        }

        assertThat(waiting.read(login).errorCounts()).containsOnlyKeys(Errors.NONE);
    }

    @Test
    void keys_that_can_not_be_read_stop_the_start(@TempDir Path folder) {
        Map<String, String> settings = Map.of(
                "log.dirs",
                folder.toString(),
                "listeners",
                "SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms",
                "OAUTHBEARER",
                "sasl.oauthbearer.expected.issuer",
                TestTokens.ISSUER,
                "sasl.oauthbearer.expected.audience",
                TestTokens.AUDIENCE,
                "sasl.oauthbearer.jwks.endpoint.url",
                "http://127.0.0.1:" + issuer.getAddress().getPort() + "/none");

        assertThatThrownBy(() -> Broker.start(BrokerConfig.parse(settings)))
                .hasMessageStartingWith(
                        "sasl.oauthbearer.jwks.endpoint.url of the listener SASL_PLAINTEXT can't be used")
                .hasMessageContaining("404");
    }
}
