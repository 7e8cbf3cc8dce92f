package dev.millrace.broker.request.topic;

import dev.millrace.broker.metadata.command.CreatePartitions;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsResponse;

/** Handles CreatePartitions (key 37). The response is sent when the new partitions accept records. */
record CreatePartitionsHandler(BrokerContext context)
        implements AdminHandler<CreatePartitionsRequest, CreatePartitionsResponseData> {

    /** The first version whose clients understand THROTTLING_QUOTA_EXCEEDED (KIP-599). */
    private static final short STRICT_QUOTA_VERSION_MIN = 3;

    @Override
    public ApiKeys key() {
        return ApiKeys.CREATE_PARTITIONS;
    }

    @Override
    public void handle(
            ApiRequest<CreatePartitionsRequest> request, ResponseCallback<CreatePartitionsResponseData> callback) {
        List<CreatePartitions.Increase> topics = new ArrayList<>();
        for (CreatePartitionsTopic topic : request.body().data().topics()) {
            List<List<Integer>> assignments = topic.assignments() == null
                    ? null
                    : topic.assignments().stream()
                            .map(CreatePartitionsAssignment::brokerIds)
                            .toList();
            topics.add(new CreatePartitions.Increase(topic.name(), topic.count(), assignments));
        }
        boolean strict = request.version() >= STRICT_QUOTA_VERSION_MIN;
        int throttleTimeMs = context.useMutationQuota(request, partitions(topics), strict);
        if (strict && throttleTimeMs > 0) {
            callback.answer(((CreatePartitionsResponse) request.body()
                            .getErrorResponse(throttleTimeMs, Errors.THROTTLING_QUOTA_EXCEEDED.exception()))
                    .data());
            return;
        }
        context.metadata()
                .submit(new CreatePartitions(
                        topics,
                        request.body().data().validateOnly(),
                        new MappedCallback<>(
                                callback, outcomes -> response(outcomes).setThrottleTimeMs(throttleTimeMs))));
    }

    private double partitions(List<CreatePartitions.Increase> topics) {
        double partitions = 0;
        for (CreatePartitions.Increase topic : topics) {
            TopicImage known = context.image().topic(topic.name());
            partitions += known == null
                    ? 0
                    : Math.max(0, topic.count() - known.partitions().size());
        }
        return partitions;
    }

    private static CreatePartitionsResponseData response(List<CreatePartitions.Outcome> outcomes) {
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        for (CreatePartitions.Outcome outcome : outcomes) {
            CreatePartitionsTopicResult result = new CreatePartitionsTopicResult().setName(outcome.name());
            if (outcome.error() != null) {
                result.setErrorCode(Errors.forException(outcome.error()).code())
                        .setErrorMessage(outcome.error().getMessage());
            }
            response.results().add(result);
        }
        return response;
    }
}
