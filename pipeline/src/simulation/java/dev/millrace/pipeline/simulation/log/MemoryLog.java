package dev.millrace.pipeline.simulation.log;

import dev.millrace.pipeline.simulation.events.Events;
import dev.millrace.pipeline.simulation.thread.SimulatedProcess;
import dev.millrace.simulation.Timeline;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The topics, groups and transactions of a cluster that never loses a record. Requests take effect at once, and never wait. */
public final class MemoryLog {

    static final Node NODE = new Node(1, "memory", 9092);

    private static MemoryLog running;

    final Timeline time;
    final Map<String, Topic> topics = new TreeMap<>();
    final Map<String, Group> groups = new TreeMap<>();
    final Transactions transactions = new Transactions(this);
    final Events events;

    /** Grows with each change that a waiting client may care for. */
    long version;

    /** Grows when a topic comes or goes. */
    long metadataVersion;

    private final Map<SimulatedProcess, Long> cutUntilMs = new HashMap<>();

    /** Becomes the log of all clients that are created from now on. */
    public MemoryLog(Timeline time, Events events) {
        this.time = time;
        this.events = events;
        running = this;
    }

    static MemoryLog running() {
        return running;
    }

    /** Keeps the requests of a process, and the answers to them, from arriving for a time. */
    public void cutOff(SimulatedProcess process, long durationMs) {
        cutUntilMs.merge(process, time.nowMs() + durationMs, Math::max);
        time.after(durationMs, () -> version++);
    }

    /** Lets some markers of the transactions that end within a time arrive late, as when their partitions change their leaders. */
    public void delayMarkers(long durationMs) {
        transactions.markersLateUntilMs = Math.max(transactions.markersLateUntilMs, time.nowMs() + durationMs);
    }

    boolean isReachableBy(SimulatedProcess process) {
        return cutUntilMs.getOrDefault(process, 0L) <= time.nowMs();
    }

    Topic create(String name, int partitions, Map<String, String> settings) {
        if (topics.containsKey(name)) {
            throw new TopicExistsException("Topic '" + name + "' already exists.");
        }
        var topic = new Topic(name, partitions, settings);
        topics.put(name, topic);
        onTopicsChanged();
        return topic;
    }

    /** Creates a missing topic, as a broker does for a client that asks for its partitions. */
    Topic findOrCreate(String name) {
        return topics.containsKey(name) ? topics.get(name) : create(name, 1, Map.of());
    }

    void delete(String name) {
        require(name);
        topics.remove(name);
        groups.values()
                .forEach(group -> group.offsets
                        .keySet()
                        .removeIf(partition -> partition.topic().equals(name)));
        onTopicsChanged();
    }

    private void onTopicsChanged() {
        metadataVersion++;
        version++;
    }

    Topic require(String name) {
        if (!topics.containsKey(name)) {
            throw new UnknownTopicOrPartitionException("This server does not host this topic-partition.");
        }
        return topics.get(name);
    }

    /** Returns null for a missing one. */
    Partition find(TopicPartition id) {
        Topic topic = topics.get(id.topic());
        return topic == null || id.partition() >= topic.partitions.size() ? null : topic.partitions.get(id.partition());
    }

    Group group(String id) {
        return groups.computeIfAbsent(id, first -> new Group(id, this));
    }

    /** Deletes all committed records of a topic, as a short retention would. */
    public void expire(String topic) {
        require(topic).partitions.forEach(each -> each.deleteBefore(each.endFor(IsolationLevel.READ_COMMITTED)));
        version++;
    }

    public boolean has(String topic) {
        return topics.containsKey(topic);
    }

    /** Compacts all topics that have this policy, as far as their {@code min.compaction.lag.ms} allows. */
    public void compact() {
        topics.values().forEach(topic -> topic.compact(time.nowMs()));
    }
}
