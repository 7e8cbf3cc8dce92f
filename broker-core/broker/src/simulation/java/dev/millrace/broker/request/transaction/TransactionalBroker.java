package dev.millrace.broker.request.transaction;

import dev.millrace.broker.coordination.CoordinatorTopicListener;
import dev.millrace.broker.coordination.CoordinatorTopics;
import dev.millrace.broker.coordination.transaction.LocalTransactionMarkerWriter;
import dev.millrace.broker.coordination.transaction.LocalTransactionVerifier;
import dev.millrace.broker.coordination.transaction.ProducerIdAllocator;
import dev.millrace.broker.coordination.transaction.TransactionEffectHandler;
import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.coordinator.transaction.TransactionCodec;
import dev.millrace.broker.coordinator.transaction.TransactionCommand;
import dev.millrace.broker.coordinator.transaction.TransactionEvent;
import dev.millrace.broker.coordinator.transaction.TransactionShard;
import dev.millrace.broker.metadata.ClusterMetadata;
import dev.millrace.broker.metadata.command.AllocateProducerIds;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.command.RegisterBroker;
import dev.millrace.broker.metadata.command.UpdateFeatures;
import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.PartitionDefaults;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.InMemoryLoggers;
import dev.millrace.broker.request.SerializedRequest;
import dev.millrace.broker.request.record.RecordApis;
import dev.millrace.broker.simulation.CommittedRecords;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.ManualMetadataLog;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.simulation.SimulatedDisk;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** The parts of a broker that handle transactions, on one loop in virtual time with an in-memory disk. */
final class TransactionalBroker {

    private static final String STATE = "__transaction_state";
    static final String TOPIC = "orders";

    final ManualLoop loop = new ManualLoop(1_700_000_000_000L);
    private final ManualMetadataLog log = new ManualMetadataLog();
    private final ClusterMetadata metadata;
    private final Partitions partitions;
    private final List<ApiHandler<?, ?>> handlers;
    private final Uuid topicId;
    private final int partitionCount;
    private long incarnations;
    private long ids;

    TransactionalBroker(long seed, int partitionCount) {
        this.partitionCount = partitionCount;
        metadata = new ClusterMetadata(
                loop,
                log,
                new Controller(
                        ClusterImage.empty("simulated"), ControllerSettings.DEFAULT, () -> new Uuid(seed, ++ids)));
        partitions = new Partitions(PartitionDefaults.ofNode(1), List.of(new SimulatedDisk(seed)), List.of(loop), loop);
        CoordinatorTopics topics = new CoordinatorTopics(metadata, List.of(), (topic, partition) -> false);
        LocalTransactionMarkerWriter markerWriter = new LocalTransactionMarkerWriter(metadata::image, partitions);
        ProducerIdAllocator producerIds =
                new ProducerIdAllocator(loop, callback -> metadata.submit(new AllocateProducerIds(1, callback)));
        CoordinatorRuntime<TransactionCommand, TransactionEvent> host = new CoordinatorRuntime<>(
                STATE,
                () -> 2,
                (partition, epoch) -> new TransactionShard(epoch, KafkaDefaults.TRANSACTIONS, this::level),
                new TransactionCodec(this::level),
                new TransactionEffectHandler(markerWriter, producerIds),
                loop);
        partitions.listen(STATE, new CoordinatorTopicListener(host));
        metadata.subscribe(partitions);
        handlers = new ArrayList<>(RecordApis.handlers(
                new BrokerContext(
                        1,
                        metadata,
                        Uuid.ZERO_UUID,
                        partitions,
                        Map.of(),
                        50 << 20,
                        loop,
                        loop::nowMs,
                        () -> new Uuid(8, ++ids),
                        new InMemoryLoggers(),
                        new ClientQuotas(11, 1)),
                new LocalTransactionVerifier(host)));
        handlers.addAll(TransactionApis.handlers(
                new TransactionContext(host, producerIds, markerWriter, metadata::image, topics)));
        try {
            partitions.start();
            metadata.start(() -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        restart();
        create(STATE, 2);
        topicId = create(TOPIC, partitionCount);
    }

    private int level() {
        return metadata.image().featureLevel(ClusterFeatures.TRANSACTION_VERSION);
    }

    Uuid topicId() {
        return topicId;
    }

    private Uuid create(String name, int count) {
        RecordedCallback<List<CreateTopics.Outcome>> callback = new RecordedCallback<>();
        metadata.submit(
                new CreateTopics(List.of(CreateTopics.NewTopic.of(name, count, (short) 1, Map.of())), false, callback));
        settle();
        return callback.answer().get(0).id();
    }

    void finalizeTransactionVersion(int level) {
        metadata.submit(new UpdateFeatures(
                List.of(new UpdateFeatures.Change(
                        ClusterFeatures.TRANSACTION_VERSION,
                        (short) level,
                        level < level() ? UpdateFeatures.Direction.SAFE_DOWNGRADE : UpdateFeatures.Direction.UPGRADE)),
                false,
                new RecordedCallback<>()));
        settle();
    }

    /**
     * Raises the leader epoch of every partition. Coordinators reload their logs; state that was only in memory is
     * lost.
     */
    void restart() {
        metadata.submit(new RegisterBroker(
                1,
                new Uuid(5, ++incarnations),
                null,
                List.of(new BrokerImage.Endpoint("PLAINTEXT", "here", 9092)),
                new RecordedCallback<>()));
        settle();
    }

    void settle() {
        for (int i = 0; i < 5; i++) {
            loop.runAll();
            log.commitAll();
        }
        loop.runAll();
    }

    /** Serializes and parses the request before it is handled. */
    @SuppressWarnings("unchecked") // as ApiHandlers does
    void send(ApiMessage request, int version, ResponseCallback<ApiMessage> callback) {
        SerializedRequest wired = SerializedRequest.of(request, version);
        ApiKeys key = wired.header().apiKey();
        ApiHandler<AbstractRequest, ApiMessage> handler = (ApiHandler<AbstractRequest, ApiMessage>) handlers.stream()
                .filter(candidate -> candidate.key() == key)
                .findFirst()
                .orElseThrow();
        ResponseCallback<ApiMessage> mapped = new ResponseCallback<>() {
            @Override
            public void answer(ApiMessage value) {
                callback.answer(value);
            }

            @Override
            public void fail(ApiException error) {
                callback.answer(wired.body().getErrorResponse(error).data());
            }
        };
        try {
            handler.handle(
                    new ApiRequest<>(
                            wired.header(),
                            wired.body(),
                            new ApiRequest.Peer(
                                    "1",
                                    InetAddress.getLoopbackAddress(),
                                    4711,
                                    KafkaPrincipal.ANONYMOUS,
                                    "PLAINTEXT",
                                    SecurityProtocol.PLAINTEXT,
                                    ApiRequest.Software.UNKNOWN)),
                    mapped);
        } catch (ApiException e) {
            mapped.fail(e);
        }
    }

    /** Returns the open transactions, by partition: they hide their records from read_committed consumers. */
    List<Long> hanging() {
        List<Long> hanging = new ArrayList<>();
        for (int i = 0; i < partitionCount; i++) {
            Partition partition = partition(i);
            hanging.add(partition.highWatermark()
                    - partition
                            .reads()
                            .latestOffset(IsolationLevel.READ_COMMITTED, Partition.NO_EPOCH)
                            .offset());
        }
        return hanging;
    }

    private Partition partition(int number) {
        Partition partition = partitions.find(topicId, number);
        if (partition == null) {
            throw new AssertionError("partition " + number + " does not exist");
        }
        return partition;
    }

    /** Returns the values that a read_committed consumer reads, by partition. */
    List<String> committedValues() {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < partitionCount; i++) {
            try {
                partition(i).reads().replay(new CommittedRecords(values));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return values;
    }
}
