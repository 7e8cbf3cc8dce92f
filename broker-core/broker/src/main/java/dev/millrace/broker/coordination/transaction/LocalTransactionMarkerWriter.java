package dev.millrace.broker.coordination.transaction;

import dev.millrace.broker.coordinator.transaction.TransactionMarker;
import dev.millrace.broker.coordinator.transaction.TransactionVersions;
import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Writes transaction markers to partitions that this broker leads. Any thread. */
public final class LocalTransactionMarkerWriter implements TransactionMarkerWriter {

    /** How long to wait for a marker to be committed before the coordinator gets an error. */
    private static final long COMMIT_TIMEOUT_MS = 30_000;

    private final Supplier<ClusterImage> image;
    private final Partitions partitions;

    public LocalTransactionMarkerWriter(Supplier<ClusterImage> image, Partitions partitions) {
        this.image = image;
        this.partitions = partitions;
    }

    @Override
    public void write(TopicPartition id, TransactionMarker marker, Consumer<Errors> outcome) {
        TopicImage topic = image.get().topic(id.topic());
        if (topic == null || topic.partition(id.partition()) == null) {
            outcome.accept(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            return;
        }
        Partition partition = partitions.find(topic.id(), id.partition());
        if (partition == null) {
            outcome.accept(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        partition
                .loop()
                .execute(() -> partition
                        .writes()
                        .endTransaction(
                                marker.producer().id(),
                                marker.producer().epoch(),
                                marker.coordinatorEpoch(),
                                marker.committed(),
                                TransactionVersions.bumpsEpoch(marker.transactionVersion()),
                                COMMIT_TIMEOUT_MS,
                                reporting(outcome)));
    }

    private static ResponseCallback<AppendResult> reporting(Consumer<Errors> outcome) {
        return ResponseCallback.of(
                result -> outcome.accept(Errors.NONE), error -> outcome.accept(Errors.forException(error)));
    }
}
