package dev.millrace.broker.request.share;

import dev.millrace.broker.coordination.EndOffsets;
import dev.millrace.broker.coordinator.group.assignor.PartitionId;
import dev.millrace.broker.coordinator.group.share.ShareGroupCommand;
import dev.millrace.broker.coordinator.share.ShareKey;
import dev.millrace.broker.coordinator.share.ShareState;
import dev.millrace.broker.coordinator.share.StateOperation;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Handles DescribeShareGroupOffsets (key 90): asks the share coordinators for the states, and then the leaders for the ends. */
record DescribeShareGroupOffsetsHandler(ShareContext context)
        implements AccessRule.Checking<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponseData> {

    /** An existing partition, whose entry in the response is still to be filled. */
    private record Lookup(
            TopicPartition partition, StateOperation operation, DescribeShareGroupOffsetsResponsePartition entry) {}

    @Override
    public void handle(
            ApiRequest<DescribeShareGroupOffsetsRequest> request,
            Rights rights,
            ResponseCallback<DescribeShareGroupOffsetsResponseData> callback) {
        context.requireEnabled();
        var groups = request.body().data().groups();
        Repeats.requireFew(groups.stream().map(DescribeShareGroupOffsetsRequestGroup::groupId), "groups");
        groups.forEach(group -> Repeats.requireFew(partitionsOf(group), "partitions"));
        ResponseCollector<DescribeShareGroupOffsetsResponseGroup> described = new ResponseCollector<>(
                groups.size(), all -> callback.answer(new DescribeShareGroupOffsetsResponseData().setGroups(all)));
        for (int i = 0; i < groups.size(); i++) {
            String groupId = groups.get(i).groupId();
            var part = described.part(
                    i,
                    error -> DescribeShareGroupOffsetsRequest.getErrorDescribedGroup(
                            groupId, Errors.forException(error)));
            if (!rights.allows(AclOperation.DESCRIBE, ResourceType.GROUP, groupId)) {
                part.fail(Errors.GROUP_AUTHORIZATION_FAILED.exception());
            } else if (groups.get(i).topics() != null) {
                describe(groupId, groups.get(i).topics(), rights, part);
            } else {
                context.groups()
                        .<Set<PartitionId>>submit(
                                groupId,
                                ResponseCallback.of(
                                        all -> describe(groupId, visible(all, rights), rights, part), part::fail),
                                open -> new ShareGroupCommand.ListPartitions(groupId, open));
            }
        }
    }

    private static Stream<String> partitionsOf(DescribeShareGroupOffsetsRequestGroup group) {
        return Stream.ofNullable(group.topics())
                .flatMap(List::stream)
                .flatMap(topic -> topic.partitions().stream().map(index -> index + " " + topic.topicName()));
    }

    private List<DescribeShareGroupOffsetsRequestTopic> visible(Set<PartitionId> all, Rights rights) {
        List<DescribeShareGroupOffsetsRequestTopic> topics = new ArrayList<>();
        PartitionId.byTopic(all).forEach((topicId, partitions) -> {
            TopicImage topic = context.broker().image().topic(topicId);
            if (topic != null && rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name())) {
                topics.add(new DescribeShareGroupOffsetsRequestTopic()
                        .setTopicName(topic.name())
                        .setPartitions(
                                partitions.stream().map(PartitionId::partition).toList()));
            }
        });
        return topics;
    }

    private void describe(
            String groupId,
            List<DescribeShareGroupOffsetsRequestTopic> topics,
            Rights rights,
            ResponseCallback<DescribeShareGroupOffsetsResponseGroup> callback) {
        var group = new DescribeShareGroupOffsetsResponseGroup().setGroupId(groupId);
        List<Lookup> lookups = new ArrayList<>();
        for (var topic : topics) {
            boolean allowed = rights.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.topicName());
            TopicImage known = allowed ? context.broker().image().topic(topic.topicName()) : null;
            var answer = new DescribeShareGroupOffsetsResponseTopic()
                    .setTopicName(topic.topicName())
                    .setTopicId(known == null ? Uuid.ZERO_UUID : known.id());
            group.topics().add(answer);
            for (int index : topic.partitions()) {
                var entry = new DescribeShareGroupOffsetsResponsePartition()
                        .setPartitionIndex(index)
                        .setStartOffset(ShareState.UNSET);
                answer.partitions().add(entry);
                if (!allowed) {
                    entry.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                            .setErrorMessage(Errors.TOPIC_AUTHORIZATION_FAILED.message());
                } else if (known != null && known.partition(index) != null) {
                    lookups.add(new Lookup(
                            new TopicPartition(known.name(), index),
                            new StateOperation.Summarize(new ShareKey(groupId, known.id(), index)),
                            entry));
                }
            }
        }
        fill(lookups, () -> callback.answer(group));
    }

    /** A partition whose leader does not answer has its start offset, and no lag. */
    private void fill(List<Lookup> lookups, Runnable then) {
        BrokerContext broker = context.broker();
        var leaders = new EndOffsets(
                broker.nodeId(), broker.partitions(), context.states().brokers());
        context.states().executeAll(lookups.stream().map(Lookup::operation).toList(), results -> {
            Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();
            leaders.find(lookups.stream().map(Lookup::partition).toList(), broker.image(), ends::put, () -> {
                for (int i = 0; i < lookups.size(); i++) {
                    fill(
                            lookups.get(i).entry(),
                            results.get(i),
                            ends.get(lookups.get(i).partition()));
                }
                then.run();
            });
        });
    }

    private static void fill(
            DescribeShareGroupOffsetsResponsePartition entry, StateOperation.Result result, @Nullable Long end) {
        ShareState state = result.state();
        if (result.failed()) {
            entry.setErrorCode(result.error().code()).setErrorMessage(result.message());
        } else {
            entry.setStartOffset(state.startOffset())
                    .setLeaderEpoch(state.leaderEpoch())
                    .setLag(end == null ? ShareState.UNSET : state.lag(end));
        }
    }
}
