package dev.millrace.broker.coordination.transaction;

import dev.millrace.broker.coordinator.transaction.TransactionMarker;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.peer.BrokerChannel;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;
import org.jspecify.annotations.Nullable;

/** Writes transaction markers to the leaders of their partitions, with one request per broker. The coordinator repeats those that fail. Any thread. */
public final class ClusterMarkerWriter implements TransactionMarkerWriter {
    /** A leader that hangs is replaced after about this time. */
    private static final long TIMEOUT_MS = 5_000;

    private final int nodeId;
    private final TransactionMarkerWriter local;
    private final BrokerChannel brokers;

    public ClusterMarkerWriter(int nodeId, TransactionMarkerWriter local, BrokerChannel brokers) {
        this.nodeId = nodeId;
        this.local = local;
        this.brokers = brokers;
    }

    @Override
    public void write(TopicPartition partition, TransactionMarker marker, Consumer<Errors> outcome) {
        writeAll(Set.of(partition), marker, (same, error) -> outcome.accept(error));
    }

    @Override
    public void writeAll(
            Set<TopicPartition> partitions, TransactionMarker marker, BiConsumer<TopicPartition, Errors> outcomes) {
        ClusterImage image = brokers.image().get();
        Map<Integer, List<TopicPartition>> remote = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            int leader = image.leaderOf(partition.topic(), partition.partition());
            if (leader == nodeId || leader == PartitionImage.NO_LEADER) {
                local.write(partition, marker, error -> outcomes.accept(partition, error));
            } else {
                remote.computeIfAbsent(leader, id -> new ArrayList<>()).add(partition);
            }
        }
        remote.forEach((leader, led) -> send(leader, led, marker, outcomes));
    }

    private void send(
            int leader,
            List<TopicPartition> partitions,
            TransactionMarker marker,
            BiConsumer<TopicPartition, Errors> outcomes) {
        var entry = new WriteTxnMarkersRequest.TxnMarkerEntry(
                marker.producer().id(),
                marker.producer().epoch(),
                marker.coordinatorEpoch(),
                TransactionResult.forId(marker.committed()),
                partitions,
                marker.transactionVersion());
        Consumer<Map<TopicPartition, Errors>> report =
                errors -> partitions.forEach(partition -> outcomes.accept(partition, retriable(errors.get(partition))));
        brokers.<WriteTxnMarkersResponse>send(
                leader,
                new WriteTxnMarkersRequest.Builder(List.of(entry)),
                TIMEOUT_MS,
                ResponseCallback.of(
                        response -> report.accept(response.errorsByProducerId()
                                .getOrDefault(marker.producer().id(), Map.of())),
                        error -> report.accept(Map.of())));
    }

    /** The other broker may be behind in the metadata: only this one's image can say that a partition is deleted. */
    private static Errors retriable(@Nullable Errors error) {
        return error == null || error == Errors.UNKNOWN_TOPIC_OR_PARTITION ? Errors.NOT_LEADER_OR_FOLLOWER : error;
    }
}
