package dev.millrace.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.segment.FakeSlice;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import io.netty.buffer.ByteBuf;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Answers waiting fetches over real sockets and two network loops, so that the other loop can send the response. */
class WaitingFetchTest {

    private static final int SEND_BUFFER_BYTES = 64 << 10;

    private final BlockingQueue<ResponseCallback<FetchResponseData>> fetches = new LinkedBlockingQueue<>();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final List<Throwable> fatal = new ArrayList<>();
    private final NetworkServer server =
            new NetworkServer(config(), TlsListeners.NONE, new ClientQuotas(11, 1), (owner, e) -> fatal.add(e));
    private final int port = server.bind().get(0).port();
    private final Socket client;
    private final Socket onOtherLoop;
    private final Socket onSameLoop;

    WaitingFetchTest() throws IOException {
        server.start(new ApiHandlers(List.of(new Fetches(), new Heartbeats()), new NoFeatures(), null));
        // The server assigns connections to its loops in turn.
        client = connect();
        onOtherLoop = connect();
        onSameLoop = connect();
    }

    private static NetworkConfig config() {
        ConnectionLimits limits = new ConnectionLimits(100, 100, Map.of(), 100, Map.of(), null);
        Endpoint listener = new Endpoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "localhost", 0);
        return new NetworkConfig(
                List.of(listener), 2, 50 << 20, 50 << 20, 1 << 20, -1, SEND_BUFFER_BYTES, -1, 50, limits, Map.of());
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getByName("localhost"), port);
    }

    /** Records each fetch; the test answers it. */
    private final class Fetches implements ApiHandler<FetchRequest, FetchResponseData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.FETCH;
        }

        @Override
        public AccessRule<FetchRequest, FetchResponseData> rule() {
            return AccessRule.open();
        }

        @Override
        public void handle(ApiRequest<FetchRequest> request, ResponseCallback<FetchResponseData> callback) {
            fetches.add(callback);
        }
    }

    /** Runs the test's tasks on the loop of the connection. */
    private final class Heartbeats implements ApiHandler<HeartbeatRequest, HeartbeatResponseData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.HEARTBEAT;
        }

        @Override
        public AccessRule<HeartbeatRequest, HeartbeatResponseData> rule() {
            return AccessRule.open();
        }

        @Override
        public void handle(ApiRequest<HeartbeatRequest> request, ResponseCallback<HeartbeatResponseData> callback) {
            tasks.remove().run();
            callback.answer(new HeartbeatResponseData());
        }
    }

    @AfterEach
    void reports_no_fatal_error() throws IOException {
        client.close();
        onOtherLoop.close();
        onSameLoop.close();
        server.close();
        assertThat(fatal).isEmpty();
    }

    private static void send(Socket from, AbstractRequest request, int correlationId) throws IOException {
        ByteBuf frame = ConnectionTest.frame(request, correlationId);
        frame.readBytes(from.getOutputStream(), frame.readableBytes());
    }

    private static void sendFetch(Socket from, int correlationId) throws IOException {
        send(from, new FetchRequest(new FetchRequestData(), (short) 12), correlationId);
    }

    private static byte[] receiveFrame(Socket at) throws IOException {
        DataInputStream in = new DataInputStream(at.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    /** Reads the response to the request with this correlation id. */
    private static FetchResponse receive(Socket at, int correlationId) throws IOException {
        return (FetchResponse) FetchResponse.parseResponse(
                ByteBuffer.wrap(receiveFrame(at)), new RequestHeader(ApiKeys.FETCH, (short) 12, "test", correlationId));
    }

    private static FetchResponseData fetched(BaseRecords records) {
        FetchResponseData.PartitionData partition = new FetchResponseData.PartitionData().setRecords(records);
        return new FetchResponseData()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                        .setTopic("t")
                        .setPartitions(List.of(partition))));
    }

    private static int bytesOf(FetchResponse response) {
        return response.data().responses().get(0).partitions().get(0).records().sizeInBytes();
    }

    private void runOnLoopOf(Socket connection, Runnable task) throws IOException {
        tasks.add(task);
        HeartbeatRequestData heartbeat =
                new HeartbeatRequestData().setGroupId("g").setMemberId("m");
        send(connection, new HeartbeatRequest.Builder(heartbeat).build((short) 4), 0);
    }

    /** Blocks the client's loop, after it has finished its tasks, until the returned latch is released. */
    private CountDownLatch stopLoop() throws Exception {
        CountDownLatch stopped = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        runOnLoopOf(onSameLoop, () -> {
            stopped.countDown();
            try {
                end.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        stopped.await();
        return end;
    }

    /** Answers on the other loop, and returns once that loop has finished all tasks that follow. */
    private void answer(ResponseCallback<FetchResponseData> callback, FetchResponseData answer) throws Exception {
        runOnLoopOf(onOtherLoop, () -> callback.answer(answer));
        receiveFrame(onOtherLoop);
        CountDownLatch done = new CountDownLatch(1);
        runOnLoopOf(onOtherLoop, done::countDown);
        done.await();
        receiveFrame(onOtherLoop);
    }

    @Test
    void is_answered_while_its_own_loop_is_blocked() throws Exception {
        sendFetch(client, 1);
        ResponseCallback<FetchResponseData> first = fetches.take();
        CountDownLatch loop = stopLoop();
        FakeSlice slice = new FakeSlice(100);
        answer(first, fetched(slice));
        assertThat(bytesOf(receive(client, 1))).isEqualTo(100);
        assertThat(slice.isClosed()).isTrue();
        loop.countDown();

        sendFetch(client, 2);
        answer(fetches.take(), new FetchResponseData());
        receive(client, 2);
    }

    @Test
    void is_answered_before_the_requests_behind_it() throws Exception {
        sendFetch(client, 1);
        ResponseCallback<FetchResponseData> first = fetches.take();
        sendFetch(client, 2);
        sendFetch(client, 3);
        answer(first, new FetchResponseData());
        receive(client, 1);
        for (int id = 2; id <= 3; id++) {
            answer(fetches.take(), new FetchResponseData());
            receive(client, id);
        }
    }

    @Test
    void receives_a_response_larger_than_the_send_buffer() throws Exception {
        byte[] many = new byte[8 << 20];
        Arrays.fill(many, (byte) 7);
        sendFetch(client, 1);
        ResponseCallback<FetchResponseData> first = fetches.take();
        CountDownLatch loop = stopLoop();
        answer(first, fetched(MemoryRecords.readableRecords(ByteBuffer.wrap(many))));
        loop.countDown();
        FetchResponse response = receive(client, 1);
        MemoryRecords records = (MemoryRecords)
                response.data().responses().get(0).partitions().get(0).records();
        assertThat(records.buffer()).isEqualTo(ByteBuffer.wrap(many));
        sendFetch(client, 2);
        answer(fetches.take(), new FetchResponseData());
        receive(client, 2);
    }

    @Test
    void releases_its_records_after_the_client_has_disconnected() throws Exception {
        sendFetch(client, 1);
        ResponseCallback<FetchResponseData> first = fetches.take();
        CountDownLatch loop = stopLoop();
        client.setSoLinger(true, 0);
        client.close();
        FakeSlice slice = new FakeSlice(100);
        answer(first, fetched(slice));
        loop.countDown();
        assertThat(slice.isClosed()).isTrue();
    }
}
