package dev.millrace.broker.request.rule;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Requires CREATE on the cluster or on each topic. The response shows a new topic's partitions and configs only with
 * DESCRIBE_CONFIGS on it.
 */
final class CreateTopicsRule implements AccessRule<CreateTopicsRequest, CreateTopicsResponseData> {

    @Override
    public void enforce(
            ApiRequest<CreateTopicsRequest> request,
            Rights rights,
            ResponseCallback<CreateTopicsResponseData> callback,
            Next<CreateTopicsRequest, CreateTopicsResponseData> next) {
        CreateTopicsRequestData allowed = request.body().data().duplicate();
        Map<String, Errors> refused = new LinkedHashMap<>();
        if (!rights.allowsOnClusterQuietly(AclOperation.CREATE)) {
            for (CreatableTopic topic : allowed.topics()) {
                String name = topic.name();
                if (refused.containsKey(name) || name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
                    refused.put(name, Errors.INVALID_REQUEST);
                } else if (!rights.allows(AclOperation.CREATE, ResourceType.TOPIC, name)) {
                    refused.put(name, Errors.TOPIC_AUTHORIZATION_FAILED);
                }
            }
            allowed.topics().removeIf(topic -> refused.containsKey(topic.name()));
        }
        next.handle(
                request.with(new CreateTopicsRequest(allowed, request.version())),
                new MappedCallback<>(callback, response -> {
                    response.topics().forEach(result -> hideConfigs(result, rights));
                    refused.forEach((name, error) -> response.topics()
                            .add(new CreatableTopicResult()
                                    .setName(name)
                                    .setErrorCode(error.code())
                                    .setErrorMessage(error.message())));
                    return response;
                }));
    }

    private static void hideConfigs(CreatableTopicResult result, Rights rights) {
        if (result.errorCode() == Errors.NONE.code()
                && !rights.allowsQuietly(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, result.name())) {
            result.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                    .setConfigs(List.of())
                    .setNumPartitions(-1)
                    .setReplicationFactor((short) -1);
        }
    }
}
