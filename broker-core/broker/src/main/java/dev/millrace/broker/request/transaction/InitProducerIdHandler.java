package dev.millrace.broker.request.transaction;

import static dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch.NO_EPOCH;
import static dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch.NO_ID;

import dev.millrace.broker.coordinator.transaction.InitProducerId;
import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Handles InitProducerId (key 22). Any broker can answer an idempotent producer, which has no transactional id. */
record InitProducerIdHandler(TransactionContext transactions)
        implements ApiHandler<InitProducerIdRequest, InitProducerIdResponseData> {

    private static final int KNOWS_FENCED = 4;

    @Override
    public ApiKeys key() {
        return ApiKeys.INIT_PRODUCER_ID;
    }

    @Override
    public AccessRule<InitProducerIdRequest, InitProducerIdResponseData> rule() {
        return (request, rights, callback, next) -> {
            String transactionalId = request.body().data().transactionalId();
            if (transactionalId != null) {
                rights.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId);
            } else if (!rights.allowsOnClusterQuietly(AclOperation.IDEMPOTENT_WRITE)
                    && !rights.allowsAny(AclOperation.WRITE, ResourceType.TOPIC)) {
                // Asks again, so that the audit log has the refusal.
                rights.requireOnCluster(AclOperation.IDEMPOTENT_WRITE);
            }
            next.handle(request, callback);
        };
    }

    @Override
    public void handle(
            ApiRequest<InitProducerIdRequest> request, ResponseCallback<InitProducerIdResponseData> callback) {
        InitProducerIdRequestData data = request.body().data();
        ProducerIdAndEpoch expected = expected(data);
        String transactionalId = data.transactionalId();
        if (transactionalId == null) {
            transactions
                    .producerIds()
                    .next(new MappedCallback<>(
                            callback,
                            id -> new InitProducerIdResponseData()
                                    .setProducerId(id)
                                    .setProducerEpoch((short) 0)));
            return;
        }
        ResponseCallback<InitProducerId.Result> answered =
                new MappedCallback<>(callback, result -> answer(result, request.version()));
        transactions
                .host()
                .submit(
                        transactionalId,
                        answered,
                        open -> InitProducerId.of(open, transactionalId, data.transactionTimeoutMs(), expected));
    }

    private static @Nullable ProducerIdAndEpoch expected(InitProducerIdRequestData data) {
        boolean hasId = data.producerId() != NO_ID;
        boolean hasEpoch = data.producerEpoch() != NO_EPOCH;
        if (hasId != hasEpoch) {
            throw new InvalidRequestException(
                    "The request has only one of producer id and producer epoch: set both or none.");
        }
        return hasId ? new ProducerIdAndEpoch(data.producerId(), data.producerEpoch()) : null;
    }

    private static InitProducerIdResponseData answer(InitProducerId.Result result, short version) {
        return new InitProducerIdResponseData()
                .setErrorCode(TransactionContext.known(result.error(), version, KNOWS_FENCED)
                        .code())
                .setProducerId(result.producer().id())
                .setProducerEpoch(result.producer().epoch());
    }
}
