package dev.millrace.broker.coordination.transaction;

import dev.millrace.broker.coordinator.EffectHandler;
import dev.millrace.broker.coordinator.ShardHandle;
import dev.millrace.broker.coordinator.transaction.AllocateProducerId;
import dev.millrace.broker.coordinator.transaction.NeedsProducerId;
import dev.millrace.broker.coordinator.transaction.ProducerIdUnavailable;
import dev.millrace.broker.coordinator.transaction.TransactionCommand;
import dev.millrace.broker.coordinator.transaction.WriteMarkers;
import dev.millrace.broker.coordinator.transaction.WriteMarkersResult;
import dev.millrace.broker.statemachine.Effect;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Performs the effects of transaction shards: writes markers and allocates producer ids. */
public final class TransactionEffectHandler implements EffectHandler<TransactionCommand> {

    private final TransactionMarkerWriter markerWriter;
    private final ProducerIdAllocator producerIds;

    public TransactionEffectHandler(TransactionMarkerWriter markerWriter, ProducerIdAllocator producerIds) {
        this.markerWriter = markerWriter;
        this.producerIds = producerIds;
    }

    @Override
    public void perform(Effect effect, ShardHandle<TransactionCommand> term) {
        if (effect instanceof WriteMarkers write) {
            write(write, term);
        } else if (effect instanceof AllocateProducerId allocate) {
            allocate(allocate.command(), term);
        } else {
            throw new IllegalArgumentException("unknown effect " + effect);
        }
    }

    private void write(WriteMarkers write, ShardHandle<TransactionCommand> term) {
        Map<TopicPartition, Errors> results = new ConcurrentHashMap<>();
        AtomicInteger missing = new AtomicInteger(write.partitions().size() + 1);
        Runnable arrived = () -> {
            if (missing.decrementAndGet() == 0) {
                term.tell(new WriteMarkersResult(write.transactionalId(), write.deliveryId(), results));
            }
        };
        markerWriter.writeAll(write.partitions(), write.marker(), (partition, outcome) -> {
            results.put(partition, settled(outcome));
            arrived.run();
        });
        arrived.run();
    }

    /** Returns the result for the shard. A deleted partition needs no marker, so it counts as done. */
    private static Errors settled(Errors outcome) {
        return outcome == Errors.UNKNOWN_TOPIC_OR_PARTITION ? Errors.NONE : outcome;
    }

    private void allocate(NeedsProducerId command, ShardHandle<TransactionCommand> term) {
        producerIds.next(ResponseCallback.of(
                id -> term.tell(command.withNewId(id)),
                error -> term.tell(new ProducerIdUnavailable(command, Errors.forException(error)))));
    }
}
