package dev.millrace.broker.request.rule;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Requires DELETE on the cluster or on each topic. Without DESCRIBE on a topic, the response tells neither whether a
 * name exists nor which name belongs to an id.
 */
record DeleteTopicsRule(Supplier<ClusterImage> image)
        implements AccessRule<DeleteTopicsRequest, DeleteTopicsResponseData> {

    @Override
    public void enforce(
            ApiRequest<DeleteTopicsRequest> request,
            Rights rights,
            ResponseCallback<DeleteTopicsResponseData> callback,
            Next<DeleteTopicsRequest, DeleteTopicsResponseData> next) {
        if (rights.allowsOnClusterQuietly(AclOperation.DELETE)) {
            next.handle(request, callback);
            return;
        }
        Map<DeleteTopicState, DeletableTopicResult> refused = new LinkedHashMap<>();
        for (DeleteTopicState topic : request.body().topics()) {
            DeletableTopicResult refusal =
                    refused.containsKey(topic) ? result(topic, Errors.INVALID_REQUEST) : refusal(topic, rights);
            if (refusal != null) {
                refused.put(topic, refusal);
            }
        }
        DeleteTopicsRequestData allowed = request.body().data().duplicate();
        allowed.topics().removeIf(refused::containsKey);
        allowed.topicNames().removeIf(name -> refused.containsKey(new DeleteTopicState().setName(name)));
        next.handle(
                request.with(new DeleteTopicsRequest.Builder(allowed).build(request.version())),
                new MappedCallback<>(callback, response -> {
                    refused.values().forEach(response.responses()::mustAdd);
                    return response;
                }));
    }

    /** Returns null if the sender may delete the topic. */
    private @Nullable DeletableTopicResult refusal(DeleteTopicState topic, Rights rights) {
        boolean hasId = !topic.topicId().equals(Uuid.ZERO_UUID);
        if (hasId == (topic.name() != null)) {
            return result(topic, Errors.INVALID_REQUEST);
        }
        return hasId ? refusalById(topic, rights) : refusalByName(topic, rights);
    }

    private @Nullable DeletableTopicResult refusalById(DeleteTopicState topic, Rights rights) {
        TopicImage known = image.get().topic(topic.topicId());
        if (known == null) {
            return result(topic, Errors.UNKNOWN_TOPIC_ID);
        }
        if (rights.allows(AclOperation.DELETE, ResourceType.TOPIC, known.name())) {
            return null;
        }
        boolean visible = rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.TOPIC, known.name());
        return result(topic, Errors.TOPIC_AUTHORIZATION_FAILED).setName(visible ? known.name() : null);
    }

    private @Nullable DeletableTopicResult refusalByName(DeleteTopicState topic, Rights rights) {
        boolean deletable = rights.allows(AclOperation.DELETE, ResourceType.TOPIC, topic.name());
        if (!rights.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name())) {
            return result(topic, Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        if (deletable) {
            return null;
        }
        boolean exists = image.get().topic(topic.name()) != null;
        return result(topic, exists ? Errors.TOPIC_AUTHORIZATION_FAILED : Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private static DeletableTopicResult result(DeleteTopicState topic, Errors error) {
        return new DeletableTopicResult()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setErrorCode(error.code())
                .setErrorMessage(error.message());
    }
}
