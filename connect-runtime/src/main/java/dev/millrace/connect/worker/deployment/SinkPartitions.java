package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.storage.Futures;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Looks up the partitions that a sink or job reads, with the cluster, credentials and isolation level of its own consumer. */
final class SinkPartitions {
    private SinkPartitions() {}

    static List<PartitionRange> of(
            RunningWorker worker, String name, Map<String, String> stored, @Nullable Long timeMs) {
        Plugin plugin = worker.plugins().connector(stored);
        if (plugin.type() == PluginType.SOURCE) {
            throw RequestRefusedException.badRequest("Connector " + name + " is a source, and reads no topic");
        }
        Map<String, String> config = worker.secrets().resolve(stored);
        Map<String, Object> settings =
                worker.clients().sinkConsumerSettings(worker.plugins().owner(new TaskId(name, 0), config));
        String reset = String.valueOf(settings.get(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG));
        try (Consumer<byte[], byte[]> consumer = RecordClients.reader(settings)) {
            List<TopicPartition> partitions = plugin.type() == PluginType.JOB
                    ? committed(worker, config.getOrDefault(AbstractJobConnector.APPLICATION_ID, name))
                    : subscribed(consumer, config);
            // The consumer logs a warning for each end offset of a partition that it is not assigned.
            consumer.assign(partitions);
            Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Map<TopicPartition, Long> initial =
                    Map.of("earliest", starts, "latest", ends).getOrDefault(reset, Map.of());
            Map<TopicPartition, OffsetAndTimestamp> atTime = timeMs == null
                    ? Map.of()
                    : consumer.offsetsForTimes(
                            partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> timeMs)));
            return partitions.stream()
                    .map(partition -> {
                        long end = Objects.requireNonNull(ends.get(partition));
                        OffsetAndTimestamp found = atTime.get(partition);
                        return new PartitionRange(
                                partition.topic(),
                                partition.partition(),
                                Objects.requireNonNull(starts.get(partition)),
                                end,
                                initial.get(partition),
                                found == null ? end : Math.min(end, found.offset()));
                    })
                    .toList();
        }
    }

    /** The topics of a job are in its code, which a request does not run. */
    private static List<TopicPartition> committed(RunningWorker worker, String group) {
        return List.copyOf(Futures.get(
                        worker.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata(),
                        "read the offsets of group " + group)
                .keySet());
    }

    private static List<TopicPartition> subscribed(Consumer<byte[], byte[]> consumer, Map<String, String> config) {
        String regex = config.getOrDefault(ConnectorDefinition.TOPICS_REGEX, "").trim();
        List<String> topics = regex.isEmpty()
                ? ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS))
                : consumer.listTopics().keySet().stream()
                        .filter(Pattern.compile(regex).asMatchPredicate())
                        .filter(topic -> !Topic.isInternal(topic))
                        .toList();
        return topics.stream()
                .distinct()
                .flatMap(topic -> consumer.partitionsFor(topic).stream())
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
    }
}
