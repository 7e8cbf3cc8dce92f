package dev.millrace.broker.request.record;

import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles DeleteRecords (key 21): moves the log start offset of partitions forward. */
record DeleteRecordsHandler(BrokerContext context)
        implements CheckingHandler<DeleteRecordsRequest, DeleteRecordsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_RECORDS;
    }

    @Override
    public void handle(
            ApiRequest<DeleteRecordsRequest> request,
            Rights rights,
            ResponseCallback<DeleteRecordsResponseData> callback) {
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        Map<Loop, List<Runnable>> work = new HashMap<>(2);
        AtomicInteger outstanding = new AtomicInteger(1);
        Runnable oneDone = () -> {
            if (outstanding.decrementAndGet() == 0) {
                callback.answer(response);
            }
        };
        for (Map.Entry<String, Map<Integer, Long>> topic : offsets(request).entrySet()) {
            String name = topic.getKey();
            boolean allowed = rights.allows(AclOperation.DELETE, ResourceType.TOPIC, name);
            DeleteRecordsTopicResult answer = new DeleteRecordsTopicResult().setName(name);
            response.topics().add(answer);
            topic.getValue().forEach((index, offset) -> {
                DeleteRecordsPartitionResult result = new DeleteRecordsPartitionResult()
                        .setPartitionIndex(index)
                        .setLowWatermark(-1);
                answer.partitions().add(result);
                try {
                    if (!allowed) {
                        throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
                    }
                    Partition partition = context.partition(context.topic(name), index);
                    if (Topic.isInternal(name)) {
                        throw new InvalidTopicException("Cannot delete records of internal topic " + name + ".");
                    }
                    outstanding.incrementAndGet();
                    work.computeIfAbsent(partition.loop(), loop -> new ArrayList<>())
                            .add(() -> partition
                                    .retention()
                                    .deleteRecords(
                                            offset, request.body().data().timeoutMs(), filling(result, oneDone)));
                } catch (ApiException e) {
                    result.setErrorCode(Errors.forException(e).code());
                }
            });
        }
        work.forEach((loop, ofLoop) -> loop.execute(() -> ofLoop.forEach(Runnable::run)));
        oneDone.run();
    }

    /** Returns the offsets by topic and partition. The last one counts if a partition appears twice. */
    private static Map<String, Map<Integer, Long>> offsets(ApiRequest<DeleteRecordsRequest> request) {
        Map<String, Map<Integer, Long>> offsets = new LinkedHashMap<>();
        for (DeleteRecordsTopic topic : request.body().data().topics()) {
            for (DeleteRecordsPartition wanted : topic.partitions()) {
                offsets.computeIfAbsent(topic.name(), name -> new LinkedHashMap<>())
                        .put(wanted.partitionIndex(), wanted.offset());
            }
        }
        return offsets;
    }

    private static ResponseCallback<Long> filling(DeleteRecordsPartitionResult result, Runnable done) {
        return ResponseCallback.of(
                lowWatermark -> {
                    result.setLowWatermark(lowWatermark);
                    done.run();
                },
                error -> {
                    result.setErrorCode(Errors.forException(error).code());
                    done.run();
                });
    }
}
