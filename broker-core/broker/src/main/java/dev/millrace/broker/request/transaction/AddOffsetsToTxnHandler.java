package dev.millrace.broker.request.transaction;

import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.transaction.AddPartitions;
import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.coordinator.transaction.TransactionVersions;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles AddOffsetsToTxn (key 25): adds the partition with a group's offsets to the transaction. */
record AddOffsetsToTxnHandler(TransactionContext transactions)
        implements ApiHandler<AddOffsetsToTxnRequest, AddOffsetsToTxnResponseData> {

    private static final int KNOWS_FENCED = 2;
    private static final String OFFSETS_TOPIC = Topic.GROUP_METADATA_TOPIC_NAME;

    @Override
    public ApiKeys key() {
        return ApiKeys.ADD_OFFSETS_TO_TXN;
    }

    @Override
    public AccessRule<AddOffsetsToTxnRequest, AddOffsetsToTxnResponseData> rule() {
        return (request, rights, callback, next) -> {
            AddOffsetsToTxnRequestData data = request.body().data();
            rights.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, data.transactionalId());
            rights.require(AclOperation.READ, ResourceType.GROUP, data.groupId());
            next.handle(request, callback);
        };
    }

    @Override
    public void handle(
            ApiRequest<AddOffsetsToTxnRequest> request, ResponseCallback<AddOffsetsToTxnResponseData> callback) {
        OptionalInt partitions = transactions.topics().partitionCount(OFFSETS_TOPIC);
        if (partitions.isPresent()) {
            add(request, partitions.getAsInt(), callback);
            return;
        }
        // Before the first group exists, the offsets topic does not, and its partition count is unknown.
        ResponseCallback<Boolean> creation = ResponseCallback.of(
                created -> transactions
                        .topics()
                        .partitionCount(OFFSETS_TOPIC)
                        .ifPresentOrElse(
                                count -> add(request, count, callback),
                                () -> callback.fail(Errors.COORDINATOR_NOT_AVAILABLE.exception())),
                error -> callback.fail(Errors.COORDINATOR_NOT_AVAILABLE.exception(error.getMessage())));
        transactions.topics().create(OFFSETS_TOPIC, creation);
    }

    private void add(
            ApiRequest<AddOffsetsToTxnRequest> request,
            int offsetsPartitions,
            ResponseCallback<AddOffsetsToTxnResponseData> callback) {
        AddOffsetsToTxnRequestData data = request.body().data();
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(data.producerId(), data.producerEpoch());
        TopicPartition offsets =
                new TopicPartition(OFFSETS_TOPIC, CoordinatorRuntime.partitionFor(data.groupId(), offsetsPartitions));
        ResponseCallback<Errors> answered = new MappedCallback<>(
                callback,
                error -> new AddOffsetsToTxnResponseData()
                        .setErrorCode(TransactionContext.known(error, request.version(), KNOWS_FENCED)
                                .code()));
        transactions
                .host()
                .submit(
                        data.transactionalId(),
                        answered,
                        open -> new AddPartitions(
                                open, data.transactionalId(), producer, Set.of(offsets), TransactionVersions.CLASSIC));
    }
}
