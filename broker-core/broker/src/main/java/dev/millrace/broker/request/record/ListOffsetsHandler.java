package dev.millrace.broker.request.record;

import dev.millrace.broker.log.TimestampOffset;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles ListOffsets (key 2). Looks up the first and last offsets on the calling thread, and searches by timestamp on
 * the disk pool.
 */
record ListOffsetsHandler(BrokerContext context)
        implements CheckingHandler<ListOffsetsRequest, ListOffsetsResponseData> {

    private static final TimestampOffset NOTHING = new TimestampOffset(-1, -1, Partition.NO_EPOCH);

    private static final int LEADER_EPOCH_VERSION_MIN = 4;
    private static final int NOT_AVAILABLE_VERSION_MIN = 5;

    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_OFFSETS;
    }

    @Override
    public void handle(
            ApiRequest<ListOffsetsRequest> request, Rights rights, ResponseCallback<ListOffsetsResponseData> callback) {
        IsolationLevel isolation = Isolation.of(request.body().data().isolationLevel());
        boolean searches = request.body().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition ->
                        partition.timestamp() >= 0 || partition.timestamp() == ListOffsetsRequest.MAX_TIMESTAMP);
        if (searches) {
            context.diskPool().execute(() -> answer(request, rights, isolation, callback));
        } else {
            answer(request, rights, isolation, callback);
        }
    }

    private void answer(
            ApiRequest<ListOffsetsRequest> request,
            Rights rights,
            IsolationLevel isolation,
            ResponseCallback<ListOffsetsResponseData> callback) {
        Set<TopicPartition> duplicates = request.body().duplicatePartitions();
        Set<TopicPartition> reported = new HashSet<>();
        Map<String, ListOffsetsTopicResponse> topics = new LinkedHashMap<>();
        for (ListOffsetsTopic topic : request.body().topics()) {
            boolean allowed = rights.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name());
            for (ListOffsetsPartition wanted : topic.partitions()) {
                boolean duplicate = duplicates.contains(new TopicPartition(topic.name(), wanted.partitionIndex()));
                if (duplicate && !reported.add(new TopicPartition(topic.name(), wanted.partitionIndex()))) {
                    continue;
                }
                topics.computeIfAbsent(topic.name(), name -> new ListOffsetsTopicResponse().setName(name))
                        .partitions()
                        .add(allowed ? find(request, isolation, topic.name(), wanted, duplicate) : refused(wanted));
            }
        }
        callback.answer(new ListOffsetsResponseData().setTopics(new ArrayList<>(topics.values())));
    }

    private static ListOffsetsPartitionResponse refused(ListOffsetsPartition wanted) {
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(wanted.partitionIndex())
                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    private ListOffsetsPartitionResponse find(
            ApiRequest<ListOffsetsRequest> request,
            IsolationLevel isolation,
            String topic,
            ListOffsetsPartition wanted,
            boolean duplicate) {
        ListOffsetsPartitionResponse answer =
                new ListOffsetsPartitionResponse().setPartitionIndex(wanted.partitionIndex());
        try {
            if (duplicate) {
                throw new InvalidRequestException("The partition appears more than once.");
            }
            checkVersion(wanted.timestamp(), request.version());
            Partition partition = context.partition(context.topic(topic), wanted.partitionIndex());
            boolean followerAsksForEnd =
                    request.body().replicaId() >= 0 && wanted.timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP;
            TimestampOffset found = followerAsksForEnd
                    ? partition.reads().logEnd(wanted.currentLeaderEpoch())
                    : find(partition, wanted, isolation);
            if (request.version() >= LEADER_EPOCH_VERSION_MIN) {
                answer.setLeaderEpoch(found.leaderEpoch());
            }
            return answer.setTimestamp(found.timestampMs()).setOffset(found.offset());
        } catch (OffsetNotAvailableException e) {
            return answer.setErrorCode((request.version() >= NOT_AVAILABLE_VERSION_MIN
                            ? Errors.OFFSET_NOT_AVAILABLE
                            : Errors.LEADER_NOT_AVAILABLE)
                    .code());
        } catch (ApiException e) {
            return answer.setErrorCode(Errors.forException(e).code());
        }
    }

    private static void checkVersion(long timestamp, short version) {
        boolean known = timestamp >= ListOffsetsRequest.EARLIEST_TIMESTAMP
                || (timestamp == ListOffsetsRequest.MAX_TIMESTAMP && version >= 7)
                || (timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP && version >= 8)
                || (timestamp == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP && version >= 9)
                || (timestamp == ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP && version >= 11);
        if (!known) {
            throw new UnsupportedVersionException(
                    "The timestamp " + timestamp + " is not supported in version " + version + ".");
        }
    }

    private static TimestampOffset find(Partition partition, ListOffsetsPartition wanted, IsolationLevel isolation) {
        int epoch = wanted.currentLeaderEpoch();
        long timestamp = wanted.timestamp();
        if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return partition.reads().latestOffset(isolation, epoch);
        } else if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP) {
            return partition.reads().earliestOffset(epoch);
        } else if (timestamp == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP) {
            // Tiered storage is not supported: nothing is uploaded or waits to be.
            return NOTHING;
        }
        Optional<TimestampOffset> found = timestamp == ListOffsetsRequest.MAX_TIMESTAMP
                ? partition.reads().offsetOfMaxTimestamp(isolation, epoch)
                : partition.reads().offsetForTimestamp(timestamp, isolation, epoch);
        return found.orElse(NOTHING);
    }
}
