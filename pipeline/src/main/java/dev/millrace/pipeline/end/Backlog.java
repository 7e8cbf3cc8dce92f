package dev.millrace.pipeline.end;

import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.streams.process.progress.OffsetMetadata;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the records that a consumer group has not read. Uses the Kafka protocol only, so the group may run in another
 * process, on any cluster. Not thread-safe.
 */
public final class Backlog {

    private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);

    private final ClusterAdmin cluster;
    /** Reads committed records without a group. Distinguishes records from transaction markers at the end of a log. */
    private final BoundedReader probe;

    public Backlog(Admin admin, BoundedReader probe) {
        this.cluster = new ClusterAdmin(admin);
        this.probe = probe;
    }

    /**
     * The topics of the cluster at one moment.
     *
     * @param partitions those of the topics that were asked for
     */
    record Listing(Set<String> names, List<TopicPartition> partitions) {}

    /**
     * The position of a group at one moment.
     *
     * @param assigned whether the group has members with partitions
     * @param positions the next offset of each partition that the group has to read
     * @param ends the ends of the same partitions, including open transactions
     * @param holdsResults whether a job has committed input whose results it sends only at the end of its step
     */
    record Snapshot(
            int members,
            boolean assigned,
            Map<TopicPartition, Long> positions,
            Map<TopicPartition, Long> ends,
            boolean holdsResults) {}

    /** Returns the names of the cluster's topics. */
    public Set<String> topics() {
        return list(topic -> false).names();
    }

    Listing list(Predicate<String> withPartitions) {
        var listed = cluster.client().listTopics(new ListTopicsOptions().listInternal(true));
        Set<String> names = Futures.get(listed.names(), "list the topics");
        return new Listing(
                names, cluster.partitions(names.stream().filter(withPartitions).toList()));
    }

    /** Returns the position of a sink or job in all its topics, also in those that its consumers have not found yet. */
    Snapshot of(Subscriber part, Listing topics) {
        ConsumerGroupDescription description = cluster.group(
                        part.group(),
                        GroupIdNotFoundException.class,
                        org.apache.kafka.common.errors.RetriableException.class)
                .orElse(null);
        Collection<MemberDescription> members = description == null ? List.of() : description.members();
        Set<TopicPartition> partitions = new HashSet<>();
        members.forEach(member -> partitions.addAll(member.assignment().topicPartitions()));
        boolean assigned = !partitions.isEmpty();
        Map<TopicPartition, OffsetAndMetadata> offsets = description == null ? Map.of() : cluster.commits(part.group());
        if (part.isJob() && description != null) {
            // A rebalance may hide some of its partitions.
            // A topic that a stable group does not read belongs to an earlier topology.
            boolean stable = description.groupState() == GroupState.STABLE;
            Set<String> read = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
            offsets.keySet().stream()
                    .filter(partition -> !stable || read.contains(partition.topic()))
                    .forEach(partitions::add);
        }
        partitions.removeIf(partition -> !topics.names().contains(partition.topic()));
        topics.partitions().stream()
                .filter(partition -> part.reads(partition.topic()))
                .forEach(partitions::add);
        Map<TopicPartition, Long> starts = cluster.starts(partitions);
        Map<TopicPartition, Long> ends = cluster.ends(partitions);
        Map<TopicPartition, Long> positions = new HashMap<>();
        for (TopicPartition partition : partitions) {
            positions.put(
                    partition,
                    position(
                            offsets.get(partition),
                            Objects.requireNonNull(starts.get(partition)),
                            Objects.requireNonNull(ends.get(partition))));
        }
        boolean holdsResults =
                part.isJob() && partitions.stream().map(offsets::get).anyMatch(OffsetMetadata::awaitsPosition);
        return new Snapshot(members.size(), assigned, positions, ends, holdsResults);
    }

    /** Returns the ends of a part's input; null until its group has partitions, and while the cluster does not answer. */
    public @Nullable Map<TopicPartition, Long> ends(Subscriber part) {
        Snapshot now = look(part);
        return now != null && (now.assigned() || now.ends().isEmpty()) ? now.ends() : null;
    }

    /** Returns whether a part has committed all records before these offsets. */
    public boolean hasPassed(Subscriber part, Map<TopicPartition, Long> ends) {
        Snapshot now = look(part);
        return now != null
                && now.positions().keySet().containsAll(ends.keySet())
                && isEmpty(new Snapshot(now.members(), now.assigned(), now.positions(), ends, now.holdsResults()));
    }

    private @Nullable Snapshot look(Subscriber part) {
        try {
            return of(part, list(part::reads));
        } catch (RetriableException e) {
            LOG.debug("A group's position is not known: group={} error={}", part.group(), e.toString());
            return null;
        }
    }

    /** Returns the start of the log when nothing is committed, or when the committed offset has expired. */
    private static long position(@Nullable OffsetAndMetadata committed, long start, long end) {
        return committed == null || committed.offset() < start || committed.offset() > end ? start : committed.offset();
    }

    /** Returns whether a topic is compacted; also true if the cluster does not tell. */
    public boolean isCompacted(String topic) {
        return cluster.mayBeCompacted(topic);
    }

    /** Returns whether no records are left between the group's positions and the ends. Transaction markers don't count. */
    boolean isEmpty(Snapshot snapshot) {
        if (snapshot.holdsResults()) {
            return false;
        }
        Map<TopicPartition, Long> behind = new HashMap<>(snapshot.positions());
        behind.entrySet().removeIf(at -> at.getValue() >= snapshot.ends().getOrDefault(at.getKey(), 0L));
        Map<TopicPartition, Long> ends = new HashMap<>(snapshot.ends());
        ends.keySet().retainAll(behind.keySet());
        // An open transaction stops the probe before the end: then more records may follow.
        return behind.isEmpty() || (probe.poll(behind, Duration.ofMillis(250)).isEmpty() && probe.hasReached(ends));
    }
}
