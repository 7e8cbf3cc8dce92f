package dev.millrace.broker.coordination.transaction;

import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.transaction.AddPartitions;
import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.coordinator.transaction.TransactionCommand;
import dev.millrace.broker.coordinator.transaction.TransactionEvent;
import dev.millrace.broker.coordinator.transaction.TransactionVersions;
import dev.millrace.broker.coordinator.transaction.VerifyPartitions;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Verifies transactions with the coordinator on this broker. Any thread. */
public final class LocalTransactionVerifier implements TransactionVerifier {

    private final CoordinatorRuntime<TransactionCommand, TransactionEvent> host;

    public LocalTransactionVerifier(CoordinatorRuntime<TransactionCommand, TransactionEvent> host) {
        this.host = host;
    }

    @Override
    public void verify(
            String transactionalId,
            ProducerIdAndEpoch producer,
            Set<TopicPartition> partitions,
            short clientVersion,
            ResponseCallback<Map<TopicPartition, Errors>> callback) {
        if (TransactionVersions.bumpsEpoch(clientVersion)) {
            host.submit(
                    transactionalId,
                    ofAll(partitions, callback),
                    open -> new AddPartitions(open, transactionalId, producer, partitions, clientVersion));
        } else {
            host.submit(
                    transactionalId,
                    callback,
                    open -> new VerifyPartitions(open, transactionalId, producer, partitions));
        }
    }

    /** Spreads one result over all partitions: they are added together or not at all. */
    private static ResponseCallback<Errors> ofAll(
            Set<TopicPartition> partitions, ResponseCallback<Map<TopicPartition, Errors>> callback) {
        Consumer<Errors> spread = outcome -> {
            Map<TopicPartition, Errors> outcomes = new HashMap<>();
            partitions.forEach(partition -> outcomes.put(partition, outcome));
            callback.answer(outcomes);
        };
        return ResponseCallback.of(spread, callback::fail);
    }
}
