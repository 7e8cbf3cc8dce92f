package dev.millrace.cli.fuzz;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;

/** Sends {@link KafkaRequests} to the broker and the controller: before the login, without rights, and with rights. */
final class KafkaFuzzer implements Fuzzer {

    private static final int LAST_ID = -7;

    /** Follows each request, because a Produce may have no response. */
    private static final byte[] LAST = framed(new ApiVersionsRequest.Builder().build((short) 0), LAST_ID);

    private static final byte[] HANDSHAKE =
            framed(new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1), 0);

    private static final int CROWD_BYTES_MAX = 600 << 20;

    private final FuzzedNode node;
    private final Extremes draw;
    private final KafkaRequests wellFormed;
    private final KafkaRequests any;
    private final List<SocketChannel> crowd = new ArrayList<>();

    KafkaFuzzer(FuzzedNode node, Uuid topicId, long seed) {
        this.node = node;
        this.draw = new Extremes(seed);
        this.wellFormed = new KafkaRequests(draw, topicId, false);
        this.any = new KafkaRequests(draw, topicId, true);
    }

    private static byte[] framed(AbstractRequest request, int id) {
        return KafkaRequests.framed(
                request.serializeWithHeader(new RequestHeader(request.apiKey(), request.version(), "fuzz", id)));
    }

    private static byte[] login(String user) {
        if (user.isEmpty()) {
            return new byte[0];
        }
        byte[] secret = ("\0" + user + "\0" + FuzzedNode.PASSWORD).getBytes(StandardCharsets.UTF_8);
        byte[] token = framed(
                new SaslAuthenticateRequest(new SaslAuthenticateRequestData().setAuthBytes(secret), (short) 2), 0);
        return ByteBuffer.allocate(HANDSHAKE.length + token.length)
                .put(HANDSHAKE)
                .put(token)
                .array();
    }

    @Override
    public void step(Answers answers) throws IOException {
        String user = draw.oneOf(List.of(
                "",
                FuzzedNode.WITHOUT_RIGHTS,
                FuzzedNode.WITHOUT_RIGHTS,
                FuzzedNode.WITH_RIGHTS,
                FuzzedNode.WITH_RIGHTS));
        int port = draw.oneIn(4) ? draw.oneOf(node.kafkaPorts) : node.brokerPort;
        KafkaRequests.Request request = (user.equals(FuzzedNode.WITH_RIGHTS) ? wellFormed : any).next();
        if (draw.oneIn(100)) {
            Fuzzer.closeAll(crowd);
            // Without its last byte, a request stays in memory. Complete ones all have to be processed, so they are
            // fewer.
            boolean complete = draw.oneIn(2);
            int count = draw.size(complete ? 8 : Math.min(100, CROWD_BYTES_MAX / request.frame().length));
            byte[] sent = Arrays.copyOf(request.frame(), request.frame().length - (complete ? 0 : 1));
            crowd.addAll(Fuzzer.crowd(port, count, login(user), sent));
            return;
        }
        String what = request.what() + ", user '" + user + "'" + (port == node.brokerPort ? "" : ", controller");
        long begun = System.nanoTime();
        answers.add(what, exchange(port, login(user), request.frame()), begun);
    }

    private static String exchange(int port, byte[] login, byte[] frame) throws IOException {
        try (Socket socket = Fuzzer.connect(port)) {
            try {
                socket.getOutputStream().write(login);
                socket.getOutputStream().write(frame);
                socket.getOutputStream().write(LAST);
                var in = new DataInputStream(socket.getInputStream());
                for (int size = in.readInt(); in.readInt() != LAST_ID; size = in.readInt()) {
                    in.skipNBytes(size - Integer.BYTES);
                }
                return "answered";
            } catch (SocketTimeoutException e) {
                return "silent";
            } catch (EOFException | SocketException e) {
                return "closed";
            }
        }
    }
}
