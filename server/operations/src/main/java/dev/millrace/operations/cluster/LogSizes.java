package dev.millrace.operations.cluster;

import dev.millrace.connect.health.DiskSpace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The sizes of the replicas on each broker that answers. Immutable. */
public record LogSizes(Map<Integer, Map<String, LogDirDescription>> dirsByBroker) {
    public static final LogSizes UNKNOWN = new LogSizes(Map.of());

    public static LogSizes read(ClusterClient client) {
        List<Integer> brokers =
                client.deadline().await(client.admin().describeCluster().nodes()).orElse(List.of()).stream()
                        .map(Node::id)
                        .toList();
        var options =
                new DescribeLogDirsOptions().timeoutMs((int) client.patience().toMillis());
        return new LogSizes(client.deadline()
                .awaitEach(client.admin().describeLogDirs(brokers, options).descriptions()));
    }

    /** Returns the bytes of a broker's replica. */
    public @Nullable Long of(TopicPartition partition, int broker) {
        for (LogDirDescription dir : dirsByBroker.getOrDefault(broker, Map.of()).values()) {
            ReplicaInfo replica = dir.replicaInfos().get(partition);
            if (replica != null && !replica.isFuture()) {
                return replica.size();
            }
        }
        return null;
    }

    /** Returns the disk with the least space of each broker that reports one. */
    public Map<Integer, DiskSpace> disks() {
        Map<Integer, DiskSpace> disks = new TreeMap<>();
        dirsByBroker.forEach((broker, dirs) ->
                DiskSpace.worst(DiskSpace.of(broker, dirs.values())).ifPresent(disk -> disks.put(broker, disk)));
        return disks;
    }

    /** Returns the bytes of all replicas of each broker. */
    public Map<Integer, Long> byBroker() {
        Map<Integer, Long> sizes = new TreeMap<>();
        dirsByBroker.forEach((broker, dirs) -> sizes.put(
                broker,
                dirs.values().stream()
                        .flatMap(dir -> dir.replicaInfos().values().stream())
                        .mapToLong(ReplicaInfo::size)
                        .sum()));
        return sizes;
    }
}
