package dev.millrace.broker.request.rule;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Requires ALTER on each topic. */
final class CreatePartitionsRule implements AccessRule<CreatePartitionsRequest, CreatePartitionsResponseData> {

    @Override
    public void enforce(
            ApiRequest<CreatePartitionsRequest> request,
            Rights rights,
            ResponseCallback<CreatePartitionsResponseData> callback,
            Next<CreatePartitionsRequest, CreatePartitionsResponseData> next) {
        CreatePartitionsRequestData allowed = request.body().data().duplicate();
        Map<String, Errors> refused = new LinkedHashMap<>();
        for (CreatePartitionsTopic topic : allowed.topics()) {
            if (refused.containsKey(topic.name())) {
                refused.put(topic.name(), Errors.INVALID_REQUEST);
            } else if (!rights.allows(AclOperation.ALTER, ResourceType.TOPIC, topic.name())) {
                refused.put(topic.name(), Errors.TOPIC_AUTHORIZATION_FAILED);
            }
        }
        allowed.topics().removeIf(topic -> refused.containsKey(topic.name()));
        next.handle(
                request.with(new CreatePartitionsRequest.Builder(allowed).build(request.version())),
                new MappedCallback<>(callback, response -> {
                    List<CreatePartitionsTopicResult> results = new ArrayList<>(response.results());
                    refused.forEach((name, error) -> results.add(new CreatePartitionsTopicResult()
                            .setName(name)
                            .setErrorCode(error.code())
                            .setErrorMessage(error.message())));
                    return response.setResults(results);
                }));
    }
}
