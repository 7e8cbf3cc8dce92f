package dev.millrace.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.security.SecurityApis;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node logs in to a server whose only user is the nodes' own. */
class PeerLoginTest {

    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    private NetworkServer server;
    private PeerClient client;
    private Node node;

    private static ListenerSettings listener(String mechanism, String password, int sessionMs) {
        Class<?> module = mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
        return new ListenerSettings(
                "IN",
                SecurityProtocol.SASL_PLAINTEXT,
                ListenerSettings.Peers.BROKERS,
                Map.of(
                        "sasl.enabled.mechanisms",
                        mechanism,
                        "sasl.mechanism.inter.broker.protocol",
                        mechanism,
                        "connections.max.reauth.ms",
                        "" + sessionMs,
                        "connection.failed.authentication.delay.ms",
                        "0",
                        "listener.name.in." + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config",
                        "%s required username=node password=%2$s user_node=%2$s;"
                                .formatted(module.getName(), password)));
    }

    private void start(ListenerSettings ofServer, ListenerSettings ofClient) {
        bind(ofServer, ofClient);
        serve();
    }

    private void serve() {
        server.start(new ApiHandlers(SecurityApis.saslHandlers(), new NoFeatures(), null));
    }

    private void bind(ListenerSettings ofServer, ListenerSettings ofClient) {
        ConnectionLimits limits = new ConnectionLimits(100, 100, Map.of(), 100, Map.of(), null);
        Endpoint endpoint = new Endpoint("IN", SecurityProtocol.SASL_PLAINTEXT, "127.0.0.1", 0);
        server = new NetworkServer(
                new NetworkConfig(
                        List.of(endpoint),
                        1,
                        1 << 20,
                        1 << 20,
                        1 << 20,
                        -1,
                        -1,
                        -1,
                        50,
                        limits,
                        Map.of("IN", ofServer)),
                TlsListeners.NONE,
                new ClientQuotas(11, 1),
                (owner, error) -> fatal.add(error));
        node = new Node(1, "127.0.0.1", server.bind().get(0).port());
        client = server.newClient("node", ofClient);
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
        assertThat(fatal).isEmpty();
    }

    private void call() {
        callWithin(120_000);
    }

    private void callWithin(long timeoutMs) {
        CompletableFuture<AbstractResponse> answer = new CompletableFuture<>();
        client.send(
                node,
                new ApiVersionsRequest.Builder(),
                timeoutMs,
                ResponseCallback.of(answer::complete, answer::completeExceptionally));
        answer.join();
    }

    private LoginCounts counts() {
        return server.logins().get("IN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void logs_in_once_for_many_calls(String mechanism) {
        start(listener(mechanism, "right", 0), listener(mechanism, "right", 0));

        call();
        call();

        assertThat(counts().succeeded().sum()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "PLAIN, PLAIN, Invalid username or password",
        "SCRAM-SHA-512, SCRAM-SHA-512, invalid credentials",
        "PLAIN, SCRAM-SHA-256, its sasl.enabled.mechanisms are PLAIN"
    })
    void reports_a_refusal_as_a_network_error_with_the_reason(String ofServer, String ofClient, String reason) {
        start(listener(ofServer, "right", 0), listener(ofClient, "wrong", 0));

        assertThatThrownBy(this::call)
                .cause()
                .isInstanceOf(NetworkException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void completes_a_login_that_takes_longer_than_its_call() {
        bind(listener("PLAIN", "right", 0), listener("PLAIN", "right", 0));
        assertThatThrownBy(() -> callWithin(1)).hasCauseInstanceOf(TimeoutException.class);

        serve();

        await().until(() -> counts().succeeded().sum() == 1);
        call();
    }

    @Test
    void logs_in_again_when_its_session_ends() {
        start(listener("PLAIN", "right", 500), listener("PLAIN", "right", 500));

        // A stall of the machine can outlast the rest of a session, so single calls may fail.
        await().pollDelay(Duration.ZERO).ignoreExceptions().until(() -> {
            call();
            return counts().succeeded().sum() > counts().expired().sum() + 1;
        });
    }
}
