package dev.millrace.broker.request.transaction;

import com.google.re2j.PatternSyntaxException;
import dev.millrace.broker.coordinator.transaction.ListTransactions;
import dev.millrace.broker.coordinator.transaction.TransactionStatus;
import dev.millrace.broker.regex.ClientRegex;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ListTransactionsRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Handles ListTransactions (key 66): lists the transactions that this broker coordinates. */
record ListTransactionsHandler(TransactionContext transactions)
        implements CheckingHandler<ListTransactionsRequest, ListTransactionsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_TRANSACTIONS;
    }

    @Override
    public void handle(
            ApiRequest<ListTransactionsRequest> request,
            Rights rights,
            ResponseCallback<ListTransactionsResponseData> callback) {
        ListTransactionsRequestData data = request.body().data();
        Predicate<String> matches = matching(data.transactionalIdPattern())
                .and(id -> rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id));
        List<String> unknown = new ArrayList<>();
        Set<TransactionStatus> statuses = EnumSet.noneOf(TransactionStatus.class);
        for (String title : data.stateFilters()) {
            TransactionStatus.ofTitle(title).ifPresentOrElse(statuses::add, () -> unknown.add(title));
        }
        ListTransactions.Filter filter = new ListTransactions.Filter(
                new HashSet<>(data.producerIdFilters()),
                data.stateFilters().isEmpty() ? null : statuses,
                data.durationFilter());
        transactions
                .host()
                .<List<TransactionState>>submitToAll(
                        new MappedCallback<>(
                                callback,
                                shards -> new ListTransactionsResponseData()
                                        .setUnknownStateFilters(unknown)
                                        .setTransactionStates(shards.stream()
                                                .flatMap(List::stream)
                                                .filter(state -> matches.test(state.transactionalId()))
                                                .toList())),
                        open -> new ListTransactions(open, filter));
    }

    /** Compiles the transactional id pattern (KIP-1152). Matching takes linear time for every pattern. */
    private static Predicate<String> matching(@Nullable String pattern) {
        if (pattern == null || pattern.isEmpty()) {
            return id -> true;
        }
        try {
            return ClientRegex.compile(pattern)::matches;
        } catch (PatternSyntaxException e) {
            throw new InvalidRegularExpression(
                    "The transactional id pattern " + pattern + " is not valid: " + e.getMessage());
        }
    }
}
