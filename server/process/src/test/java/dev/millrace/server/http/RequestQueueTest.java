package dev.millrace.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.testing.Patience;
import io.undertow.server.HttpHandler;
import io.undertow.server.handlers.BlockingHandler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestQueueTest {

    private static final int ROUNDS = 5_000;

    private record Client(Socket socket, BufferedReader answers) implements AutoCloseable {

        static Client of(HttpServer server) throws IOException {
            var socket = new Socket("127.0.0.1", URI.create(server.address()).getPort());
            socket.setSoTimeout((int) Patience.LIMIT.toMillis());
            return new Client(socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)));
        }

        void send() throws IOException {
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
        }

        void awaitAnswer() throws IOException {
            String line = answers.readLine();
            assertThat(line).isEqualTo("HTTP/1.1 200 OK");
            while (!line.isEmpty()) {
                line = answers.readLine();
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void answers_a_request_that_arrives_while_the_only_running_one_ends() throws IOException {
        var listener = new HttpListener("127.0.0.1", 0);
        HttpHandler onWorkerThread = new BlockingHandler(exchange -> {});
        try (HttpServer server = HttpServer.bind(
                        listener,
                        AllowedHosts.of(ServerConfig.of(Map.of(), Map.of()), listener),
                        List.of(Route.limited(path -> true, 1, 10, onWorkerThread)),
                        Protection.NONE);
                Client first = Client.of(server);
                Client second = Client.of(server)) {
            for (int round = 0; round < ROUNDS; round++) {
                first.send();
                second.send();
                first.awaitAnswer();
                second.awaitAnswer();
            }
        }
    }
}
