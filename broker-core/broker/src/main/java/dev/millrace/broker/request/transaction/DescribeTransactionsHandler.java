package dev.millrace.broker.request.transaction;

import dev.millrace.broker.coordinator.transaction.DescribeTransaction;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles DescribeTransactions (key 65). */
record DescribeTransactionsHandler(TransactionContext transactions)
        implements CheckingHandler<DescribeTransactionsRequest, DescribeTransactionsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_TRANSACTIONS;
    }

    @Override
    public void handle(
            ApiRequest<DescribeTransactionsRequest> request,
            Rights rights,
            ResponseCallback<DescribeTransactionsResponseData> callback) {
        List<String> ids = request.body().data().transactionalIds();
        Repeats.requireFew(ids.stream(), "transactional ids");
        ResponseCollector<TransactionState> states = new ResponseCollector<>(
                ids.size(), all -> callback.answer(new DescribeTransactionsResponseData().setTransactionStates(all)));
        for (int i = 0; i < ids.size(); i++) {
            String id = ids.get(i);
            ResponseCallback<TransactionState> part = states.part(
                    i,
                    error -> new TransactionState()
                            .setTransactionalId(id)
                            .setErrorCode(Errors.forException(error).code()));
            if (rights.allows(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id)) {
                ResponseCallback<TransactionState> filtered =
                        new MappedCallback<>(part, state -> withVisibleTopics(state, rights));
                transactions.host().submit(id, filtered, open -> new DescribeTransaction(open, id));
            } else {
                part.fail(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.exception());
            }
        }
    }

    private static TransactionState withVisibleTopics(TransactionState state, Rights rights) {
        state.topics()
                .removeIf(topic -> !rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.topic()));
        return state;
    }
}
