package dev.millrace.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.coordination.CoordinatorTopics;
import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.metadata.ClusterMetadata;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.command.RegisterBroker;
import dev.millrace.broker.metadata.config.CordonedLogDirs;
import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.PartitionDefaults;
import dev.millrace.broker.partition.PartitionSettings;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.cluster.ClusterApis;
import dev.millrace.broker.request.config.ConfigApis;
import dev.millrace.broker.request.record.RecordApis;
import dev.millrace.broker.request.replica.ReplicaApis;
import dev.millrace.broker.request.security.AclApis;
import dev.millrace.broker.request.security.SecurityApis;
import dev.millrace.broker.request.telemetry.InMemoryTelemetryReceivers;
import dev.millrace.broker.request.telemetry.TelemetryApis;
import dev.millrace.broker.request.topic.AutoTopicCreation;
import dev.millrace.broker.request.topic.TopicApis;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.ManualMetadataLog;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.simulation.SimulatedDisk;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.wire.ResponseCodec;
import dev.millrace.broker.wire.ResponseFrame;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Runs the request handlers of broker 1 with an in-memory disk, in virtual time. Requests and responses are serialized
 * in the version of the request, as over the network.
 */
public final class TestBroker {

    public static final Uuid METADATA_DIRECTORY = new Uuid(7, 7);

    public final ManualLoop loop = new ManualLoop(1_000_000);
    final ClientQuotas quotas = new ClientQuotas(11, 1);
    public final SimulatedDisk disk = new SimulatedDisk(1);
    final ManualMetadataLog log = new ManualMetadataLog();
    public final ClusterMetadata metadata;
    final Partitions partitions;
    private final List<ApiHandler<?, ?>> handlers = new ArrayList<>();
    private long ids;

    public final InMemoryTelemetryReceivers receivers = new InMemoryTelemetryReceivers(loop);

    /** The client library that requests report. */
    public ApiRequest.Software software = ApiRequest.Software.UNKNOWN;

    public TestBroker() {
        this(Map.of());
    }

    /** @param brokerConfigs configs as in server.properties */
    public TestBroker(Map<String, String> brokerConfigs) {
        CordonedLogDirs cordoned = new CordonedLogDirs(
                Map.of(disk.describe(""), disk.describe("")), brokerConfigs.getOrDefault(CordonedLogDirs.SETTING, ""));
        metadata = new ClusterMetadata(
                loop,
                log,
                new Controller(
                        ClusterImage.empty("the-cluster"),
                        new ControllerSettings(1, (short) 1, true, brokerConfigs, cordoned),
                        () -> new Uuid(9, ++ids)));
        partitions = new Partitions(
                new PartitionSettings(
                        1,
                        Long.MAX_VALUE / 2,
                        86_400_000,
                        Long.MAX_VALUE / 2,
                        PartitionDefaults.CLEANER,
                        0,
                        brokerConfigs,
                        cordoned),
                List.of(disk),
                List.of(loop),
                loop);
        metadata.subscribe(partitions);
        BrokerContext context = new BrokerContext(
                1,
                metadata,
                METADATA_DIRECTORY,
                partitions,
                brokerConfigs,
                50 << 20,
                loop,
                loop::nowMs,
                () -> new Uuid(8, ++ids),
                new InMemoryLoggers(),
                quotas);
        boolean autoCreate = !"false".equals(brokerConfigs.get("auto.create.topics.enable"));
        AutoTopicCreation creation = new AutoTopicCreation(
                metadata,
                new AutoTopicCreation.Settings(autoCreate, -1, (short) -1),
                List.of(CreateTopics.NewTopic.of(
                        "__consumer_offsets", 3, (short) 1, Map.of("cleanup.policy", "compact"))));
        handlers.addAll(RecordApis.handlers(context, TestBroker::verify));
        handlers.addAll(TopicApis.handlers(context, creation));
        handlers.addAll(ReplicaApis.handlers(context));
        handlers.addAll(ConfigApis.handlers(context));
        handlers.addAll(
                ClusterApis.handlers(context, new CoordinatorTopics(metadata, List.of(), (topic, partition) -> false)));
        handlers.addAll(SecurityApis.handlers(context));
        handlers.addAll(AclApis.handlers(null, Runnable::run));
        handlers.addAll(TelemetryApis.handlers(context, receivers));
        try {
            partitions.start();
            metadata.start(() -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        metadata.submit(new RegisterBroker(
                1,
                new Uuid(5, 5),
                "rack-1",
                List.of(
                        new BrokerImage.Endpoint("PLAINTEXT", "inside", 9092),
                        new BrokerImage.Endpoint("EXTERNAL", "outside", 19092)),
                new RecordedCallback<>()));
        settle();
    }

    /** Verifies every transaction. */
    private static void verify(
            String transactionalId,
            ProducerIdAndEpoch producer,
            Set<TopicPartition> partitions,
            short clientVersion,
            ResponseCallback<Map<TopicPartition, Errors>> callback) {
        Map<TopicPartition, Errors> outcomes = new HashMap<>();
        partitions.forEach(partition -> outcomes.put(partition, Errors.NONE));
        callback.answer(outcomes);
    }

    void settle() {
        for (int i = 0; i < 5; i++) {
            loop.runAll();
            log.commitAll();
        }
        loop.runAll();
    }

    /** Creates a topic with these configs. */
    public Uuid createTopic(String name, int count, Map<String, String> configs) {
        RecordedCallback<List<CreateTopics.Outcome>> callback = new RecordedCallback<>();
        metadata.submit(new CreateTopics(
                List.of(CreateTopics.NewTopic.of(name, count, (short) 1, Map.copyOf(configs))), false, callback));
        settle();
        assertThat(callback.answer().get(0).error()).isNull();
        return callback.answer().get(0).id();
    }

    public Uuid createTopic(String name, int count) {
        return createTopic(name, count, Map.of());
    }

    public Partition partition(Uuid topic, int number) {
        Partition partition = partitions.find(topic, number);
        assertThat(partition).isNotNull();
        return partition;
    }

    /** Sends the request in its latest version and runs all pending tasks. */
    public <R extends AbstractResponse> R send(ApiMessage request, Class<R> response) {
        return send(request, ApiKeys.forId(request.apiKey()).latestVersion(), response);
    }

    public <R extends AbstractResponse> R send(ApiMessage request, int version, Class<R> response) {
        return send(request, version, "PLAINTEXT").read(response);
    }

    public Reply send(ApiMessage request, int version, String listener) {
        SerializedRequest wired = SerializedRequest.of(request, version);
        Reply reply = new Reply(wired.header(), wired.body());
        dispatch(wired.header(), wired.body(), listener, reply);
        settle();
        return reply;
    }

    /** Closes the connection that all requests use. */
    public void disconnect() {
        for (ApiHandler<?, ?> handler : handlers) {
            if (handler instanceof DisconnectListener listener) {
                listener.onDisconnected(new ApiRequest.Peer(
                        "1",
                        InetAddress.getLoopbackAddress(),
                        4711,
                        KafkaPrincipal.ANONYMOUS,
                        "PLAINTEXT",
                        SecurityProtocol.PLAINTEXT,
                        software));
            }
        }
    }

    @SuppressWarnings("unchecked") // as ApiHandlers does
    private void dispatch(RequestHeader header, AbstractRequest body, String listener, Reply reply) {
        ApiHandler<AbstractRequest, ApiMessage> handler = (ApiHandler<AbstractRequest, ApiMessage>) handlers.stream()
                .filter(candidate -> candidate.key() == header.apiKey())
                .findFirst()
                .orElseThrow();
        try {
            handler.handle(
                    new ApiRequest<>(
                            header,
                            body,
                            new ApiRequest.Peer(
                                    "1",
                                    InetAddress.getLoopbackAddress(),
                                    4711,
                                    KafkaPrincipal.ANONYMOUS,
                                    listener,
                                    SecurityProtocol.PLAINTEXT,
                                    software)),
                    reply);
        } catch (ApiException e) {
            reply.fail(e);
        }
    }

    /** Receives the response. */
    public static final class Reply implements ResponseCallback<ApiMessage> {

        private final RequestHeader header;
        private final AbstractRequest request;
        private byte[] sent;

        Reply(RequestHeader header, AbstractRequest request) {
            this.header = header;
            this.request = request;
        }

        @Override
        public void answer(ApiMessage value) {
            assertThat(sent).as("an earlier answer").isNull();
            ResponseFrame frame =
                    ResponseCodec.encode(header, header.apiVersion(), value, UnpooledByteBufAllocator.DEFAULT, 100);
            sent = bytes(frame);
            frame.release();
        }

        private static byte[] bytes(ResponseFrame frame) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            WritableByteChannel channel = Channels.newChannel(bytes);
            for (ResponseFrame.Piece piece : frame.pieces()) {
                try {
                    if (piece instanceof ResponseFrame.Bytes inMemory) {
                        channel.write(inMemory.buffer().nioBuffer());
                    } else {
                        ResponseFrame.Slice slice = (ResponseFrame.Slice) piece;
                        slice.slice().transferTo(channel, 0);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            assertThat(bytes.size()).isEqualTo(frame.sizeInBytes());
            return bytes.toByteArray();
        }

        @Override
        public void fail(ApiException error) {
            answer(request.getErrorResponse(error).data());
        }

        public boolean isOpen() {
            return sent == null;
        }

        public <R extends AbstractResponse> R read(Class<R> response) {
            assertThat(sent).as("an answer").isNotNull();
            ByteBuffer buffer = ByteBuffer.wrap(sent);
            assertThat(buffer.getInt()).isEqualTo(sent.length - Integer.BYTES);
            ResponseHeader.parse(buffer, header.apiKey().responseHeaderVersion(header.apiVersion()));
            return response.cast(AbstractResponse.parseResponse(
                    header.apiKey(), new ByteBufferAccessor(buffer), header.apiVersion()));
        }
    }
}
