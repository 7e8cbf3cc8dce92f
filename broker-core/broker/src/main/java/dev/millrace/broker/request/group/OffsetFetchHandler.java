package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.offset.FetchOffsets;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles OffsetFetch (key 9). From version 8 on a request can name several groups (KIP-709), each with its own
 * coordinator.
 */
record OffsetFetchHandler(GroupContext groups) implements CheckingHandler<OffsetFetchRequest, OffsetFetchResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_FETCH;
    }

    @Override
    public void handle(
            ApiRequest<OffsetFetchRequest> request, Rights rights, ResponseCallback<OffsetFetchResponseData> callback) {
        short version = request.version();
        List<OffsetFetchRequestGroup> requested = request.body().groups();
        Repeats.requireFew(requested.stream().map(OffsetFetchRequestGroup::groupId), "groups");
        requested.forEach(group -> Repeats.requireFew(partitions(group), "partitions"));
        ResponseCollector<OffsetFetchResponseGroup> gathering = new ResponseCollector<>(
                requested.size(),
                answers -> callback.answer(
                        new OffsetFetchResponse.Builder(answers).build(version).data()));
        for (int i = 0; i < requested.size(); i++) {
            OffsetFetchRequestGroup group = requested.get(i);
            ResponseCallback<OffsetFetchResponseGroup> part =
                    gathering.part(i, error -> OffsetFetchResponse.groupError(group, toClient(error), version));
            if (rights.allows(AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId())) {
                fetch(
                        group,
                        rights,
                        OffsetFetchRequest.useTopicIds(version),
                        request.body().requireStable(),
                        part);
            } else {
                part.fail(Errors.GROUP_AUTHORIZATION_FAILED.exception());
            }
        }
    }

    private void fetch(
            OffsetFetchRequestGroup group,
            Rights rights,
            boolean useTopicIds,
            boolean requireStable,
            ResponseCallback<OffsetFetchResponseGroup> callback) {
        if (group.topics() == null) {
            ResponseCallback<OffsetFetchResponseGroup> identified = new MappedCallback<>(
                    callback, answer -> useTopicIds ? identified(visible(answer, rights)) : visible(answer, rights));
            submit(group, requireStable, identified);
            return;
        }
        List<OffsetFetchResponseTopics> failed = new ArrayList<>();
        OffsetFetchRequestGroup known = group.duplicate().setTopics(named(group.topics(), rights, useTopicIds, failed));
        ResponseCallback<OffsetFetchResponseGroup> whole = new MappedCallback<>(callback, answer -> {
            if (answer.errorCode() == Errors.NONE.code()) {
                answer.topics().addAll(failed);
            }
            return answer;
        });
        submit(known, requireStable, whole);
    }

    /** A deposed coordinator would answer with old offsets, and the consumer would repeat records. */
    private void submit(
            OffsetFetchRequestGroup group, boolean requireStable, ResponseCallback<OffsetFetchResponseGroup> callback) {
        groups.host().submitAsLeader(group.groupId(), callback, open -> new FetchOffsets(group, requireStable, open));
    }

    /**
     * Adds the missing name or id of each topic. Deleted topics are kept: they may still have offsets under their
     * names.
     */
    private List<OffsetFetchRequestTopics> named(
            List<OffsetFetchRequestTopics> topics,
            Rights rights,
            boolean useTopicIds,
            List<OffsetFetchResponseTopics> failed) {
        List<OffsetFetchRequestTopics> named = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : topics) {
            TopicImage image = groups.topic(topic.name(), topic.topicId());
            if (image == null && useTopicIds) {
                failed.add(failed(topic, Errors.UNKNOWN_TOPIC_ID));
            } else if (!rights.allows(
                    AclOperation.DESCRIBE, ResourceType.TOPIC, image == null ? topic.name() : image.name())) {
                failed.add(failed(topic, Errors.TOPIC_AUTHORIZATION_FAILED));
            } else if (image != null) {
                named.add(topic.duplicate().setName(image.name()).setTopicId(image.id()));
            } else {
                named.add(topic);
            }
        }
        return named;
    }

    private static Stream<String> partitions(OffsetFetchRequestGroup group) {
        return Stream.ofNullable(group.topics())
                .flatMap(List::stream)
                .flatMap(topic -> topic.partitionIndexes().stream()
                        .map(index -> index + " " + (topic.name().isEmpty() ? topic.topicId() : topic.name())));
    }

    private static OffsetFetchResponseTopics failed(OffsetFetchRequestTopics topic, Errors error) {
        OffsetFetchResponseTopics answer =
                new OffsetFetchResponseTopics().setName(topic.name()).setTopicId(topic.topicId());
        for (int index : topic.partitionIndexes()) {
            answer.partitions()
                    .add(new OffsetFetchResponsePartitions()
                            .setPartitionIndex(index)
                            .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                            .setMetadata(OffsetFetchResponse.NO_METADATA)
                            .setErrorCode(error.code()));
        }
        return answer;
    }

    private static OffsetFetchResponseGroup visible(OffsetFetchResponseGroup answer, Rights rights) {
        return answer.setTopics(answer.topics().stream()
                .filter(topic -> rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name()))
                .toList());
    }

    /** Adds topic ids to the response. Deleted topics have no id, so they are left out. */
    private OffsetFetchResponseGroup identified(OffsetFetchResponseGroup answer) {
        List<OffsetFetchResponseTopics> topics = new ArrayList<>();
        for (OffsetFetchResponseTopics topic : answer.topics()) {
            TopicImage image = groups.image().get().topic(topic.name());
            if (image != null) {
                topics.add(topic.setTopicId(image.id()));
            }
        }
        return answer.setTopics(topics);
    }

    /**
     * A failed append maps to COORDINATOR_NOT_AVAILABLE, but consumers before 3.9 only look for the new coordinator on
     * NOT_COORDINATOR.
     */
    private static Errors toClient(ApiException error) {
        Errors code = Errors.forException(error);
        return code == Errors.COORDINATOR_NOT_AVAILABLE ? Errors.NOT_COORDINATOR : code;
    }
}
