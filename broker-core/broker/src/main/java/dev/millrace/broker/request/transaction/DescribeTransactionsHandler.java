package dev.millrace.broker.request.transaction;

import dev.millrace.broker.coordinator.transaction.DescribeTransaction;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;

/** Handles DescribeTransactions (key 65). */
final class DescribeTransactionsHandler
        implements ApiHandler<DescribeTransactionsRequest, DescribeTransactionsResponseData> {

    private final TransactionContext transactions;

    DescribeTransactionsHandler(TransactionContext transactions) {
        this.transactions = transactions;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_TRANSACTIONS;
    }

    @Override
    public AccessRule<DescribeTransactionsRequest, DescribeTransactionsResponseData> rule() {
        return AccessRule.cluster(AclOperation.CLUSTER_ACTION);
    }

    @Override
    public void handle(
            ApiRequest<DescribeTransactionsRequest> request,
            ResponseCallback<DescribeTransactionsResponseData> callback) {
        List<String> ids = request.body().data().transactionalIds();
        ResponseCollector<TransactionState> states = new ResponseCollector<>(
                ids.size(), all -> callback.answer(new DescribeTransactionsResponseData().setTransactionStates(all)));
        for (int i = 0; i < ids.size(); i++) {
            String id = ids.get(i);
            transactions
                    .host()
                    .submit(
                            id,
                            states.part(i, error -> new TransactionState()
                                    .setTransactionalId(id)
                                    .setErrorCode(Errors.forException(error).code())),
                            open -> new DescribeTransaction(open, id));
        }
    }
}
