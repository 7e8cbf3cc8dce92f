package dev.millrace.broker.metrics;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metrics.MetricSink.Family;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.partition.Traffic;
import dev.millrace.broker.partition.Traffic.Count;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Reports the replicas of this broker: their number, health, size and traffic. */
public final class ReplicaSeries {

    private final MetricSink sink;
    private final Collection<Partition> replicas;
    private final Map<String, Traffic> topics = new HashMap<>();

    private ReplicaSeries(Collection<Partition> replicas, MetricSink sink) {
        this.sink = sink;
        this.replicas = replicas;
        replicas.forEach(replica -> topics.put(replica.id().topic(), replica.traffic()));
    }

    /** May block on a disk. */
    public static void report(Partitions partitions, MetricSink sink) {
        var series = new ReplicaSeries(partitions.all(), sink);
        series.health();
        series.traffic();
        series.disks(partitions);
    }

    private void health() {
        List<Partition> led = replicas.stream().filter(Partition::isLeader).toList();
        sink.gauge("kafka_server_replicamanager_partitioncount", "Replicas on this broker.")
                .add(replicas.size());
        sink.gauge("kafka_server_replicamanager_leadercount", "Partitions that this broker leads.")
                .add(led.size());
        sink.gauge(
                        "kafka_server_replicamanager_underreplicatedpartitions",
                        "Led partitions with a replica out of sync.")
                .add(led.stream()
                        .filter(leader -> leader.image().isUnderReplicated())
                        .count());
        byPartition(
                led,
                "kafka_cluster_partition_replicascount",
                "Assigned replicas.",
                leader -> leader.image().replicas().size());
        byPartition(
                led,
                "kafka_cluster_partition_atminisr",
                "1 with exactly min.insync.replicas in sync.",
                leader -> leader.image().isr().size() == leader.minIsr() ? 1 : 0);
        byPartition(
                led,
                "kafka_cluster_partition_underminisr",
                "1 with fewer than min.insync.replicas in sync.",
                leader -> leader.image().isr().size() < leader.minIsr() ? 1 : 0);
    }

    private void traffic() {
        byTopic("messagesin", "Appended records.", Count.RECORDS_IN);
        byTopic("bytesin", "Appended bytes.", Count.BYTES_IN);
        byTopic("bytesout", "Bytes sent to consumers.", Count.BYTES_OUT);
        byTopic("totalproducerequests", "Partitions in produce requests.", Count.PRODUCE_REQUESTS);
        byTopic(
                "failedproducerequests",
                "Partitions in produce requests with an error.",
                Count.FAILED_PRODUCE_REQUESTS);
        byTopic("totalfetchrequests", "Partitions in fetch requests.", Count.FETCH_REQUESTS);
        byTopic("failedfetchrequests", "Partitions in fetch requests with an error.", Count.FAILED_FETCH_REQUESTS);
    }

    private void disks(Partitions partitions) {
        byPartition(
                replicas.stream().filter(Partition::isOpen).toList(),
                "kafka_log_log_size",
                "Bytes of this broker's replica.",
                Partition::sizeInBytes);
        sink.gauge("kafka_log_logmanager_offlinelogdirectorycount", "Log directories that have failed.")
                .add(partitions.offlineLogDirs().size());
        Map<String, Disk.Space> spaces = partitions.spaces();
        spaces.values().removeIf(Disk.Space.UNKNOWN::equals);
        Family size = sink.gauge("millrace_log_dir_size_bytes", "Size of a log directory's disk.", "path");
        spaces.forEach((path, space) -> size.add(space.totalBytes(), path));
        Family usable = sink.gauge("millrace_log_dir_usable_bytes", "Free space of a log directory's disk.", "path");
        spaces.forEach((path, space) -> usable.add(space.usableBytes(), path));
    }

    private void byPartition(List<Partition> partitions, String name, String help, ToLongFunction<Partition> value) {
        Family family = sink.gauge(name, help, "topic", "partition");
        for (Partition partition : partitions) {
            family.add(
                    value.applyAsLong(partition),
                    partition.id().topic(),
                    Integer.toString(partition.id().partition()));
        }
    }

    private void byTopic(String name, String help, Count count) {
        Family family = sink.counter("kafka_server_brokertopicmetrics_" + name + "_total", help, "topic");
        topics.forEach((topic, traffic) -> family.add(traffic.get(count), topic));
    }
}
