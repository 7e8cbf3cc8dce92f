package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.testing.Patience;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Covers the connection limits over real sockets. Clients connect from different addresses of 127.0.0.0/8, which all
 * belong to this machine.
 */
class ConnectionLimitsTest {

    @TempDir
    Path directory;

    private final List<Socket> sockets = new ArrayList<>();
    private RunningBroker broker;

    @BeforeEach
    void start() {
        broker = RunningBroker.in(
                directory,
                Map.of(
                        "listeners", "PLAINTEXT://127.0.0.1:0,SMALL://127.0.0.1:0",
                        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SMALL:PLAINTEXT",
                        "listener.name.small.max.connections", "4",
                        "max.connections.per.ip.overrides", "127.0.0.3:1"));
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        broker.close();
    }

    private Socket connect(int listener, String from) throws IOException {
        String address = broker.bootstrapServers().split(",")[listener];
        int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
        Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port, InetAddress.getByName(from), 0);
        sockets.add(socket);
        socket.setSoTimeout(Patience.LIMIT_MS);
        return socket;
    }

    /** Returns whether the broker answers a request instead of closing the connection. */
    private static boolean isServed(Socket socket) throws IOException {
        try {
            ByteBuffer request = new ApiVersionsRequest.Builder()
                    .build((short) 3)
                    .serializeWithHeader(new RequestHeader(ApiKeys.API_VERSIONS, (short) 3, "guest", 1));
            byte[] framed = ByteBuffer.allocate(4 + request.remaining())
                    .putInt(request.remaining())
                    .put(request)
                    .array();
            socket.getOutputStream().write(framed);
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException e) {
            throw new AssertionError("neither served nor closed", e);
        } catch (IOException reset) {
            return false;
        }
    }

    @Test
    void rejects_connections_over_the_limit_per_address() throws IOException {
        Socket first = connect(0, "127.0.0.3");
        assertThat(isServed(first)).isTrue();
        assertThat(isServed(connect(0, "127.0.0.3"))).isFalse();
        assertThat(isServed(connect(0, "127.0.0.4"))).isTrue();
    }

    @Test
    void rejects_connections_over_the_creation_rate_per_address() throws Exception {
        ClientQuotaEntity address = new ClientQuotaEntity(Map.of(ClientQuotaEntity.IP, "127.0.0.2"));
        broker.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(
                        address, List.of(new ClientQuotaAlteration.Op("connection_creation_rate", 1.0)))))
                .all()
                .get();
        int served = 0;
        while (isServed(connect(0, "127.0.0.2"))) {
            served++;
            assertThat(served).isLessThan(100);
        }
        assertThat(served).isGreaterThanOrEqualTo(5);
        assertThat(isServed(connect(0, "127.0.0.5"))).isTrue();
    }

    @Test
    void delays_a_connection_until_another_one_of_its_listener_closes() throws IOException {
        Socket first = connectUpToTheLimit().get(0);
        Socket waiting = connectBeyondTheLimit();
        assertThat(isServed(connect(0, "127.0.0.1"))).isTrue();

        first.close();

        assertThat(waiting.getInputStream().read()).isNotNegative();
    }

    /** As in Kafka, the inter-broker listener is exempt if clients have their own. */
    @Test
    void closes_a_client_connection_to_admit_a_broker() throws IOException {
        broker.close();
        broker = RunningBroker.in(
                directory,
                Map.of(
                        "listeners", "PLAINTEXT://127.0.0.1:0,CLIENTS://127.0.0.1:0",
                        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CLIENTS:PLAINTEXT",
                        "max.connections", "4"));
        List<Socket> clients = connectUpToTheLimit();
        connectBeyondTheLimit();
        for (int i = 0; i < 4; i++) {
            assertThat(isServed(connect(0, "127.0.0.1"))).isTrue();
        }
        for (Socket client : clients) {

            client.getInputStream().skip(Long.MAX_VALUE);
            assertThat(client.getInputStream().read()).isNegative();
        }
    }

    /** Takes the four places of the second listener. */
    private List<Socket> connectUpToTheLimit() throws IOException {
        List<Socket> served = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Socket socket = connect(1, "127.0.0.1");
            assertThat(isServed(socket)).isTrue();
            served.add(socket);
        }
        return served;
    }

    /** Returns a connection to the second listener whose request has no answer yet. */
    private Socket connectBeyondTheLimit() throws IOException {
        Socket waiting = connect(1, "127.0.0.1");
        waiting.setSoTimeout(500);
        assertThatThrownBy(() -> isServed(waiting)).hasMessage("neither served nor closed");
        waiting.setSoTimeout(Patience.LIMIT_MS);
        return waiting;
    }
}
