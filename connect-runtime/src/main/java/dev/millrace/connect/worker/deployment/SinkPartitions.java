package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.OwnTopics;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.storage.StorageLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.TopicPartition;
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
        String group = config.getOrDefault(AbstractJobConnector.APPLICATION_ID, name);
        try (var reader = BoundedReader.of(settings)) {
            // The topics of a job are in its code, which a request does not run.
            List<TopicPartition> partitions = plugin.type() == PluginType.JOB
                    ? List.copyOf(worker.cluster().committed(group).keySet())
                    : subscribed(reader, config);
            Map<TopicPartition, Long> starts = reader.starts(partitions);
            Map<TopicPartition, Long> ends = reader.ends(partitions);
            Map<TopicPartition, Long> initial =
                    Map.of("earliest", starts, "latest", ends).getOrDefault(reset, Map.of());
            Map<TopicPartition, Long> atTime = timeMs == null ? ends : reader.offsetsAt(partitions, timeMs);
            return partitions.stream()
                    .map(partition -> {
                        long end = Objects.requireNonNull(ends.get(partition));
                        return new PartitionRange(
                                partition.topic(),
                                partition.partition(),
                                Objects.requireNonNull(starts.get(partition)),
                                end,
                                initial.get(partition),
                                Math.min(end, atTime.getOrDefault(partition, end)));
                    })
                    .toList();
        }
    }

    private static List<TopicPartition> subscribed(BoundedReader reader, Map<String, String> config) {
        return config.getOrDefault(ConnectorDefinition.TOPICS_REGEX, "").isBlank()
                ? ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS)).stream()
                        .distinct()
                        .flatMap(topic -> reader.partitions(topic).stream())
                        .toList()
                : reader.partitions(OwnTopics.ofSink(config), StorageLog.TIMEOUT);
    }
}
