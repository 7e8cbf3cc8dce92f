package dev.millrace.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.utils.Utils;

/** A listener with SASL/PLAIN before a broker without security. Like Kafka, it closes connections that skip the login. */
final class LoginGate implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String password;

    LoginGate(String password) throws IOException {
        this.password = password;
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Starts to accept clients. The threads end with an exception when their sockets close. */
    void open(int brokerPort) {
        var unused = threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                var served = threads.submit(() -> serve(client, brokerPort));
            }
        });
    }

    private long serve(Socket client, int brokerPort) throws IOException {
        try (client;
                var broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
            client.setTcpNoDelay(true);
            broker.setTcpNoDelay(true);
            if (!logIn(client, broker)) {
                return 0;
            }
            var unused = threads.submit(() -> broker.getInputStream().transferTo(client.getOutputStream()));
            return client.getInputStream().transferTo(broker.getOutputStream());
        }
    }

    private boolean logIn(Socket client, Socket broker) throws IOException {
        while (true) {
            byte[] frame = read(client);
            ByteBuffer bytes = ByteBuffer.wrap(frame);
            RequestHeader header = RequestHeader.parse(bytes);
            AbstractRequest request = AbstractRequest.parseRequest(
                            header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes))
                    .request;
            if (header.apiKey() == ApiKeys.API_VERSIONS) {
                write(broker, frame);
                write(client, read(broker));
            } else if (request instanceof SaslHandshakeRequest handshake) {
                Errors error =
                        handshake.data().mechanism().equals("PLAIN") ? Errors.NONE : Errors.UNSUPPORTED_SASL_MECHANISM;
                answer(
                        client,
                        header,
                        new SaslHandshakeResponseData()
                                .setErrorCode(error.code())
                                .setMechanisms(List.of("PLAIN")));
            } else if (request instanceof SaslAuthenticateRequest login) {
                boolean known = new String(login.data().authBytes(), UTF_8).endsWith("\0" + password);
                Errors error = known ? Errors.NONE : Errors.SASL_AUTHENTICATION_FAILED;
                answer(
                        client,
                        header,
                        new SaslAuthenticateResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(error.message()));
                return known;
            } else {
                return false;
            }
        }
    }

    private static void answer(Socket client, RequestHeader request, ApiMessage response) throws IOException {
        var header = request.toResponseHeader();
        write(
                client,
                Utils.toArray(
                        RequestUtils.serialize(header.data(), header.headerVersion(), response, request.apiVersion())));
    }

    private static byte[] read(Socket socket) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readInt());
    }

    private static void write(Socket socket, byte[] frame) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + frame.length)
                        .putInt(frame.length)
                        .put(frame)
                        .array());
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
