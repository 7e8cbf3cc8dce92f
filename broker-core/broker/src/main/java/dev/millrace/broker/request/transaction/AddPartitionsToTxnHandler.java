package dev.millrace.broker.request.transaction;

import dev.millrace.broker.coordinator.transaction.AddPartitions;
import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.coordinator.transaction.TransactionVersions;
import dev.millrace.broker.coordinator.transaction.VerifyPartitions;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles AddPartitionsToTxn (key 24). Up to version 3 a client sends its one transaction. From version 4 on other
 * brokers send several, some of them for verification only (KIP-890). If one partition of a transaction does not exist
 * or is refused, none is added.
 */
record AddPartitionsToTxnHandler(TransactionContext transactions)
        implements CheckingHandler<AddPartitionsToTxnRequest, AddPartitionsToTxnResponseData> {

    private static final int KNOWS_FENCED = 2;
    private static final short LAST_VERSION_OF_CLIENTS = 3;

    /** The version that brokers use for producers of transaction.version 2 (KIP-890). */
    private static final short EPOCH_BUMP = 5;

    @Override
    public ApiKeys key() {
        return ApiKeys.ADD_PARTITIONS_TO_TXN;
    }

    @Override
    public void handle(
            ApiRequest<AddPartitionsToTxnRequest> request,
            Rights rights,
            ResponseCallback<AddPartitionsToTxnResponseData> callback) {
        boolean fromClient = request.version() <= LAST_VERSION_OF_CLIENTS;
        Predicate<String> writable = writableTopics(request.body(), fromClient, rights);
        AddPartitionsToTxnRequest normalized = fromClient ? request.body().normalizeRequest() : request.body();
        List<AddPartitionsToTxnTransaction> requested =
                new ArrayList<>(normalized.data().transactions());
        ResponseCollector<AddPartitionsToTxnResult> results =
                new ResponseCollector<>(requested.size(), all -> callback.answer(answer(all, fromClient)));
        for (int i = 0; i < requested.size(); i++) {
            handle(requested.get(i), writable, request.version(), i, results);
        }
    }

    /** Checks the rights for the request as a whole, and returns the check for its topics. */
    private static Predicate<String> writableTopics(
            AddPartitionsToTxnRequest request, boolean fromClient, Rights rights) {
        if (!rights.areChecked()) {
            return topic -> true;
        }
        if (!fromClient) {
            // The sending broker has checked its client's rights.
            rights.requireOnCluster(AclOperation.CLUSTER_ACTION);
            return topic -> true;
        }
        rights.require(
                AclOperation.WRITE,
                ResourceType.TRANSACTIONAL_ID,
                request.data().v3AndBelowTransactionalId());
        Predicate<String> permitted = rights.permitted(AclOperation.WRITE, ResourceType.TOPIC);
        return topic -> !Topic.isInternal(topic) && permitted.test(topic);
    }

    private static AddPartitionsToTxnResponseData answer(List<AddPartitionsToTxnResult> results, boolean toClient) {
        AddPartitionsToTxnResponseData answer = new AddPartitionsToTxnResponseData();
        return toClient
                ? answer.setResultsByTopicV3AndBelow(results.get(0).topicResults())
                : answer.setResultsByTransaction(new AddPartitionsToTxnResultCollection(results.iterator()));
    }

    private void handle(
            AddPartitionsToTxnTransaction transaction,
            Predicate<String> writable,
            short version,
            int number,
            ResponseCollector<AddPartitionsToTxnResult> results) {
        String transactionalId = transaction.transactionalId();
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(transaction.producerId(), transaction.producerEpoch());
        Set<TopicPartition> partitions = new HashSet<>(AddPartitionsToTxnRequest.getPartitions(transaction.topics()));
        if (!partitions.stream()
                .allMatch(partition -> writable.test(partition.topic()) && transactions.exists(partition))) {
            results.complete(
                    number,
                    AddPartitionsToTxnResponse.resultForTransaction(transactionalId, refused(partitions, writable)));
            return;
        }
        ResponseCallback<Map<TopicPartition, Errors>> callback = new MappedCallback<>(
                results.part(
                        number,
                        error -> AddPartitionsToTxnResponse.resultForTransaction(
                                transactionalId, all(partitions, Errors.forException(error)))),
                errors -> AddPartitionsToTxnResponse.resultForTransaction(transactionalId, errors));
        if (transaction.verifyOnly()) {
            transactions
                    .host()
                    .submit(
                            transactionalId,
                            callback,
                            open -> new VerifyPartitions(open, transactionalId, producer, partitions));
        } else {
            transactions
                    .host()
                    .submit(
                            transactionalId,
                            new MappedCallback<Errors, Map<TopicPartition, Errors>>(
                                    callback,
                                    error -> all(partitions, TransactionContext.known(error, version, KNOWS_FENCED))),
                            open -> new AddPartitions(
                                    open, transactionalId, producer, partitions, clientVersion(version)));
        }
    }

    private static short clientVersion(short requestVersion) {
        return requestVersion >= EPOCH_BUMP ? TransactionVersions.EPOCH_BUMP : TransactionVersions.CLASSIC;
    }

    private Map<TopicPartition, Errors> refused(Set<TopicPartition> partitions, Predicate<String> writable) {
        Map<TopicPartition, Errors> errors = new HashMap<>();
        for (TopicPartition partition : partitions) {
            if (!writable.test(partition.topic())) {
                errors.put(partition, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (!transactions.exists(partition)) {
                errors.put(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            } else {
                errors.put(partition, Errors.OPERATION_NOT_ATTEMPTED);
            }
        }
        return errors;
    }

    private static Map<TopicPartition, Errors> all(Set<TopicPartition> partitions, Errors error) {
        Map<TopicPartition, Errors> errors = new HashMap<>();
        partitions.forEach(partition -> errors.put(partition, error));
        return errors;
    }
}
