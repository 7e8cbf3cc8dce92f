package dev.millrace.broker.request.share;

import dev.millrace.broker.coordinator.share.ShareKey;
import dev.millrace.broker.coordinator.share.ShareState;
import dev.millrace.broker.coordinator.share.ShareStateStore;
import dev.millrace.broker.coordinator.share.StateBatch;
import dev.millrace.broker.coordinator.share.StateOperation;
import dev.millrace.broker.coordinator.share.StateOperation.Result;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * Handles the requests of other brokers to the share coordinator (keys 83 to 87). All five list topics and partitions in the
 * same way, but Kafka's classes for them have no common type.
 */
record ShareStateHandler(ShareStateStore local) implements AccessRule.Checking<AbstractRequest, ApiMessage> {

    /** The operation for one partition, and the code that adds its result to the response. */
    private record Step(StateOperation operation, Consumer<Result> answer) {}

    @Override
    public void handle(ApiRequest<AbstractRequest> request, Rights rights, ResponseCallback<ApiMessage> callback) {
        ApiMessage body = request.body().data();
        List<Step> steps = new ArrayList<>();
        ApiMessage response = switch (request.header().apiKey()) {
            case INITIALIZE_SHARE_GROUP_STATE -> initialize((InitializeShareGroupStateRequestData) body, steps);
            case READ_SHARE_GROUP_STATE -> read((ReadShareGroupStateRequestData) body, steps);
            case WRITE_SHARE_GROUP_STATE -> write((WriteShareGroupStateRequestData) body, steps);
            case DELETE_SHARE_GROUP_STATE -> delete((DeleteShareGroupStateRequestData) body, steps);
            default -> summarize((ReadShareGroupStateSummaryRequestData) body, steps);
        };
        List<StateOperation> operations = steps.stream().map(Step::operation).toList();
        Repeats.requireFew(
                operations.stream()
                        .map(operation -> operation.key().partition() + " "
                                + operation.key().topicId()),
                "partitions");
        ShareStateStore store = rights.allowsOnCluster(AclOperation.CLUSTER_ACTION)
                ? local
                : ShareStateStore.refusing(Errors.CLUSTER_AUTHORIZATION_FAILED);
        store.executeAll(operations, results -> {
            for (int i = 0; i < steps.size(); i++) {
                steps.get(i).answer().accept(results.get(i));
            }
            callback.answer(response);
        });
    }

    private static ApiMessage initialize(InitializeShareGroupStateRequestData request, List<Step> steps) {
        var response = new InitializeShareGroupStateResponseData();
        for (var topic : request.topics()) {
            var answer = new InitializeShareGroupStateResponseData.InitializeStateResult().setTopicId(topic.topicId());
            response.results().add(answer);
            for (var partition : topic.partitions()) {
                ShareKey key = new ShareKey(request.groupId(), topic.topicId(), partition.partition());
                var entry = new InitializeShareGroupStateResponseData.PartitionResult().setPartition(key.partition());
                answer.partitions().add(entry);
                steps.add(new Step(
                        new StateOperation.Initialize(key, partition.stateEpoch(), partition.startOffset()),
                        result -> entry.setErrorCode(result.error().code()).setErrorMessage(result.message())));
            }
        }
        return response;
    }

    private static ApiMessage read(ReadShareGroupStateRequestData request, List<Step> steps) {
        var response = new ReadShareGroupStateResponseData();
        for (var topic : request.topics()) {
            var answer = new ReadShareGroupStateResponseData.ReadStateResult().setTopicId(topic.topicId());
            response.results().add(answer);
            for (var partition : topic.partitions()) {
                ShareKey key = new ShareKey(request.groupId(), topic.topicId(), partition.partition());
                var entry = new ReadShareGroupStateResponseData.PartitionResult().setPartition(key.partition());
                answer.partitions().add(entry);
                steps.add(
                        new Step(new StateOperation.Read(key, partition.leaderEpoch()), result -> fill(entry, result)));
            }
        }
        return response;
    }

    private static void fill(ReadShareGroupStateResponseData.PartitionResult entry, Result result) {
        entry.setErrorCode(result.error().code())
                .setErrorMessage(result.message())
                .setStateEpoch(result.state().stateEpoch())
                .setStartOffset(result.state().startOffset());
        for (StateBatch batch : result.state().batches()) {
            entry.stateBatches()
                    .add(new ReadShareGroupStateResponseData.StateBatch()
                            .setFirstOffset(batch.firstOffset())
                            .setLastOffset(batch.lastOffset())
                            .setDeliveryState(batch.state())
                            .setDeliveryCount(batch.deliveryCount()));
        }
    }

    private static ApiMessage write(WriteShareGroupStateRequestData request, List<Step> steps) {
        var response = new WriteShareGroupStateResponseData();
        for (var topic : request.topics()) {
            var answer = new WriteShareGroupStateResponseData.WriteStateResult().setTopicId(topic.topicId());
            response.results().add(answer);
            for (var partition : topic.partitions()) {
                ShareKey key = new ShareKey(request.groupId(), topic.topicId(), partition.partition());
                var entry = new WriteShareGroupStateResponseData.PartitionResult().setPartition(key.partition());
                answer.partitions().add(entry);
                steps.add(new Step(
                        new StateOperation.Write(key, changeOf(partition)),
                        result -> entry.setErrorCode(result.error().code()).setErrorMessage(result.message())));
            }
        }
        return response;
    }

    private static ShareState changeOf(WriteShareGroupStateRequestData.PartitionData partition) {
        List<StateBatch> batches = partition.stateBatches().stream()
                .map(batch -> new StateBatch(
                        batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                .toList();
        return new ShareState(
                partition.stateEpoch(),
                partition.leaderEpoch(),
                partition.startOffset(),
                partition.deliveryCompleteCount(),
                batches);
    }

    private static ApiMessage delete(DeleteShareGroupStateRequestData request, List<Step> steps) {
        var response = new DeleteShareGroupStateResponseData();
        for (var topic : request.topics()) {
            var answer = new DeleteShareGroupStateResponseData.DeleteStateResult().setTopicId(topic.topicId());
            response.results().add(answer);
            for (var partition : topic.partitions()) {
                ShareKey key = new ShareKey(request.groupId(), topic.topicId(), partition.partition());
                var entry = new DeleteShareGroupStateResponseData.PartitionResult().setPartition(key.partition());
                answer.partitions().add(entry);
                steps.add(new Step(
                        new StateOperation.Delete(key),
                        result -> entry.setErrorCode(result.error().code()).setErrorMessage(result.message())));
            }
        }
        return response;
    }

    private static ApiMessage summarize(ReadShareGroupStateSummaryRequestData request, List<Step> steps) {
        var response = new ReadShareGroupStateSummaryResponseData();
        for (var topic : request.topics()) {
            var answer =
                    new ReadShareGroupStateSummaryResponseData.ReadStateSummaryResult().setTopicId(topic.topicId());
            response.results().add(answer);
            for (var partition : topic.partitions()) {
                ShareKey key = new ShareKey(request.groupId(), topic.topicId(), partition.partition());
                var entry = new ReadShareGroupStateSummaryResponseData.PartitionResult().setPartition(key.partition());
                answer.partitions().add(entry);
                steps.add(new Step(new StateOperation.Summarize(key), result -> fill(entry, result)));
            }
        }
        return response;
    }

    private static void fill(ReadShareGroupStateSummaryResponseData.PartitionResult entry, Result result) {
        ShareState state = result.state();
        entry.setErrorCode(result.error().code())
                .setErrorMessage(result.message())
                .setStateEpoch(state.stateEpoch())
                .setLeaderEpoch(state.leaderEpoch())
                .setStartOffset(state.startOffset())
                .setDeliveryCompleteCount(state.finishedCount());
    }
}
