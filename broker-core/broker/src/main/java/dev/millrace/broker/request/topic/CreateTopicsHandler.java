package dev.millrace.broker.request.topic;

import dev.millrace.broker.config.ConfigKey;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.config.ConfigValue;
import dev.millrace.broker.metadata.config.TopicConfigs;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.ConfigSources;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.jspecify.annotations.Nullable;

/** Handles CreateTopics (key 19). The response is sent when the new partitions accept records. */
record CreateTopicsHandler(BrokerContext context)
        implements AdminHandler<CreateTopicsRequest, CreateTopicsResponseData> {

    /** The first version whose clients understand THROTTLING_QUOTA_EXCEEDED (KIP-599). */
    private static final short STRICT_QUOTA_VERSION_MIN = 6;

    @Override
    public ApiKeys key() {
        return ApiKeys.CREATE_TOPICS;
    }

    @Override
    public void handle(ApiRequest<CreateTopicsRequest> request, ResponseCallback<CreateTopicsResponseData> callback) {
        boolean strict = request.version() >= STRICT_QUOTA_VERSION_MIN;
        int throttleTimeMs = context.useMutationQuota(request, partitions(request.body()), strict);
        if (strict && throttleTimeMs > 0) {
            callback.answer(refused(request.body(), throttleTimeMs));
            return;
        }
        List<CreateTopics.NewTopic> topics = new ArrayList<>();
        for (CreatableTopic topic : request.body().data().topics()) {
            topics.add(newTopic(topic));
        }
        context.metadata()
                .submit(new CreateTopics(
                        topics,
                        request.body().data().validateOnly(),
                        new MappedCallback<>(
                                callback, outcomes -> response(outcomes).setThrottleTimeMs(throttleTimeMs))));
    }

    private static double partitions(CreateTopicsRequest request) {
        double partitions = 0;
        for (CreatableTopic topic : request.data().topics()) {
            partitions += Math.max(
                    1, Math.max(topic.numPartitions(), topic.assignments().size()));
        }
        return partitions;
    }

    private static CreateTopicsResponseData refused(CreateTopicsRequest request, int throttleTimeMs) {
        return ((CreateTopicsResponse)
                        request.getErrorResponse(throttleTimeMs, Errors.THROTTLING_QUOTA_EXCEEDED.exception()))
                .data();
    }

    private static CreateTopics.NewTopic newTopic(CreatableTopic topic) {
        List<CreateTopics.Assignment> assignments = new ArrayList<>();
        topic.assignments()
                .forEach(assignment -> assignments.add(
                        new CreateTopics.Assignment(assignment.partitionIndex(), assignment.brokerIds())));
        Map<String, @Nullable String> configs = new LinkedHashMap<>();
        topic.configs().forEach(config -> configs.put(config.name(), config.value()));
        return new CreateTopics.NewTopic(
                topic.name(), topic.numPartitions(), topic.replicationFactor(), assignments, configs);
    }

    private CreateTopicsResponseData response(List<CreateTopics.Outcome> outcomes) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        BrokerConfigLayers brokers = BrokerConfigLayers.of(context.image(), context.nodeId(), context.brokerConfigs());
        for (CreateTopics.Outcome outcome : outcomes) {
            CreatableTopicResult result =
                    new CreatableTopicResult().setName(outcome.name()).setTopicId(outcome.id());
            if (outcome.error() == null) {
                result.setErrorMessage(null)
                        .setNumPartitions(outcome.partitions())
                        .setReplicationFactor(outcome.replicationFactor())
                        .setConfigs(configs(outcome.configs(), brokers));
            } else {
                result.setErrorCode(Errors.forException(outcome.error()).code())
                        .setErrorMessage(outcome.error().getMessage());
            }
            response.topics().add(result);
        }
        return response;
    }

    private static List<CreatableTopicConfigs> configs(Map<String, String> overrides, BrokerConfigLayers brokers) {
        List<CreatableTopicConfigs> configs = new ArrayList<>();
        for (ConfigKey key : KnownConfigs.topic().values()) {
            if (key.internal() && !overrides.containsKey(key.name())) {
                continue;
            }
            ConfigValue value = TopicConfigs.value(key.name(), overrides, brokers);
            // As in Kafka, the response has the value as the client wrote it; DescribeConfigs returns the parsed value.
            configs.add(new CreatableTopicConfigs()
                    .setName(value.name())
                    .setValue(overrides.getOrDefault(key.name(), value.value()))
                    .setConfigSource(ConfigSources.id(value.source())));
        }
        return configs;
    }
}
