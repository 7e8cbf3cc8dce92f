package dev.millrace.broker.request.transaction;

import dev.millrace.broker.coordinator.transaction.EndTransaction;
import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.coordinator.transaction.TransactionVersions;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.EndTxnRequest;

/** Handles EndTxn (key 26): commits or aborts a transaction. */
record EndTxnHandler(TransactionContext transactions) implements ApiHandler<EndTxnRequest, EndTxnResponseData> {

    private static final int KNOWS_FENCED = 2;

    /** The request version of transaction.version 2, which raises the epoch with every transaction (KIP-890). */
    private static final int RAISES_EPOCH = 5;

    @Override
    public ApiKeys key() {
        return ApiKeys.END_TXN;
    }

    @Override
    public AccessRule<EndTxnRequest, EndTxnResponseData> rule() {
        return AccessRule.transactionalId(
                AclOperation.WRITE, body -> body.data().transactionalId());
    }

    @Override
    public void handle(ApiRequest<EndTxnRequest> request, ResponseCallback<EndTxnResponseData> callback) {
        EndTxnRequestData data = request.body().data();
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(data.producerId(), data.producerEpoch());
        ResponseCallback<EndTransaction.Result> answered =
                new MappedCallback<>(callback, result -> answer(result, request.version()));
        transactions
                .host()
                .submit(
                        data.transactionalId(),
                        answered,
                        open -> EndTransaction.of(
                                open, data.transactionalId(), producer, data.committed(), version(request.version())));
    }

    private static short version(short requestVersion) {
        return requestVersion >= RAISES_EPOCH ? TransactionVersions.EPOCH_BUMP : TransactionVersions.CLASSIC;
    }

    private static EndTxnResponseData answer(EndTransaction.Result result, short version) {
        return new EndTxnResponseData()
                .setErrorCode(TransactionContext.known(result.error(), version, KNOWS_FENCED)
                        .code())
                .setProducerId(result.producer().id())
                .setProducerEpoch(result.producer().epoch());
    }
}
