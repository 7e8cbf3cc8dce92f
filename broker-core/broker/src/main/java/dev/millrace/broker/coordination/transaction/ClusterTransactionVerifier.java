package dev.millrace.broker.coordination.transaction;

import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.coordinator.transaction.TransactionVersions;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.peer.BrokerChannel;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.jspecify.annotations.Nullable;

/** Verifies transactions with their coordinator, on whichever broker it runs. Any thread. */
public final class ClusterTransactionVerifier implements TransactionVerifier {
    private static final String TOPIC = Topic.TRANSACTION_STATE_TOPIC_NAME;
    private static final long TIMEOUT_MS = 5_000;

    private final int nodeId;
    private final TransactionVerifier local;
    private final BrokerChannel brokers;

    public ClusterTransactionVerifier(int nodeId, TransactionVerifier local, BrokerChannel brokers) {
        this.nodeId = nodeId;
        this.local = local;
        this.brokers = brokers;
    }

    @Override
    public void verify(
            String transactionalId,
            ProducerIdAndEpoch producer,
            Set<TopicPartition> partitions,
            short clientVersion,
            ResponseCallback<Map<TopicPartition, Errors>> callback) {
        ClusterImage image = brokers.image().get();
        TopicImage topic = image.topic(TOPIC);
        int coordinator = topic == null
                ? nodeId
                : image.leaderOf(
                        TOPIC,
                        CoordinatorRuntime.partitionFor(
                                transactionalId, topic.partitions().size()));
        if (coordinator == nodeId) {
            local.verify(transactionalId, producer, partitions, clientVersion, callback);
            return;
        }
        AddPartitionsToTxnTransaction transaction = new AddPartitionsToTxnTransaction()
                .setTransactionalId(transactionalId)
                .setProducerId(producer.id())
                .setProducerEpoch(producer.epoch())
                .setVerifyOnly(!TransactionVersions.bumpsEpoch(clientVersion));
        partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                .forEach((name, numbers) -> transaction
                        .topics()
                        .add(new AddPartitionsToTxnTopic().setName(name).setPartitions(numbers)));
        var request = AddPartitionsToTxnRequest.Builder.forBroker(
                new AddPartitionsToTxnTransactionCollection(List.of(transaction).iterator()));
        brokers.<AddPartitionsToTxnResponse>send(
                coordinator,
                request,
                TIMEOUT_MS,
                ResponseCallback.of(
                        response -> {
                            Map<TopicPartition, Errors> errors =
                                    response.errors().getOrDefault(transactionalId, Map.of());
                            callback.answer(partitions.stream()
                                    .collect(Collectors.toMap(
                                            partition -> partition, partition -> forClient(errors.get(partition)))));
                        },
                        error -> callback.fail(new CoordinatorNotAvailableException(
                                "The transaction coordinator does not answer.", error))));
    }

    /** A coordinator that is behind in the metadata refuses the whole request, with errors that a producer would not retry. */
    private static Errors forClient(@Nullable Errors error) {
        return error == null || error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.OPERATION_NOT_ATTEMPTED
                ? Errors.COORDINATOR_NOT_AVAILABLE
                : error;
    }
}
