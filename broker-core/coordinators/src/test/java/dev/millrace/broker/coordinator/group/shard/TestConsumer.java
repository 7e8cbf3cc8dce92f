package dev.millrace.broker.coordinator.group.shard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A consumer that behaves like Kafka's: it takes over each assignment, and reports its partitions when they change. */
public final class TestConsumer {

    public final String memberId;
    private final GroupShardHarness host;
    private final TestTopics topics;
    private String instanceId;
    private ConsumerGroupHeartbeatRequestData joining = new ConsumerGroupHeartbeatRequestData()
            .setRebalanceTimeoutMs(60_000)
            .setSubscribedTopicNames(List.of("t"))
            .setTopicPartitions(List.of());
    private int epoch;
    /** As topic and partition, sorted. */
    private TreeSet<String> owned = new TreeSet<>();

    private boolean tells;
    private boolean stubborn;
    private @Nullable Predicate<String> describable;

    public TestConsumer(GroupShardHarness host, TestTopics topics, String memberId) {
        this.host = host;
        this.topics = topics;
        this.memberId = memberId;
    }

    public TestConsumer subscribe(String... names) {
        joining.setSubscribedTopicNames(List.of(names));
        return this;
    }

    public TestConsumer subscribeTo(String regex) {
        joining.setSubscribedTopicNames(null).setSubscribedTopicRegex(regex);
        return this;
    }

    public TestConsumer mayDescribe(String... names) {
        describable = Set.of(names)::contains;
        return this;
    }

    public TestConsumer instance(String id) {
        instanceId = id;
        return this;
    }

    public TestConsumer assignor(String name) {
        joining.setServerAssignor(name);
        return this;
    }

    /** Makes the consumer keep partitions that it has to revoke. */
    public TestConsumer keepsEverything() {
        stubborn = true;
        return this;
    }

    public int epoch() {
        return epoch;
    }

    /** Returns the owned partitions, as {@code t-0 t-1}. */
    public String owned() {
        return String.join(" ", owned);
    }

    public ConsumerGroupHeartbeatResponseData join() {
        owned.clear();
        return take(send(joining.duplicate().setMemberEpoch(0)));
    }

    public ConsumerGroupHeartbeatResponseData heartbeat() {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData().setMemberEpoch(epoch);
        if (tells) {
            request.setTopicPartitions(partitions());
            tells = false;
        }
        return take(send(request));
    }

    /** Sends all fields, as after a lost connection. */
    public ConsumerGroupHeartbeatResponseData heartbeatInFull() {
        return take(send(joining.duplicate().setMemberEpoch(epoch).setTopicPartitions(partitions())));
    }

    public ConsumerGroupHeartbeatResponseData leave() {
        return send(new ConsumerGroupHeartbeatRequestData().setMemberEpoch(-1));
    }

    public ConsumerGroupHeartbeatResponseData leaveTemporarily() {
        return send(new ConsumerGroupHeartbeatRequestData().setMemberEpoch(-2));
    }

    public ConsumerGroupHeartbeatResponseData send(ConsumerGroupHeartbeatRequestData request) {
        return host.heartbeat(
                request.setGroupId(GroupShardHarness.GROUP)
                        .setMemberId(memberId)
                        .setInstanceId(instanceId),
                describable);
    }

    private ConsumerGroupHeartbeatResponseData take(ConsumerGroupHeartbeatResponseData answer) {
        if (answer.errorCode() != Errors.NONE.code()) {
            return answer;
        }
        epoch = answer.memberEpoch();
        if (answer.assignment() != null) {
            TreeSet<String> assigned = new TreeSet<>();
            answer.assignment()
                    .topicPartitions()
                    .forEach(topic -> topic.partitions()
                            .forEach(partition -> assigned.add(name(topic.topicId()) + "-" + partition)));
            if (stubborn) {
                assigned.addAll(owned);
            }
            tells = true;
            owned = assigned;
        }
        return answer;
    }

    private String name(Uuid topicId) {
        return topics.withId(topicId).name();
    }

    private List<TopicPartitions> partitions() {
        Map<String, TopicPartitions> byTopic = new java.util.TreeMap<>();
        for (String partition : owned) {
            String name = partition.substring(0, partition.lastIndexOf('-'));
            byTopic.computeIfAbsent(name, known -> new TopicPartitions().setTopicId(topics.id(known)))
                    .partitions()
                    .add(Integer.parseInt(partition.substring(name.length() + 1)));
        }
        return new ArrayList<>(byTopic.values());
    }
}
