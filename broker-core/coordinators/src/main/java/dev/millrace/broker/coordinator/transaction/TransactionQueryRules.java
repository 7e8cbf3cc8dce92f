package dev.millrace.broker.coordinator.transaction;

import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Answers queries about transactions. */
record TransactionQueryRules(Transactions transactions) {

    Decision<TransactionEvent> decide(DescribeTransaction query) {
        String transactionalId = query.transactionalId();
        TransactionState state = transactions.state(transactionalId);
        DescribeTransactionsResponseData.TransactionState answer =
                new DescribeTransactionsResponseData.TransactionState().setTransactionalId(transactionalId);
        if (transactionalId.isEmpty()) {
            answer.setErrorCode(Errors.INVALID_REQUEST.code());
        } else if (state == null) {
            answer.setErrorCode(Errors.TRANSACTIONAL_ID_NOT_FOUND.code());
        } else {
            describe(answer, state);
        }
        return Decision.answer(query.callback(), answer);
    }

    private void describe(DescribeTransactionsResponseData.TransactionState answer, TransactionState state) {
        answer.setProducerId(state.producer().id())
                .setProducerEpoch(state.producer().epoch())
                .setTransactionState(state.status().title())
                .setTransactionTimeoutMs(state.producer().timeoutMs())
                .setTransactionStartTimeMs(state.startedMs());
        for (TopicPartition partition : missing(answer.transactionalId(), state)) {
            DescribeTransactionsResponseData.TopicData topic = answer.topics().find(partition.topic());
            if (topic == null) {
                topic = new DescribeTransactionsResponseData.TopicData().setTopic(partition.topic());
                answer.topics().add(topic);
            }
            topic.partitions().add(partition.partition());
        }
    }

    /** Returns the partitions of the transaction; if it is ending, only those that still wait for their marker. */
    private Iterable<TopicPartition> missing(String transactionalId, TransactionState state) {
        Transactions.@Nullable MarkerDelivery delivery = transactions.delivery(transactionalId);
        return delivery == null ? state.partitions() : delivery.missing();
    }

    Decision<TransactionEvent> decide(ListTransactions query, long nowMs) {
        List<ListTransactionsResponseData.TransactionState> answer = new ArrayList<>();
        transactions.forEach((transactionalId, state) -> {
            if (query.filter().passes(state, nowMs)) {
                answer.add(new ListTransactionsResponseData.TransactionState()
                        .setTransactionalId(transactionalId)
                        .setProducerId(state.producer().id())
                        .setTransactionState(state.status().title()));
            }
        });
        return Decision.answer(query.callback(), answer);
    }
}
