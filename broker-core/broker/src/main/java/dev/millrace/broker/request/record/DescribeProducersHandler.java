package dev.millrace.broker.request.record;

import dev.millrace.broker.log.producer.ProducerStatus;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeProducersRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles DescribeProducers (key 61, KIP-664): lists the active producers of partitions, and where their open
 * transactions start.
 */
record DescribeProducersHandler(BrokerContext context)
        implements CheckingHandler<DescribeProducersRequest, DescribeProducersResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_PRODUCERS;
    }

    @Override
    public void handle(
            ApiRequest<DescribeProducersRequest> request,
            Rights rights,
            ResponseCallback<DescribeProducersResponseData> callback) {
        Repeats.requireFew(
                request.body().data().topics().stream()
                        .flatMap(topic -> topic.partitionIndexes().stream().map(index -> index + " " + topic.name())),
                "partitions");
        DescribeProducersResponseData response = new DescribeProducersResponseData();
        List<Runnable> work = new ArrayList<>();
        AtomicInteger outstanding = new AtomicInteger(1);
        Runnable oneDone = () -> {
            if (outstanding.decrementAndGet() == 0) {
                callback.answer(response);
            }
        };
        for (TopicRequest topic : request.body().data().topics()) {
            boolean allowed = rights.allows(AclOperation.READ, ResourceType.TOPIC, topic.name());
            TopicResponse answer = new TopicResponse().setName(topic.name());
            response.topics().add(answer);
            for (int index : topic.partitionIndexes()) {
                PartitionResponse result = new PartitionResponse().setPartitionIndex(index);
                answer.partitions().add(result);
                try {
                    Topic.validate(topic.name());
                    if (!allowed) {
                        throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
                    }
                    Partition partition = context.partition(context.topic(topic.name()), index);
                    outstanding.incrementAndGet();
                    work.add(() -> partition.loop().execute(() -> {
                        describe(partition, result);
                        oneDone.run();
                    }));
                } catch (ApiException e) {
                    refuse(result, e);
                }
            }
        }
        work.forEach(Runnable::run);
        oneDone.run();
    }

    private static void describe(Partition partition, PartitionResponse result) {
        try {
            for (ProducerStatus producer : partition.writes().activeProducers()) {
                result.activeProducers()
                        .add(new ProducerState()
                                .setProducerId(producer.producerId())
                                .setProducerEpoch(producer.producerEpoch())
                                .setLastSequence(producer.lastSequence())
                                .setLastTimestamp(producer.lastTimestampMs())
                                .setCoordinatorEpoch(producer.coordinatorEpoch())
                                .setCurrentTxnStartOffset(producer.currentTransactionStartOffset()));
            }
        } catch (ApiException e) {
            refuse(result, e);
        }
    }

    private static void refuse(PartitionResponse result, ApiException error) {
        result.setErrorCode(Errors.forException(error).code()).setErrorMessage(error.getMessage());
    }
}
