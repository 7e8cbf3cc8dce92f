package dev.millrace.broker.request.record;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Keeps the state of one fetch session: its partitions, and what the client has last received of each. Any thread; in
 * practice one at a time, because a client waits for the response before its next request.
 */
final class FetchSession {

    private static final int TOPIC_ID_VERSION_MIN = 13;

    /**
     * The client that has created a session.
     *
     * @param privileged whether it is a follower
     */
    record Owner(KafkaPrincipal principal, boolean privileged) {}

    /** A partition as requests identify it: by topic id from version 13 on, by topic name before. */
    private record Key(String topic, Uuid topicId, int partition) implements Comparable<Key> {
        private static final int PARTITION_BYTES = 200;

        /** Keeps the map fast when a client chooses equal hash codes. */
        private static final Comparator<Key> ORDER = Comparator.comparingInt(Key::partition)
                .thenComparing(Key::topicId)
                .thenComparing(Key::topic);

        int weight() {
            return 1 + topic.length() / PARTITION_BYTES;
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /** A partition of the session, with the client's latest fetch position and the offsets last sent to it. */
    private static final class SessionPartition {
        private FetchPartition position;
        private long sentHighWatermark = -1;
        private long sentLogStart = -1;

        SessionPartition(FetchPartition position) {
            this.position = position;
        }
    }

    private final int id;
    private final boolean usesTopicIds;
    private final Owner owner;
    private final long createdMs;

    /** In fetch order. Partitions that returned records move to the end, so that the size limit starves none. */
    private final Map<Key, SessionPartition> partitions = new LinkedHashMap<>();

    private int epoch;
    private long weight;

    FetchSession(int id, FetchRequest request, Owner owner, FetchResponseData first, long nowMs) {
        this.id = id;
        this.usesTopicIds = request.version() >= TOPIC_ID_VERSION_MIN;
        this.owner = owner;
        this.createdMs = nowMs;
        this.epoch = FetchMetadata.nextEpoch(FetchMetadata.INITIAL_EPOCH);
        addPartitions(request.data());
        for (FetchResponseData.FetchableTopicResponse topic : first.responses()) {
            for (PartitionData result : topic.partitions()) {
                SessionPartition partition =
                        partitions.get(new Key(topic.topic(), topic.topicId(), result.partitionIndex()));
                if (partition != null) {
                    remember(partition, result);
                }
            }
        }
    }

    int id() {
        return id;
    }

    long createdMs() {
        return createdMs;
    }

    /** Returns whether the session belongs to a follower. */
    boolean isPrivileged() {
        return owner.privileged();
    }

    boolean belongsTo(KafkaPrincipal principal) {
        return owner.principal().equals(principal);
    }

    synchronized int size() {
        return partitions.size();
    }

    /** Returns the memory of the session, in partitions with a short topic name. */
    synchronized long weight() {
        return weight;
    }

    synchronized boolean isEmpty() {
        return partitions.isEmpty();
    }

    /** Applies the changes that an incremental request lists. Changes nothing on error. */
    synchronized Errors update(FetchRequest request) {
        if (usesTopicIds != (request.version() >= TOPIC_ID_VERSION_MIN)) {
            return Errors.FETCH_SESSION_TOPIC_ID_ERROR;
        }
        if (request.metadata().epoch() != epoch) {
            return Errors.INVALID_FETCH_SESSION_EPOCH;
        }
        for (FetchRequestData.ForgottenTopic topic : request.data().forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                Key key = new Key(topic.topic(), topic.topicId(), partition);
                weight -= partitions.remove(key) == null ? 0 : key.weight();
            }
        }
        addPartitions(request.data());
        epoch = FetchMetadata.nextEpoch(epoch);
        return Errors.NONE;
    }

    private void addPartitions(FetchRequestData request) {
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            for (FetchPartition position : topic.partitions()) {
                Key key = new Key(topic.topic(), topic.topicId(), position.partition());
                position.unknownTaggedFields().clear();
                SessionPartition known = partitions.putIfAbsent(key, new SessionPartition(position));
                if (known == null) {
                    weight += key.weight();
                } else {
                    known.position = position;
                }
            }
        }
    }

    /** Returns all partitions of the session, in fetch order. */
    synchronized List<FetchRequestData.FetchTopic> partitionsToFetch() {
        List<FetchRequestData.FetchTopic> topics = new ArrayList<>();
        FetchRequestData.FetchTopic last = null;
        for (Map.Entry<Key, SessionPartition> entry : partitions.entrySet()) {
            Key key = entry.getKey();
            if (last == null
                    || !last.topic().equals(key.topic())
                    || !last.topicId().equals(key.topicId())) {
                last = new FetchRequestData.FetchTopic().setTopic(key.topic()).setTopicId(key.topicId());
                topics.add(last);
            }
            last.partitions().add(entry.getValue().position);
        }
        return topics;
    }

    /** Removes the partitions without changes from a full response. */
    synchronized void removeUnchanged(FetchResponseData answer) {
        answer.setSessionId(id);
        answer.responses().removeIf(topic -> {
            topic.partitions()
                    .removeIf(result ->
                            !isChanged(new Key(topic.topic(), topic.topicId(), result.partitionIndex()), result));
            return topic.partitions().isEmpty();
        });
    }

    private boolean isChanged(Key key, PartitionData result) {
        SessionPartition partition = partitions.get(key);
        if (partition == null) {
            return true; // removed from the session in the meantime
        }
        boolean hasRecords = FetchResponse.recordsSize(result) > 0;
        boolean changed = hasRecords
                || result.errorCode() != Errors.NONE.code()
                || FetchResponse.isDivergingEpoch(result)
                || FetchResponse.isPreferredReplica(result)
                || result.highWatermark() != partition.sentHighWatermark
                || result.logStartOffset() != partition.sentLogStart;
        remember(partition, result);
        if (hasRecords) {
            partitions.remove(key);
            partitions.put(key, partition);
        }
        return changed;
    }

    private static void remember(SessionPartition partition, PartitionData result) {
        // After an error the next successful result always counts as a change.
        boolean known = result.errorCode() == Errors.NONE.code();
        partition.sentHighWatermark = known ? result.highWatermark() : -1;
        partition.sentLogStart = known ? result.logStartOffset() : -1;
    }
}
