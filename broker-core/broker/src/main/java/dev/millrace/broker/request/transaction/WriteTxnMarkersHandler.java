package dev.millrace.broker.request.transaction;

import dev.millrace.broker.coordinator.transaction.ProducerIdAndEpoch;
import dev.millrace.broker.coordinator.transaction.TransactionMarker;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;

/**
 * Handles WriteTxnMarkers (key 27): writes transaction markers to partitions of this broker. Requests come from
 * coordinators on other brokers, and from operators who abort a hanging transaction.
 */
record WriteTxnMarkersHandler(TransactionContext transactions)
        implements ApiHandler<WriteTxnMarkersRequest, WriteTxnMarkersResponseData> {

    /** A hash map takes quadratic time for partitions with equal hash codes, and the decoder lets those pass here. */
    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    @Override
    public ApiKeys key() {
        return ApiKeys.WRITE_TXN_MARKERS;
    }

    /** The result for one partition. */
    record Written(long producerId, TopicPartition partition, Errors outcome) {}

    @Override
    public AccessRule<WriteTxnMarkersRequest, WriteTxnMarkersResponseData> rule() {
        return (request, rights, callback, next) -> {
            if (rights.allowsOnClusterQuietly(AclOperation.ALTER)
                    || rights.allowsOnCluster(AclOperation.CLUSTER_ACTION)) {
                next.handle(request, callback);
            } else {
                callback.answer(refusal(request.body().markers()));
            }
        };
    }

    @Override
    public void handle(
            ApiRequest<WriteTxnMarkersRequest> request, ResponseCallback<WriteTxnMarkersResponseData> callback) {
        List<TxnMarkerEntry> markers = request.body().markers();
        int count =
                markers.stream().mapToInt(marker -> marker.partitions().size()).sum();
        ResponseCollector<Written> written =
                new ResponseCollector<>(count, all -> callback.answer(answer(markers, all)));
        int number = 0;
        for (TxnMarkerEntry entry : markers) {
            TransactionMarker marker = new TransactionMarker(
                    new ProducerIdAndEpoch(entry.producerId(), entry.producerEpoch()),
                    entry.coordinatorEpoch(),
                    entry.transactionResult().id,
                    entry.transactionVersion());
            for (TopicPartition partition : entry.partitions()) {
                int part = number++;
                transactions
                        .markerWriter()
                        .write(
                                partition,
                                marker,
                                outcome -> written.complete(part, new Written(entry.producerId(), partition, outcome)));
            }
        }
    }

    /** Kafka's own answer to a failure has such a hash map. */
    static WriteTxnMarkersResponseData refusal(List<TxnMarkerEntry> markers) {
        return answer(
                markers,
                markers.stream()
                        .flatMap(marker -> marker.partitions().stream()
                                .map(partition -> new Written(
                                        marker.producerId(), partition, Errors.CLUSTER_AUTHORIZATION_FAILED)))
                        .toList());
    }

    static WriteTxnMarkersResponseData answer(List<TxnMarkerEntry> markers, List<Written> written) {
        Map<Long, Map<TopicPartition, Errors>> errors = new HashMap<>();
        markers.forEach(marker -> errors.put(marker.producerId(), new TreeMap<>(ORDER)));
        for (Written one : written) {
            errors.computeIfAbsent(one.producerId(), id -> new TreeMap<>(ORDER)).put(one.partition(), one.outcome());
        }
        return new WriteTxnMarkersResponse(errors).data();
    }
}
