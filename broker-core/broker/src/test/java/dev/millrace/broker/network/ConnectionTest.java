package dev.millrace.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.segment.FakeSlice;
import dev.millrace.broker.network.memory.ConnectionBackpressure;
import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.network.memory.LogSliceRegion;
import dev.millrace.broker.network.memory.RequestMemory;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCounted;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ConnectionTest {

    private static final ApiRequest.Peer PEER = new ApiRequest.Peer(
            "id",
            InetAddress.getLoopbackAddress(),
            4711,
            KafkaPrincipal.ANONYMOUS,
            "PLAINTEXT",
            SecurityProtocol.PLAINTEXT,
            ApiRequest.Software.UNKNOWN);

    private static final ConnectionLimits LIMITS = limits(Integer.MAX_VALUE, null);

    private static ConnectionLimits limits(int max, String exempt) {
        return new ConnectionLimits(max, Integer.MAX_VALUE, Map.of(), Integer.MAX_VALUE, Map.of(), exempt);
    }

    private static final long MEMORY_BYTES_MAX = 200 << 20;

    /** Callbacks of the requests that reached a handler, by correlation id. */
    private final Map<Integer, ResponseCallback<ApiMessage>> waiting = new LinkedHashMap<>();

    private final List<AbstractRequest> bodies = new ArrayList<>();
    private final List<Throwable> fatal = new ArrayList<>();
    private final RequestMemory memory = new RequestMemory(MEMORY_BYTES_MAX);
    private final Queue<Runnable> offLoop = new ArrayDeque<>();
    private final Connections connections = new Connections(
            memory,
            new LargeRequests(16 << 20, offLoop::add),
            LIMITS,
            new ClientQuotas(11, 1),
            (owner, error) -> fatal.add(error));
    private final ClientQuotas quotas = new ClientQuotas(11, 1);
    private final EmbeddedChannel channel = open();
    private final List<ByteBuf> sent = new ArrayList<>();

    /** Thrown by the handler if set. */
    private Error handlerError;

    private EmbeddedChannel open() {
        return open(UnpooledByteBufAllocator.DEFAULT);
    }

    private EmbeddedChannel open(ByteBufAllocator frames) {
        NetworkConfig config =
                new NetworkConfig(List.of(), 1, 50 << 20, memory.bytesMax(), 1 << 20, -1, -1, -1, 50, LIMITS, Map.of());
        List<ApiHandler<?, ?>> handlers = List.of(
                new RecordingHandler<HeartbeatRequest, HeartbeatResponseData>(ApiKeys.HEARTBEAT),
                new RecordingHandler<LeaveGroupRequest, LeaveGroupResponseData>(ApiKeys.LEAVE_GROUP),
                new RecordingHandler<ProduceRequest, ProduceResponseData>(ApiKeys.PRODUCE),
                new RecordingHandler<FetchRequest, FetchResponseData>(ApiKeys.FETCH));
        EmbeddedChannel opened = new EmbeddedChannel();
        opened.config().setAutoRead(false);
        opened.pipeline()
                .addLast(new Connection(
                        PEER,
                        config,
                        new ApiHandlers(handlers, new NoFeatures(), null),
                        quotas,
                        connections,
                        new FrameReader(config.requestBytesMax(), frames)));
        opened.pipeline().fireChannelActive();
        return opened;
    }

    /** Records each request; the test answers it. */
    private final class RecordingHandler<Q extends AbstractRequest, R extends ApiMessage> implements ApiHandler<Q, R> {
        private final ApiKeys key;

        RecordingHandler(ApiKeys key) {
            this.key = key;
        }

        @Override
        public AccessRule<Q, R> rule() {
            return AccessRule.open();
        }

        @Override
        public ApiKeys key() {
            return key;
        }

        @Override
        @SuppressWarnings("unchecked")
        public void handle(ApiRequest<Q> request, ResponseCallback<R> callback) {
            if (handlerError != null) {
                throw handlerError;
            }
            bodies.add(request.body());
            waiting.put(
                    request.header().correlationId(), (ResponseCallback<ApiMessage>) (ResponseCallback<?>) callback);
        }
    }

    private static final class ExhaustedAllocator extends AbstractByteBufAllocator {
        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            throw new OutOfMemoryError("thrown by the test");
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            throw new OutOfMemoryError("thrown by the test");
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }

    @AfterEach
    void releases_all_buffers() {
        channel.finishAndReleaseAll();
        sent.forEach(ReferenceCounted::release);
        assertThat(connections.size()).isZero();
        if (waiting.isEmpty()) {
            assertThat(memory.bytesHeld()).isZero();
        }
    }

    static ByteBuf frame(AbstractRequest request, int correlationId) {
        return frame(request, new RequestHeader(request.apiKey(), request.version(), "test", correlationId));
    }

    private static ByteBuf frame(AbstractRequest request, RequestHeader header) {
        ByteBuffer bytes = request.serializeWithHeader(header);
        return Unpooled.buffer().writeInt(bytes.remaining()).writeBytes(bytes);
    }

    private static HeartbeatRequest heartbeat() {
        return new HeartbeatRequest.Builder(
                        new HeartbeatRequestData().setGroupId("g").setMemberId("m"))
                .build((short) 4);
    }

    private static LeaveGroupRequest leave() {
        return new LeaveGroupRequest.Builder("g", List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId("m")))
                .build((short) 5);
    }

    private static ProduceRequest produce(short acks, int valueBytes) {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[valueBytes]));
        ProduceRequestData data = new ProduceRequestData().setAcks(acks).setTimeoutMs(1000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName("t")
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(records))));
        return ProduceRequest.builder(data).build((short) 9);
    }

    private static FetchRequest fetch() {
        return new FetchRequest(new FetchRequestData(), (short) 12);
    }

    private void receive(ByteBuf bytes) {
        channel.writeInbound(bytes);
        channel.runPendingTasks();
    }

    private void answer(int correlationId, ApiMessage answer) {
        waiting.remove(correlationId).answer(answer);
        channel.runPendingTasks();
    }

    /** Returns the correlation ids of the responses sent since the last call. */
    private List<Integer> sentIds() {
        List<Integer> ids = new ArrayList<>();
        for (ByteBuf bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound()) {
            ids.add(bytes.getInt(bytes.readerIndex() + 4));
            assertThat(bytes.getInt(bytes.readerIndex())).isEqualTo(bytes.readableBytes() - 4);
            sent.add(bytes);
        }
        return ids;
    }

    private AbstractResponse response(AbstractRequest request, int correlationId) {
        ByteBuf bytes = channel.readOutbound();
        sent.add(bytes);
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "test", correlationId);
        return AbstractResponse.parseResponse(
                bytes.nioBuffer(bytes.readerIndex() + 4, bytes.readableBytes() - 4), header);
    }

    @Test
    void sends_responses_in_request_order() {
        for (int id = 1; id <= 4; id++) {
            receive(frame(produce((short) 1, 10), id));
        }
        answer(3, new ProduceResponseData());
        answer(2, new ProduceResponseData());
        assertThat(sentIds()).isEmpty();
        answer(1, new ProduceResponseData());
        assertThat(sentIds()).containsExactly(1, 2, 3);
        answer(4, new ProduceResponseData());
        assertThat(sentIds()).containsExactly(4);
    }

    @Test
    void accepts_answers_from_other_threads() throws Exception {
        receive(frame(heartbeat(), 1));
        Thread other = new Thread(() -> waiting.get(1).answer(new HeartbeatResponseData()));
        other.start();
        other.join();
        channel.runPendingTasks();
        assertThat(sentIds()).containsExactly(1);
    }

    @Test
    void maps_a_failure_to_the_error_response_of_the_request() {
        receive(frame(heartbeat(), 1));
        waiting.get(1).fail(new GroupAuthorizationException("no"));
        channel.runPendingTasks();
        assertThat(((HeartbeatResponse) response(heartbeat(), 1)).error()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    void ignores_a_second_answer() {
        receive(frame(heartbeat(), 1));
        ResponseCallback<ApiMessage> callback = waiting.get(1);
        callback.answer(new HeartbeatResponseData());
        callback.answer(new HeartbeatResponseData());
        channel.runPendingTasks();
        assertThat(sentIds()).containsExactly(1);
    }

    @Nested
    class OverTheConnectionLimit {

        private final EmbeddedChannel other = open();

        OverTheConnectionLimit() {
            for (EmbeddedChannel entered : List.of(channel, other)) {
                connections.enter(PEER.listener(), "h");
                entered.closeFuture().addListener(closed -> connections.leave(PEER.listener(), "h"));
            }
        }

        @Test
        void closes_the_least_recently_used_connection() {
            receive(frame(heartbeat(), 1));
            connections.limit(limits(1, null));
            other.runPendingTasks();
            assertThat(other.isOpen()).isFalse();
            assertThat(channel.isOpen()).isTrue();
            answer(1, new HeartbeatResponseData());
            sentIds();
        }

        @Test
        void closes_a_client_connection_to_admit_a_broker() {
            connections.limit(limits(2, "BROKERS"));
            assertThat(connections.hasRoom("BROKERS")).isTrue();
            connections.enter("BROKERS", "h");
            channel.runPendingTasks();
            assertThat(channel.isOpen()).isFalse();
            assertThat(other.isOpen()).isTrue();
            other.close();
        }

        @Test
        void keeps_connections_of_the_inter_broker_listener() {
            connections.limit(limits(1, PEER.listener()));
            channel.runPendingTasks();
            other.runPendingTasks();
            assertThat(channel.isOpen()).isTrue();
            assertThat(other.isOpen()).isTrue();
            other.close();
        }
    }

    @Nested
    class WhenAnErrorIsThrown {

        @Test
        void reports_an_error_of_a_handler_as_fatal() {
            handlerError = new AssertionError("thrown by a handler");
            receive(frame(heartbeat(), 1));
            assertThat(fatal).containsExactly(handlerError);
        }

        @Test
        void reports_an_error_in_a_scheduled_task_as_fatal() {
            quotas.set(Map.of(
                    new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "other")),
                    Map.of("producer_byte_rate", 1.0)));
            receive(frame(heartbeat(), 1));
            answer(1, new HeartbeatResponseData().setThrottleTimeMs(1_000));
            receive(frame(heartbeat(), 2));
            handlerError = new LinkageError("thrown by a handler");
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
            assertThat(fatal).containsExactly(handlerError);
            sentIds();
        }

        @Test
        void only_closes_the_connection_when_memory_for_a_request_runs_out() {
            EmbeddedChannel poor = open(new ExhaustedAllocator());
            poor.writeInbound(Unpooled.buffer().writeInt(1_000_000).writeLong(0));
            assertThat(poor.isOpen()).isFalse();
            assertThat(fatal).isEmpty();
        }
    }

    @Nested
    class ReceivingApiVersions {

        @Test
        void returns_exactly_the_requests_with_a_handler() {
            ApiVersionsRequest request = new ApiVersionsRequest.Builder().build((short) 3);
            receive(frame(request, 1));
            ApiVersionsResponse response = (ApiVersionsResponse) response(request, 1);
            assertThat(response.data().apiKeys())
                    .extracting(ApiVersionsResponseData.ApiVersion::apiKey)
                    .containsExactlyInAnyOrder(
                            ApiKeys.PRODUCE.id,
                            ApiKeys.FETCH.id,
                            ApiKeys.HEARTBEAT.id,
                            ApiKeys.LEAVE_GROUP.id,
                            ApiKeys.API_VERSIONS.id);
            assertThat(response.apiVersion(ApiKeys.PRODUCE.id).minVersion()).isZero();
            assertThat(response.apiVersion(ApiKeys.FETCH.id).maxVersion()).isEqualTo(ApiKeys.FETCH.latestVersion());
        }

        @Test
        void answers_an_unknown_version_in_version_0_with_the_supported_range() {
            ApiVersionsRequest request = new ApiVersionsRequest.Builder().build((short) 4);
            ByteBuf bytes = frame(request, 1);
            bytes.setShort(6, 77);
            receive(bytes);
            ByteBuf answer = channel.readOutbound();
            sent.add(answer);
            ByteBuffer body = answer.nioBuffer(answer.readerIndex() + 8, answer.readableBytes() - 8);
            ApiVersionsResponseData data = new ApiVersionsResponseData(new ByteBufferAccessor(body), (short) 0);
            assertThat(data.errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
            assertThat(data.apiKeys().find(ApiKeys.API_VERSIONS.id).maxVersion())
                    .isEqualTo(ApiKeys.API_VERSIONS.latestVersion());
            assertThat(channel.isOpen()).isTrue();
        }

        @Test
        void rejects_an_invalid_client_software_name() {
            ApiVersionsRequest request =
                    new ApiVersionsRequest(new ApiVersionsRequestData().setClientSoftwareName("-"), (short) 3);
            receive(frame(request, 1));
            assertThat(((ApiVersionsResponse) response(request, 1)).data().errorCode())
                    .isEqualTo(Errors.INVALID_REQUEST.code());
        }
    }

    @Nested
    class ReceivingInvalidData {

        @Test
        void closes_when_the_api_key_is_not_served() {
            ByteBuf bytes = frame(heartbeat(), 1);
            bytes.setShort(4, ApiKeys.DESCRIBE_ACLS.id);
            receive(bytes);
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void closes_when_the_api_key_does_not_exist() {
            ByteBuf bytes = frame(heartbeat(), 1);
            bytes.setShort(4, 999);
            receive(bytes);
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void closes_when_the_version_is_not_served() {
            ByteBuf bytes = frame(heartbeat(), 1);
            bytes.setShort(6, 99);
            receive(bytes);
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void closes_when_the_body_can_not_be_parsed() {
            ByteBuf bytes = frame(heartbeat(), 1);
            bytes.setBytes(bytes.writerIndex() - 8, new byte[] {-1, -1, -1, -1, -1, -1, -1, -1});
            receive(bytes);
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void closes_when_the_request_exceeds_the_size_limit() {
            receive(Unpooled.buffer().writeInt(Integer.MAX_VALUE));
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void closes_when_a_request_without_records_exceeds_its_smaller_limit() {
            ByteBuf large = Unpooled.buffer().writeInt((1 << 20) + 1).writeShort(ApiKeys.HEARTBEAT.id);
            receive(large.writeBytes(new byte[(1 << 20) - 1]));
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void ignores_requests_after_an_invalid_one() {
            ByteBuf bytes = frame(heartbeat(), 1);
            bytes.setShort(4, 999);
            receive(Unpooled.wrappedBuffer(bytes, frame(heartbeat(), 2)));
            assertThat(waiting).isEmpty();
        }
    }

    @Nested
    class ReceivingRequestsBeforeTheAnswer {

        @Test
        void handles_a_request_after_the_previous_one_is_answered() {
            receive(frame(fetch(), 1));
            receive(frame(heartbeat(), 2));
            receive(frame(heartbeat(), 3));
            assertThat(waiting).containsOnlyKeys(1);

            answer(1, new FetchResponseData());
            assertThat(sentIds()).containsExactly(1);
            assertThat(waiting).containsOnlyKeys(2);
            answer(2, new HeartbeatResponseData());
            assertThat(waiting).containsOnlyKeys(3);
            answer(3, new HeartbeatResponseData());
            assertThat(sentIds()).containsExactly(2, 3);
        }

        @Test
        void handles_consecutive_writes_at_once_but_separates_writes_from_reads() {
            receive(frame(produce((short) 1, 10), 1));
            receive(frame(produce((short) 1, 10), 2));
            receive(frame(fetch(), 3));
            receive(frame(produce((short) 1, 10), 4));
            assertThat(waiting).containsOnlyKeys(1, 2);

            answer(2, new ProduceResponseData());
            assertThat(waiting).containsOnlyKeys(1);
            answer(1, new ProduceResponseData());
            assertThat(waiting).containsOnlyKeys(3);
            answer(3, new FetchResponseData());
            assertThat(waiting).containsOnlyKeys(4);
            assertThat(sentIds()).containsExactly(1, 2, 3);
        }

        @Test
        void handles_a_leave_group_before_earlier_requests_are_answered() {
            receive(frame(heartbeat(), 1));
            receive(frame(leave(), 2));

            assertThat(waiting).containsOnlyKeys(1, 2);
        }

        @Test
        void releases_a_deferred_request_on_close() {
            ByteBuf deferred = frame(heartbeat(), 2);
            deferred.retain();
            receive(frame(fetch(), 1));
            receive(deferred);

            channel.close();

            assertThat(deferred.refCnt()).isEqualTo(1);
            deferred.release();
        }
    }

    @Nested
    class ReceivingProduceWithoutAcks {

        @Test
        void sends_no_response() {
            receive(frame(produce((short) 0, 10), 1));
            receive(frame(heartbeat(), 2));
            answer(1, new ProduceResponseData());
            answer(2, new HeartbeatResponseData());
            assertThat(sentIds()).containsExactly(2);
        }

        @Test
        void closes_after_a_failed_append_to_notify_the_client() {
            receive(frame(produce((short) 0, 10), 1));
            ProduceResponseData failed = new ProduceResponseData();
            failed.responses()
                    .add(new ProduceResponseData.TopicProduceResponse()
                            .setName("t")
                            .setPartitionResponses(List.of(new ProduceResponseData.PartitionProduceResponse()
                                    .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()))));
            answer(1, failed);
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void closes_after_the_whole_request_failed() {
            receive(frame(produce((short) 0, 10), 1));
            waiting.get(1).fail(Errors.UNKNOWN_SERVER_ERROR.exception());
            channel.runPendingTasks();
            assertThat(channel.isOpen()).isFalse();
        }
    }

    @Nested
    class ReceivingProduce {

        @Test
        void releases_the_received_bytes_with_the_answer() {
            ByteBuf received = frame(produce((short) 1, 1000), 1);
            received.retain();
            receive(received);
            assertThat(received.refCnt()).isGreaterThan(1);
            answer(1, new ProduceResponseData());
            assertThat(received.refCnt()).isEqualTo(1);
            received.release();
            sentIds();
        }

        @Test
        void keeps_the_received_bytes_until_the_answer_after_a_close() {
            ByteBuf received = frame(produce((short) 1, 1000), 1);
            received.retain();
            receive(received);
            channel.close();
            assertThat(received.refCnt()).isGreaterThan(1);
            answer(1, new ProduceResponseData());
            assertThat(received.refCnt()).isEqualTo(1);
            received.release();
        }
    }

    @Nested
    class OverTheInFlightLimit {

        @Test
        void handles_no_more_requests_until_some_are_answered() {
            int max = ConnectionBackpressure.REQUESTS_MAX;
            ByteBuf[] many = new ByteBuf[max + 10];
            for (int id = 0; id < many.length; id++) {
                many[id] = frame(produce((short) 1, 10), id);
            }
            receive(Unpooled.wrappedBuffer(many.length, many));
            assertThat(waiting).hasSize(max);

            answer(0, new ProduceResponseData());
            answer(1, new ProduceResponseData());
            assertThat(sentIds()).containsExactly(0, 1);
            assertThat(waiting).hasSize(max).containsKey(max + 1);
        }

        @Test
        void continues_with_buffered_requests_when_answers_are_immediate() {
            ApiVersionsRequest request = new ApiVersionsRequest.Builder().build((short) 3);
            ByteBuf[] many = new ByteBuf[3 * ConnectionBackpressure.REQUESTS_MAX + 1];
            for (int id = 0; id < many.length; id++) {
                many[id] = frame(request, id);
            }
            receive(Unpooled.wrappedBuffer(many.length, many));
            assertThat(sentIds()).hasSize(many.length).isSorted();
        }

        @Test
        void handles_no_more_bytes_until_some_are_answered() {
            int half = ConnectionBackpressure.BYTES_MAX / 2 + 1;
            receive(frame(produce((short) 1, half), 1));
            receive(frame(produce((short) 1, half), 2));
            receive(frame(produce((short) 1, half), 3));
            assertThat(waiting).containsOnlyKeys(1, 2);
            answer(1, new ProduceResponseData());
            assertThat(sentIds()).containsExactly(1);
            assertThat(waiting).containsOnlyKeys(2, 3);
        }

        @Test
        void stops_reading_from_the_socket() {
            int[] reads = {0};
            channel.pipeline().addFirst(new io.netty.channel.ChannelOutboundHandlerAdapter() {
                @Override
                public void read(io.netty.channel.ChannelHandlerContext ctx) {
                    reads[0]++;
                }
            });
            receive(frame(produce((short) 1, 10), 0));
            assertThat(reads[0]).isEqualTo(1);
            for (int id = 1; id < ConnectionBackpressure.REQUESTS_MAX; id++) {
                receive(frame(produce((short) 1, 10), id));
            }
            int before = reads[0];
            receive(Unpooled.buffer().writeByte(0));
            assertThat(reads[0]).isEqualTo(before);
            answer(0, new ProduceResponseData());
            assertThat(reads[0]).isEqualTo(before + 1);
            sentIds();
        }
    }

    @Nested
    class WithoutFreeRequestMemory {

        private int reads;

        WithoutFreeRequestMemory() {
            memory.change(MEMORY_BYTES_MAX);
            channel.pipeline().addFirst(new io.netty.channel.ChannelOutboundHandlerAdapter() {
                @Override
                public void read(io.netty.channel.ChannelHandlerContext ctx) {
                    reads++;
                }
            });
        }

        @Test
        void stops_reading_until_memory_is_free() {
            receive(frame(produce((short) 1, 100), 1));
            assertThat(waiting).containsOnlyKeys(1);
            assertThat(reads).isZero();
            memory.change(-MEMORY_BYTES_MAX);
            channel.runPendingTasks();
            assertThat(reads).isEqualTo(1);
        }

        @Test
        void finishes_a_partial_request_with_the_overdraft() {
            ByteBuf request = frame(produce((short) 1, 5_000), 1);
            receive(request.readRetainedSlice(1_000));
            assertThat(reads).isEqualTo(1);
            receive(request);
            assertThat(waiting).containsOnlyKeys(1);
            assertThat(reads).isEqualTo(1);
            assertThat(memory.bytesHeld())
                    .as("the overdraft lies outside the budget")
                    .isBetween(MEMORY_BYTES_MAX + 1_000L, MEMORY_BYTES_MAX + 2_000L);

            answer(1, new ProduceResponseData());
            assertThat(sentIds()).containsExactly(1);
            assertThat(memory.bytesHeld()).isEqualTo(MEMORY_BYTES_MAX);
            memory.change(-MEMORY_BYTES_MAX);
        }
    }

    @Nested
    class WithAClientThatDoesNotRead {

        @Test
        void handles_no_more_requests_while_too_many_response_bytes_are_unsent() {
            io.netty.channel.ChannelOutboundHandlerAdapter full = new io.netty.channel.ChannelOutboundHandlerAdapter() {
                @Override
                public void write(
                        io.netty.channel.ChannelHandlerContext ctx,
                        Object message,
                        io.netty.channel.ChannelPromise promise) {
                    unsent.add((ByteBuf) message);
                }
            };
            channel.pipeline().addFirst(full);
            String longName = "x".repeat(30_000);
            int id = 0;
            for (int bytes = 0; bytes < ConnectionBackpressure.RESPONSE_BYTES_MAX; bytes += longName.length()) {
                receive(frame(fetch(), id));
                assertThat(waiting).containsOnlyKeys(id);
                answer(id, fetchedFrom(longName));
                id++;
            }
            receive(frame(fetch(), id));
            assertThat(waiting).isEmpty();
            unsent.forEach(ReferenceCounted::release);
        }

        private final List<ByteBuf> unsent = new ArrayList<>();

        private static FetchResponseData fetchedFrom(String topic) {
            return new FetchResponseData()
                    .setResponses(List.of(new FetchResponseData.FetchableTopicResponse().setTopic(topic)));
        }
    }

    @Nested
    class SendingRecords {

        private final FakeSlice slice = new FakeSlice(50_000);

        private FetchResponseData fetched() {
            FetchResponseData.PartitionData partition = new FetchResponseData.PartitionData().setRecords(slice);
            return new FetchResponseData()
                    .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                            .setTopic("t")
                            .setPartitions(List.of(partition))));
        }

        @Test
        void sends_records_as_a_file_region() {
            receive(frame(fetch(), 1));
            answer(1, fetched());
            ByteBuf before = channel.readOutbound();
            LogSliceRegion region = channel.readOutbound();
            ByteBuf after = channel.readOutbound();
            assertThat(region.count()).isEqualTo(50_000);
            assertThat(before.getInt(before.readerIndex()))
                    .isEqualTo(before.readableBytes() - 4 + 50_000 + after.readableBytes());
            assertThat(slice.isClosed()).isFalse();
            region.release();
            assertThat(slice.isClosed()).isTrue();
            before.release();
            after.release();
        }

        @Test
        void releases_records_answered_after_a_close() {
            receive(frame(fetch(), 1));
            channel.close();
            answer(1, fetched());
            assertThat(slice.isClosed()).isTrue();
        }

        @Test
        void releases_records_when_the_response_can_not_be_encoded() {
            receive(frame(fetch(), 1));
            FetchResponseData unfit = fetched();
            unfit.responses().get(0).setTopic(null);
            answer(1, unfit);
            assertThat(slice.isClosed()).isTrue();
            assertThat(sentIds()).containsExactly(1);
        }
    }

    @Nested
    class Draining {

        @Test
        void closes_an_idle_connection_at_once() {
            connections.drain(1000);
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void closes_after_answering_requests_in_flight() {
            receive(frame(heartbeat(), 1));
            drain();
            assertThat(channel.isOpen()).isTrue();
            receive(frame(heartbeat(), 2));
            assertThat(waiting).containsOnlyKeys(1);
            answer(1, new HeartbeatResponseData());
            assertThat(sentIds()).containsExactly(1);
            assertThat(channel.isOpen()).isFalse();
        }

        @Test
        void does_not_wait_for_pending_fetches() {
            receive(frame(fetch(), 1));
            drain();
            assertThat(channel.isOpen()).isFalse();
        }

        private void drain() {
            channel.pipeline().get(Connection.class).drain();
            channel.runPendingTasks();
        }
    }

    @Nested
    class LargeRequest {

        private static FetchRequest largeFetch() {
            var topic = new FetchRequestData.FetchTopic().setTopic("t");
            for (int i = 0; i < 20_000; i++) {
                topic.partitions().add(new FetchRequestData.FetchPartition().setPartition(i));
            }
            return new FetchRequest(
                    new FetchRequestData().setMaxWaitMs(Integer.MAX_VALUE).setTopics(List.of(topic)), (short) 12);
        }

        private void runOffLoop() {
            while (!offLoop.isEmpty()) {
                offLoop.remove().run();
            }
        }

        @Test
        void is_handled_off_the_loop_before_the_next_request_and_waits_only_briefly() {
            receive(Unpooled.wrappedBuffer(frame(largeFetch(), 1), frame(leave(), 2)));
            assertThat(waiting).isEmpty();

            runOffLoop();

            assertThat(waiting.keySet()).containsExactly(1, 2);
            assertThat(((FetchRequest) bodies.get(0)).maxWait()).isEqualTo(500);
        }

        @Test
        void is_not_decoded_before_the_one_of_another_connection_is_answered() {
            EmbeddedChannel other = open();
            receive(frame(largeFetch(), 1));
            other.writeInbound(frame(largeFetch(), 2));
            runOffLoop();
            assertThat(waiting.keySet()).containsExactly(1);

            answer(1, new FetchResponseData());
            runOffLoop();

            assertThat(waiting.keySet()).containsExactly(2);
            other.finishAndReleaseAll();
        }

        @Test
        void passes_its_turn_on_when_its_connection_closes_first() {
            EmbeddedChannel other = open();
            ByteBuf bytes = frame(largeFetch(), 1);
            other.writeInbound(bytes);
            receive(frame(largeFetch(), 2));

            other.finishAndReleaseAll();
            runOffLoop();

            assertThat(waiting.keySet()).containsExactly(2);
            assertThat(bytes.refCnt()).isZero();
        }
    }
}
