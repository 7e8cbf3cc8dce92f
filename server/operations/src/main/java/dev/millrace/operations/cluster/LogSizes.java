package dev.millrace.operations.cluster;

import java.util.Comparator;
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

    /** The space on the volume of a log folder. */
    public record Disk(long usableBytes, long totalBytes) {}

    /** Returns the volume with the least free space of each broker that reports one. */
    public Map<Integer, Disk> disks() {
        Map<Integer, Disk> disks = new TreeMap<>();
        dirsByBroker.forEach((broker, dirs) -> dirs.values().stream()
                .filter(dir -> dir.usableBytes().isPresent() && dir.totalBytes().isPresent())
                .map(dir -> new Disk(
                        dir.usableBytes().orElseThrow(), dir.totalBytes().orElseThrow()))
                .min(Comparator.comparingLong(Disk::usableBytes))
                .ifPresent(disk -> disks.put(broker, disk)));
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
