package dev.millrace.broker;

import dev.millrace.broker.coordination.CoordinatorTopicListener;
import dev.millrace.broker.coordination.transaction.ClusterMarkerWriter;
import dev.millrace.broker.coordination.transaction.ClusterTransactionVerifier;
import dev.millrace.broker.coordination.transaction.LocalTransactionMarkerWriter;
import dev.millrace.broker.coordination.transaction.LocalTransactionVerifier;
import dev.millrace.broker.coordination.transaction.ProducerIdAllocator;
import dev.millrace.broker.coordination.transaction.TransactionEffectHandler;
import dev.millrace.broker.coordination.transaction.TransactionMarkerWriter;
import dev.millrace.broker.coordination.transaction.TransactionVerifier;
import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.InternalTopics;
import dev.millrace.broker.coordinator.transaction.TransactionCodec;
import dev.millrace.broker.coordinator.transaction.TransactionCommand;
import dev.millrace.broker.coordinator.transaction.TransactionConfig;
import dev.millrace.broker.coordinator.transaction.TransactionEvent;
import dev.millrace.broker.coordinator.transaction.TransactionShard;
import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metadata.command.AllocateProducerIds;
import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.peer.BrokerChannel;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.transaction.TransactionApis;
import dev.millrace.broker.request.transaction.TransactionContext;
import dev.millrace.broker.statemachine.Loop;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Connects the transaction coordinator to the metadata, its partitions and its request handlers. */
final class TransactionCoordinator {

    private static final String TOPIC = Topic.TRANSACTION_STATE_TOPIC_NAME;

    private final CoordinatorRuntime<TransactionCommand, TransactionEvent> runtime;
    private final MetadataService metadata;
    private final ProducerIdAllocator producerIds;
    private final TransactionMarkerWriter markerWriter;
    private final TransactionVerifier verifier;
    private final InternalTopics topics;

    /**
     * @param metadataLoop owns the broker's current block of producer ids
     * @param diskPool replays the coordinator's partitions
     * @param brokers null on a standalone node
     */
    TransactionCoordinator(
            BrokerConfig broker,
            MetadataService metadata,
            Loop metadataLoop,
            Partitions partitions,
            InternalTopics topics,
            Executor diskPool,
            @Nullable BrokerChannel brokers) {
        TransactionConfig config = broker.transactionConfig();
        this.metadata = metadata;
        this.topics = topics;
        this.producerIds = new ProducerIdAllocator(
                metadataLoop, callback -> metadata.submit(new AllocateProducerIds(broker.nodeId(), callback)));
        this.markerWriter = new LocalTransactionMarkerWriter(metadata::image, partitions);
        IntSupplier transactionVersion = () -> metadata.image().featureLevel(ClusterFeatures.TRANSACTION_VERSION);
        this.runtime = new CoordinatorRuntime<>(
                TOPIC,
                // Before the topic exists no partition is loaded, so any positive count will do.
                () -> topics.partitionCount(TOPIC).orElse(1),
                (partition, leaderEpoch) -> new TransactionShard(leaderEpoch, config, transactionVersion),
                new TransactionCodec(transactionVersion),
                new TransactionEffectHandler(
                        brokers == null
                                ? markerWriter
                                : new ClusterMarkerWriter(broker.nodeId(), markerWriter, brokers),
                        producerIds),
                diskPool);
        TransactionVerifier local = new LocalTransactionVerifier(runtime);
        this.verifier = brokers == null ? local : new ClusterTransactionVerifier(broker.nodeId(), local, brokers);
    }

    /** Subscribes the coordinator to the leadership of its partitions. Call before the partitions start. */
    void follow(Partitions partitions) {
        partitions.listen(TOPIC, new CoordinatorTopicListener(runtime));
    }

    /** Returns the verifier for partitions with transactional writes (KIP-890). */
    TransactionVerifier verifier() {
        return verifier;
    }

    List<ApiHandler<?, ?>> handlers() {
        return TransactionApis.handlers(
                new TransactionContext(runtime, producerIds, markerWriter, metadata::image, topics));
    }
}
