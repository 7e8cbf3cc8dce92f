package dev.millrace.broker.request.replica;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.partition.LogDirMoves;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopicCollection;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeLogDirs (key 35): returns the log directories, with the sizes of their partitions, their free space
 * and whether they are cordoned.
 */
record DescribeLogDirsHandler(BrokerContext context)
        implements ApiHandler<DescribeLogDirsRequest, DescribeLogDirsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_LOG_DIRS;
    }

    @Override
    public AccessRule<DescribeLogDirsRequest, DescribeLogDirsResponseData> rule() {
        return AccessRule.cluster(AclOperation.DESCRIBE);
    }

    @Override
    public void handle(
            ApiRequest<DescribeLogDirsRequest> request, ResponseCallback<DescribeLogDirsResponseData> callback) {
        context.diskPool().execute(() -> answer(request, callback));
    }

    private void answer(
            ApiRequest<DescribeLogDirsRequest> request, ResponseCallback<DescribeLogDirsResponseData> callback) {
        DescribableLogDirTopicCollection wanted = request.body().data().topics();
        Map<String, Map<String, DescribeLogDirsTopic>> byDir = new LinkedHashMap<>();
        context.partitions().logDirs().forEach(dir -> byDir.put(dir, new HashMap<>()));
        for (Partition partition : context.partitions().all()) {
            TopicIdPartition id = partition.id();
            // In this order, a move that ends meanwhile is not reported as ended in its source directory.
            LogDirMoves.Description future = context.partitions().moves().describe(id);
            String dir = context.partitions().logDirOf(id);
            if (dir == null || !isWanted(id, wanted)) {
                continue;
            }
            add(byDir, dir, id, new DescribeLogDirsPartition().setPartitionSize(partition.sizeInBytes()));
            if (future != null && !future.logDir().equals(dir)) {
                DescribeLogDirsPartition described = new DescribeLogDirsPartition()
                        .setPartitionSize(future.sizeInBytes())
                        .setOffsetLag(future.offsetLag())
                        .setIsFutureKey(true);
                add(byDir, future.logDir(), id, described);
            }
        }
        Map<String, Disk.Space> spaces = context.partitions().spaces();
        List<String> offline = context.partitions().offlineLogDirs();
        List<String> cordoned = context.partitions().cordonedLogDirs();
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        byDir.forEach((dir, topics) -> {
            if (offline.contains(dir)) {
                response.results()
                        .add(new DescribeLogDirsResult()
                                .setLogDir(dir)
                                .setErrorCode(Errors.KAFKA_STORAGE_ERROR.code()));
                return;
            }
            Disk.Space space = spaces.getOrDefault(dir, Disk.Space.UNKNOWN);
            DescribeLogDirsResult result = new DescribeLogDirsResult()
                    .setLogDir(dir)
                    .setTotalBytes(space.totalBytes())
                    .setUsableBytes(space.usableBytes())
                    .setIsCordoned(cordoned.contains(dir));
            result.topics().addAll(topics.values());
            response.results().add(result);
        });
        callback.answer(response);
    }

    private static void add(
            Map<String, Map<String, DescribeLogDirsTopic>> byDir,
            String dir,
            TopicIdPartition id,
            DescribeLogDirsPartition described) {
        byDir.computeIfAbsent(dir, unused -> new HashMap<>())
                .computeIfAbsent(id.topic(), name -> new DescribeLogDirsTopic().setName(name))
                .partitions()
                .add(described.setPartitionIndex(id.partition()));
    }

    private static boolean isWanted(TopicIdPartition id, @Nullable DescribableLogDirTopicCollection wanted) {
        if (wanted == null) {
            return true;
        }
        // A topic can appear more than once in the request.
        for (DescribableLogDirTopic topic : wanted.findAll(id.topic())) {
            if (topic.partitions().contains(id.partition())) {
                return true;
            }
        }
        return false;
    }
}
