package dev.millrace.broker.request.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.coordination.TopicChangeListener;
import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.EffectHandler;
import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.coordinator.group.GroupCommand;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.shard.GroupEventCodec;
import dev.millrace.broker.coordinator.group.shard.GroupShard;
import dev.millrace.broker.coordinator.group.shard.TestTopics;
import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.SimulatedShardPartition;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.statemachine.ShardRecord;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Runs the group request handlers with a coordinator of three shards, in virtual time. Every response is serialized in
 * the version of its request.
 */
final class TestGroupCoordinator {

    static final int SHARDS = 3;

    final ManualLoop loop = new ManualLoop(1_000_000);
    final Queue<Runnable> diskTasks = new ArrayDeque<>();
    final CoordinatorRuntime<GroupCommand, GroupEvent> host = new CoordinatorRuntime<>(
            "__consumer_offsets",
            () -> SHARDS,
            (partition, epoch) -> new GroupShard(KafkaDefaults.GROUPS, new TestTopics()),
            new GroupEventCodec(),
            EffectHandler.none(),
            diskTasks::add);
    private final Controller controller =
            new Controller(ClusterImage.empty("c"), ControllerSettings.DEFAULT, Uuid::randomUuid);
    private final List<ApiHandler<?, ?>> handlers;
    private long ids;

    TestGroupCoordinator() {
        this(true);
    }

    TestGroupCoordinator(boolean consumerProtocolEnabled) {
        handlers = GroupApis.handlers(
                host,
                controller::image,
                () -> new Uuid(0, ++ids),
                (request, version, then, refused) -> then.run(),
                consumerProtocolEnabled);
        for (int partition = 0; partition < SHARDS; partition++) {
            host.onElected(new SimulatedShardPartition(partition, loop));
        }
        loop.runAll();
    }

    /** Returns a group id that belongs to the shard. */
    String groupOn(int shard) {
        int n = 0;
        while (host.partitionFor("g" + n) != shard) {
            n++;
        }
        return "g" + n;
    }

    /** Starts loading the shard, which completes when {@link #diskTasks} run. */
    void startLoading(int shard) {
        SimulatedShardPartition partition = new SimulatedShardPartition(shard, loop);
        partition.endTransaction(new ShardRecord.Producer(1, (short) 0), true);
        host.onElected(partition);
    }

    Uuid createTopic(String name, int partitions) {
        Uuid id = new Uuid(7, ++ids);
        controller.apply(new MetadataEvent.TopicCreated(name, id));
        for (int partition = 0; partition < partitions; partition++) {
            controller.apply(new MetadataEvent.PartitionAdded(
                    id, new PartitionImage(partition, 0, 0, 0, List.of(0), List.of(0))));
        }
        return id;
    }

    void deleteTopic(Uuid id) {
        ClusterImage before = controller.image();
        controller.apply(new MetadataEvent.TopicDeleted(id));
        new TopicChangeListener(host)
                .onImage(new ImageChange(before, controller.image(), Set.of(id), Set.of(), false), () -> {});
        loop.runAll();
    }

    /** Returns the response, or the request's error response. */
    <R extends ApiMessage> R send(AbstractRequest request, Class<R> answer) {
        return send(request).read(answer);
    }

    Reply send(AbstractRequest request) {
        Reply reply = new Reply(request);
        dispatch(request, reply);
        loop.runAll();
        return reply;
    }

    /** Receives the response. */
    static final class Reply implements ResponseCallback<ApiMessage> {

        private final AbstractRequest request;
        private ApiMessage message;

        Reply(AbstractRequest request) {
            this.request = request;
        }

        @Override
        public void answer(ApiMessage value) {
            assertThat(message).as("an earlier answer").isNull();
            MessageUtil.toVersionPrefixedBytes(request.version(), value);
            message = value;
        }

        @Override
        public void fail(ApiException error) {
            answer(request.getErrorResponse(error).data());
        }

        boolean isOpen() {
            return message == null;
        }

        <R extends ApiMessage> R read(Class<R> answer) {
            return answer.cast(message);
        }
    }

    @SuppressWarnings("unchecked") // as ApiHandlers does
    private void dispatch(AbstractRequest request, Reply reply) {
        ApiHandler<AbstractRequest, ApiMessage> handler = (ApiHandler<AbstractRequest, ApiMessage>) handlers.stream()
                .filter(candidate -> candidate.key() == request.apiKey())
                .findFirst()
                .orElseThrow();
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "client", 1);
        ApiRequest.Peer peer = new ApiRequest.Peer(
                "1",
                InetAddress.getLoopbackAddress(),
                4711,
                KafkaPrincipal.ANONYMOUS,
                "PLAINTEXT",
                SecurityProtocol.PLAINTEXT,
                ApiRequest.Software.UNKNOWN);
        try {
            handler.handle(new ApiRequest<>(header, request, peer), reply);
        } catch (ApiException refusal) {
            reply.fail(refusal);
        }
    }
}
