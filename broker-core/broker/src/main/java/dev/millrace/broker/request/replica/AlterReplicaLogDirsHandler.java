package dev.millrace.broker.request.replica;

import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterReplicaLogDirsRequest;

/**
 * Handles AlterReplicaLogDirs (key 34, KIP-113): moves partitions to another log directory of this broker, or chooses
 * the directory of a partition before it is created.
 */
record AlterReplicaLogDirsHandler(BrokerContext context)
        implements ApiHandler<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.ALTER_REPLICA_LOG_DIRS;
    }

    @Override
    public AccessRule<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponseData> rule() {
        return AccessRule.cluster(AclOperation.ALTER);
    }

    @Override
    public void handle(
            ApiRequest<AlterReplicaLogDirsRequest> request,
            ResponseCallback<AlterReplicaLogDirsResponseData> callback) {
        Map<TopicPartition, String> wanted = new LinkedHashMap<>();
        for (AlterReplicaLogDir dir : request.body().data().dirs()) {
            for (AlterReplicaLogDirTopic topic : dir.topics()) {
                topic.partitions()
                        .forEach(partition -> wanted.put(new TopicPartition(topic.name(), partition), dir.path()));
            }
        }
        AlterReplicaLogDirsResponseData response = new AlterReplicaLogDirsResponseData();
        AtomicInteger outstanding = new AtomicInteger(wanted.size());
        Map<String, AlterReplicaLogDirTopicResult> topics = new HashMap<>();
        List<Runnable> moves = new ArrayList<>();
        wanted.forEach((partition, dir) -> {
            AlterReplicaLogDirPartitionResult result =
                    new AlterReplicaLogDirPartitionResult().setPartitionIndex(partition.partition());
            topics.computeIfAbsent(partition.topic(), name -> {
                        AlterReplicaLogDirTopicResult topic = new AlterReplicaLogDirTopicResult().setTopicName(name);
                        response.results().add(topic);
                        return topic;
                    })
                    .partitions()
                    .add(result);
            moves.add(() -> move(partition, dir, filling(result, () -> {
                if (outstanding.decrementAndGet() == 0) {
                    callback.answer(response);
                }
            })));
        });
        if (moves.isEmpty()) {
            callback.answer(response);
        }
        moves.forEach(Runnable::run);
    }

    /** Returns the callback that records the result of one partition, on that partition's loop. */
    private static ResponseCallback<Boolean> filling(AlterReplicaLogDirPartitionResult result, Runnable done) {
        return ResponseCallback.of(moved -> done.run(), error -> {
            result.setErrorCode(Errors.forException(error).code());
            done.run();
        });
    }

    private void move(TopicPartition wanted, String dir, ResponseCallback<Boolean> callback) {
        try {
            context.partitions().moves().setPreferredLogDir(dir, wanted.topic(), wanted.partition());
        } catch (ApiException e) {
            callback.fail(e);
            return;
        }
        TopicImage topic = context.image().topic(wanted.topic());
        if (topic == null || topic.partition(wanted.partition()) == null) {
            callback.fail(new UnknownTopicOrPartitionException(wanted + " does not exist."));
            return;
        }
        Partition partition = context.partitions().find(topic.id(), wanted.partition());
        if (partition == null) {
            callback.fail(new ReplicaNotAvailableException(wanted + " is not on this broker."));
            return;
        }
        context.partitions().moves().move(partition, dir, callback);
    }
}
