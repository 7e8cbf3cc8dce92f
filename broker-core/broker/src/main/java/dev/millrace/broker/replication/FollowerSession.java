package dev.millrace.broker.replication;

import dev.millrace.broker.partition.FetchPosition;
import dev.millrace.broker.partition.Partition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/** The follower's side of a fetch session (KIP-227): builds requests that list only the changed partitions. The replication loop only. */
final class FollowerSession {
    /** The first version with the follower's broker epoch; Apache Kafka 3.5 has it. */
    private static final short VERSION_MIN = 15;

    private static final long THROTTLE_CHECK_MS = 100;

    private record Key(Uuid topicId, int partition) {
        static Key of(Partition partition) {
            return new Key(partition.id().topicId(), partition.id().partition());
        }
    }

    private final ReplicationContext context;
    private final int leader;
    private final Map<Key, FollowedPartition> partitions = new LinkedHashMap<>();
    private FetchMetadata next = FetchMetadata.INITIAL;
    private boolean partitionRemoved;

    FollowerSession(ReplicationContext context, int leader) {
        this.context = context;
        this.leader = leader;
    }

    void add(Partition partition) {
        partitions.put(Key.of(partition), new FollowedPartition(partition));
    }

    void remove(Partition partition) {
        FollowedPartition followed = partitions.get(Key.of(partition));
        if (followed != null && followed.partition == partition) {
            partitions.remove(Key.of(partition));
            partitionRemoved = true;
        }
    }

    boolean isEmpty() {
        return partitions.isEmpty();
    }

    boolean isEstablished() {
        return !next.isFull();
    }

    /** Returns the partition of a result, and moves it to the end so that a full response starves no other. */
    @Nullable
    FollowedPartition find(Uuid topicId, int partition, boolean hasRecords) {
        Key key = new Key(topicId, partition);
        FollowedPartition followed = partitions.get(key);
        if (followed != null && hasRecords) {
            partitions.remove(key);
            partitions.put(key, followed);
        }
        return followed;
    }

    /** Makes the next request replace the session. */
    void reset() {
        next = next.nextCloseExistingAttemptNew();
    }

    void onResponse(int sessionId) {
        if (sessionId == FetchMetadata.INVALID_SESSION_ID) {
            next = FetchMetadata.INITIAL;
        } else {
            next = next.isFull() ? FetchMetadata.newIncremental(sessionId) : next.nextIncremental();
        }
    }

    /**
     * Returns the next request, or null if all partitions are paused.
     *
     * @param waits whether the leader may wait for records
     */
    AbstractRequest.@Nullable Builder<FetchRequest> nextRequest(boolean waits, long nowMs) {
        if (partitionRemoved) {
            partitionRemoved = false;
            reset();
        }
        FetchRequestData request = new FetchRequestData();
        long waitMs = waits ? context.settings().waitMsMax() : 0;
        boolean any = false;
        for (FollowedPartition followed : partitions.values()) {
            if (followed.partition.follower().isThrottled()
                    && context.throttle().isExceeded(nowMs)) {
                followed.pausedUntilMs = Math.max(followed.pausedUntilMs, nowMs + THROTTLE_CHECK_MS);
            }
            boolean paused = followed.pausedUntilMs > nowMs;
            waitMs = paused ? Math.min(waitMs, followed.pausedUntilMs - nowMs) : waitMs;
            FetchPosition position = followed.partition.follower().position();
            update(request, followed, paused || position == null || position.leader() != leader ? null : position);
            any |= followed.sent != null;
        }
        if (!any) {
            reset();
            return null;
        }
        request.setReplicaState(new FetchRequestData.ReplicaState()
                        .setReplicaId(context.nodeId())
                        .setReplicaEpoch(context.brokerEpoch().getAsLong()))
                .setMaxWaitMs((int) waitMs)
                .setMinBytes(context.settings().bytesMin())
                .setMaxBytes(context.settings().responseBytesMax())
                .setSessionId(next.sessionId())
                .setSessionEpoch(next.epoch());
        return new AbstractRequest.Builder<>(ApiKeys.FETCH, VERSION_MIN, ApiKeys.FETCH.latestVersion(false)) {
            @Override
            public FetchRequest build(short version) {
                return new FetchRequest(request, version);
            }
        };
    }

    private void update(FetchRequestData request, FollowedPartition followed, @Nullable FetchPosition position) {
        TopicIdPartition id = followed.partition.id();
        // With its own value, a follower gets each new high watermark at once, at the cost of one more round trip
        // (KIP-1166).
        long highWatermark =
                context.settings().followersServeConsumers() ? followed.leaderHighWatermark : Long.MAX_VALUE;
        if (position == null) {
            if (followed.sent != null && !next.isFull()) {
                request.forgottenTopicsData()
                        .add(new ForgottenTopic().setTopicId(id.topicId()).setPartitions(List.of(id.partition())));
            }
        } else if (next.isFull() || !position.equals(followed.sent) || highWatermark != followed.sentHighWatermark) {
            lastTopic(request.topics(), id.topicId())
                    .partitions()
                    .add(new FetchPartition()
                            .setPartition(id.partition())
                            .setCurrentLeaderEpoch(position.leaderEpoch())
                            .setFetchOffset(position.offset())
                            .setLastFetchedEpoch(position.lastEpoch())
                            .setLogStartOffset(position.logStartOffset())
                            .setHighWatermark(highWatermark)
                            .setPartitionMaxBytes(context.settings().partitionBytesMax()));
        }
        followed.sent = position;
        followed.sentHighWatermark = highWatermark;
    }

    private static FetchTopic lastTopic(List<FetchTopic> topics, Uuid id) {
        if (topics.isEmpty() || !topics.get(topics.size() - 1).topicId().equals(id)) {
            topics.add(new FetchTopic().setTopicId(id));
        }
        return topics.get(topics.size() - 1);
    }
}
