package dev.millrace.pipeline.simulation.log;

import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.serialization.Deserializer;

/** Replaces {@code KafkaConsumer}, for keys and values of bytes and without automatic commits. */
public class MemoryConsumer implements Consumer<byte[], byte[]> {

    private final Link link = new Link();
    private final MemoryLog log = link.log;
    private final Positions positions;
    private final boolean createsTopics;
    private final Duration apiTimeout;

    /** Null without a group. */
    private final GroupClient member;

    /** The asynchronous commits, which take effect at the next call. */
    private final Deque<Runnable> commits = new ArrayDeque<>();

    private long lookedAtVersion;
    private boolean hasRecords;
    private boolean isWoken;
    private boolean isClosed;

    public MemoryConsumer(Map<String, Object> given) {
        var settings = new ClientSettings(ClientSettings.CONSUMER, given);
        String group = settings.text(ConsumerConfig.GROUP_ID_CONFIG);
        positions = new Positions(log, settings);
        createsTopics = settings.flag(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG);
        apiTimeout = Duration.ofMillis(settings.number(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG));
        member = group == null ? null : new GroupClient(group, link, settings, positions);
    }

    public MemoryConsumer(Map<String, Object> given, Deserializer<byte[]> keys, Deserializer<byte[]> values) {
        this(given);
    }

    private GroupClient member() {
        if (member == null) {
            throw new InvalidGroupIdException("You must provide a valid group.id");
        }
        return member;
    }

    private void requireAwake() {
        if (isClosed) {
            throw new IllegalStateException("This consumer has already been closed.");
        } else if (isWoken) {
            isWoken = false;
            throw new WakeupException();
        }
    }

    /** Waits until a request can be answered. */
    private void request(Duration timeout, BooleanSupplier isAnswerable) {
        Scheduler.latency();
        link.await(() -> isWoken || (link.isUp() && isAnswerable.getAsBoolean()), timeout.toMillis());
        requireAwake();
        link.responses++;
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        if (positions.assigned.isEmpty() && (member == null || !member.isSubscribed())) {
            throw new IllegalStateException("Consumer is not subscribed to any topics or assigned any partitions");
        }
        long startMs = log.time.nowMs();
        while (true) {
            // Without any wait, a loop of polls would keep the clock from moving.
            if (timeout.toMillis() == 0 || (positions.hasWork() && log.time.oneIn(2))) {
                Scheduler.latency();
            }
            requireAwake();
            ConsumerRecords<byte[], byte[]> records = pollOnce();
            long leftMs = timeout.toMillis() - (log.time.nowMs() - startMs);
            if (!records.nextOffsets().isEmpty() || leftMs <= 0 || !awaitNews(leftMs)) {
                return records;
            }
        }
    }

    private ConsumerRecords<byte[], byte[]> pollOnce() {
        if (member != null) {
            member.onPoll();
        }
        if (!link.isUp()) {
            return ConsumerRecords.empty();
        }
        link.responses++;
        sendCommits();
        if (member != null) {
            member.step();
        }
        positions.lookUp(member == null ? null : member.group());
        positions.noteEnds();
        return positions.fetch();
    }

    private boolean awaitNews(long timeoutMs) {
        lookedAtVersion = -1;
        long seen = log.version;
        return link.awaitUnlessInterrupted(() -> isWoken || (hasNews(seen) && link.isUp()), timeoutMs);
    }

    /** The scheduler asks at each switch, so the partitions are looked at only after a change. */
    private boolean hasNews(long seen) {
        if (lookedAtVersion != log.version) {
            lookedAtVersion = log.version;
            hasRecords = positions.hasWork() || (log.version != seen && positions.lacksAny());
        }
        return hasRecords || !commits.isEmpty() || (member != null && member.hasWork(log.version != seen));
    }

    @Override
    public void wakeup() {
        isWoken = true;
    }

    @Override
    public Set<TopicPartition> assignment() {
        return Collections.unmodifiableSet(new HashSet<>(positions.assigned.keySet()));
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        positions.assign(partitions);
    }

    @Override
    public Set<String> subscription() {
        return member == null ? Set.of() : member.topics();
    }

    @Override
    public void subscribe(Collection<String> topics) {
        subscribe(topics, null);
    }

    @Override
    public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {
        Set<String> wanted = new TreeSet<>(topics);
        if (wanted.isEmpty()) {
            unsubscribe();
        } else {
            member().subscribe(() -> wanted, listener);
        }
    }

    @Override
    public void subscribe(Pattern pattern) {
        subscribe(pattern, null);
    }

    @Override
    public void subscribe(Pattern pattern, ConsumerRebalanceListener listener) {
        member().subscribe(
                        () -> log.topics.keySet().stream()
                                .filter(pattern.asMatchPredicate())
                                .collect(Collectors.toSet()),
                        listener);
    }

    @Override
    public void unsubscribe() {
        if (member != null) {
            member.leave(false);
        }
        positions.assign(List.of());
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
        return member().metadata;
    }

    @Override
    public void enforceRebalance() {
        member().requestJoin();
    }

    @Override
    public void enforceRebalance(String reason) {
        enforceRebalance();
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitSync(offsets, apiTimeout);
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        if (!offsets.isEmpty()) {
            request(timeout, () -> true);
            sendCommits();
            member().commit(offsets);
        }
    }

    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        Map<TopicPartition, OffsetAndMetadata> sent = new HashMap<>(offsets);
        commits.add(() -> {
            KafkaException failure = null;
            try {
                member().commit(sent);
            } catch (KafkaException e) {
                failure = e;
            }
            callback.onComplete(sent, failure);
        });
    }

    private void sendCommits() {
        while (!commits.isEmpty()) {
            commits.remove().run();
        }
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        return committed(partitions, apiTimeout);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
        Group group = member().group();
        request(timeout, () -> !log.transactions.haveOffsets(group, partitions));
        Map<TopicPartition, OffsetAndMetadata> found = new HashMap<>();
        partitions.forEach(
                partition -> found.put(partition, member().group().offsets.get(partition)));
        return found;
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("seek offset must not be a negative number");
        }
        positions.of(partition).position = offset;
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata offset) {
        seek(partition, offset.offset());
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        positions.reset(partitions, "earliest");
    }

    @Override
    public void seekToEnd(Collection<TopicPartition> partitions) {
        positions.reset(partitions, "latest");
    }

    @Override
    public long position(TopicPartition partition) {
        return position(partition, apiTimeout);
    }

    @Override
    public long position(TopicPartition partition, Duration timeout) {
        long endMs = log.time.nowMs() + timeout.toMillis();
        for (long seen = -1; positions.of(partition).position == null; seen = log.version) {
            long before = seen;
            request(Duration.ofMillis(endMs - log.time.nowMs()), () -> log.version != before);
            positions.lookUp(member == null ? null : member.group());
        }
        return positions.of(partition).position;
    }

    /** The end of a partition that is not being fetched is looked up for the next call. */
    @Override
    public OptionalLong currentLag(TopicPartition id) {
        Positions.State state = positions.of(id);
        if (state.end != null && state.position != null) {
            return OptionalLong.of(state.end - state.position);
        }
        Partition partition = link.isUp() ? log.find(id) : null;
        state.end = partition == null ? null : partition.endFor(positions.isolation);
        return OptionalLong.empty();
    }

    @Override
    public Set<TopicPartition> paused() {
        return positions.assigned.keySet().stream()
                .filter(partition -> positions.of(partition).isPaused)
                .collect(Collectors.toSet());
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> positions.of(partition).isPaused = true);
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> positions.of(partition).isPaused = false);
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        return partitionsFor(topic, apiTimeout);
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        request(timeout, () -> true);
        return createsTopics || log.topics.containsKey(topic)
                ? log.findOrCreate(topic).describe()
                : List.of();
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics() {
        return listTopics(apiTimeout);
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
        request(timeout, () -> true);
        return log.topics.values().stream().collect(Collectors.toMap(topic -> topic.name, Topic::describe));
    }

    /** Waits for missing partitions. */
    private <T> Map<TopicPartition, T> ask(
            Collection<TopicPartition> ids, Duration timeout, Function<TopicPartition, T> answer) {
        Map<TopicPartition, T> answers = new HashMap<>();
        if (!ids.isEmpty()) {
            request(timeout, () -> ids.stream().allMatch(id -> log.find(id) != null));
            ids.forEach(id -> answers.put(id, answer.apply(id)));
        }
        return answers;
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return beginningOffsets(partitions, apiTimeout);
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return ask(partitions, timeout, id -> log.find(id).start);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return endOffsets(partitions, apiTimeout);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        Map<TopicPartition, Long> ends =
                ask(partitions, timeout, id -> log.find(id).endFor(positions.isolation));
        positions.assigned.forEach((id, state) -> state.end = ends.getOrDefault(id, state.end));
        return ends;
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> times) {
        return offsetsForTimes(times, apiTimeout);
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> times, Duration timeout) {
        return ask(
                times.keySet(),
                timeout,
                id -> log.find(id)
                        .firstSince(times.get(id), positions.isolation)
                        .map(entry -> new OffsetAndTimestamp(entry.offset(), entry.timestamp()))
                        .orElse(null));
    }

    /** Has the two counts by which the product notices silent brokers. */
    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return Stream.of(
                        new Count("response-total", "consumer-metrics", () -> link.responses),
                        new Count(
                                "heartbeat-total",
                                "consumer-coordinator-metrics",
                                () -> member == null ? 0 : member.heartbeats))
                .collect(Collectors.toMap(Count::metricName, count -> count));
    }

    private record Count(String name, String group, LongSupplier value) implements Metric {
        @Override
        public MetricName metricName() {
            return new MetricName(name, group, "", Map.of());
        }

        @Override
        public Object metricValue() {
            return (double) value.getAsLong();
        }
    }

    @Override
    public void close() {
        close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.DEFAULT));
    }

    @Override
    @SuppressWarnings("deprecation") // The interface has it.
    public void close(Duration timeout) {
        close(CloseOptions.timeout(timeout));
    }

    @Override
    public void close(CloseOptions options) {
        try {
            if (!isClosed && member != null) {
                isWoken = false;
                if (link.isUp()) {
                    sendCommits();
                }
                member.leave(options.groupMembershipOperation() == GroupMembershipOperation.LEAVE_GROUP);
            }
        } finally {
            isClosed = true;
        }
    }

    // The product calls none of the following.

    @Override
    public void subscribe(SubscriptionPattern pattern, ConsumerRebalanceListener listener) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public void subscribe(SubscriptionPattern pattern) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public void commitSync() {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public void commitSync(Duration timeout) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public void commitAsync() {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public void commitAsync(OffsetCommitCallback callback) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public void registerMetricForSubscription(KafkaMetric metric) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public void unregisterMetricFromSubscription(KafkaMetric metric) {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public Uuid clientInstanceId(Duration timeout) {
        throw new UnsupportedOperationException("not simulated");
    }
}
