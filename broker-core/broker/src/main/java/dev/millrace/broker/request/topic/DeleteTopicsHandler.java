package dev.millrace.broker.request.topic;

import dev.millrace.broker.metadata.command.DeleteTopics;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;

/**
 * Handles DeleteTopics (key 20). The response is sent when the partitions are closed and their directories renamed; the
 * files are deleted later.
 */
record DeleteTopicsHandler(BrokerContext context)
        implements AdminHandler<DeleteTopicsRequest, DeleteTopicsResponseData> {

    /** The first version whose clients understand THROTTLING_QUOTA_EXCEEDED (KIP-599). */
    private static final short STRICT_QUOTA_VERSION_MIN = 5;

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_TOPICS;
    }

    @Override
    public void handle(ApiRequest<DeleteTopicsRequest> request, ResponseCallback<DeleteTopicsResponseData> callback) {
        List<DeleteTopics.Reference> topics = new ArrayList<>();
        request.body()
                .data()
                .topicNames()
                .forEach(name -> topics.add(new DeleteTopics.Reference(name, Uuid.ZERO_UUID)));
        request.body()
                .data()
                .topics()
                .forEach(topic -> topics.add(new DeleteTopics.Reference(topic.name(), topic.topicId())));
        boolean strict = request.version() >= STRICT_QUOTA_VERSION_MIN;
        int throttleTimeMs = context.useMutationQuota(request, partitions(topics), strict);
        if (strict && throttleTimeMs > 0) {
            callback.answer(((DeleteTopicsResponse) request.body()
                            .getErrorResponse(throttleTimeMs, Errors.THROTTLING_QUOTA_EXCEEDED.exception()))
                    .data());
            return;
        }
        context.metadata()
                .submit(new DeleteTopics(
                        topics,
                        new MappedCallback<>(
                                callback, outcomes -> response(outcomes).setThrottleTimeMs(throttleTimeMs))));
    }

    private double partitions(List<DeleteTopics.Reference> topics) {
        double partitions = 0;
        for (DeleteTopics.Reference topic : topics) {
            TopicImage known = topic.name() == null
                    ? context.image().topic(topic.id())
                    : context.image().topic(topic.name());
            partitions += known == null ? 0 : known.partitions().size();
        }
        return partitions;
    }

    private static DeleteTopicsResponseData response(List<DeleteTopics.Outcome> outcomes) {
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        for (DeleteTopics.Outcome outcome : outcomes) {
            DeletableTopicResult result =
                    new DeletableTopicResult().setName(outcome.name()).setTopicId(outcome.id());
            if (outcome.error() != null) {
                result.setErrorCode(Errors.forException(outcome.error()).code())
                        .setErrorMessage(outcome.error().getMessage());
            }
            response.responses().add(result);
        }
        return response;
    }
}
