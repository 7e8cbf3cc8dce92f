package dev.millrace.console.jobs;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.console.peers.Peers;
import dev.millrace.operations.cluster.Sums;
import dev.millrace.operations.cluster.groups.GroupPartition;
import dev.millrace.pipeline.job.JobTask;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A task of a job: one partition of the topics that a sub-topology reads.
 *
 * @param id such as {@code 1_3}; null if no instance answers, and then each topic has its own row
 * @param instance null while no instance has the task, and if several have the same {@code client.id}
 * @param lag behind the last commit; null unless it is known for all topics
 */
public record TaskRow(
        @Nullable String id,
        int partition,
        List<String> topics,
        @Nullable Integer instance,
        @Nullable String worker,
        @Nullable Long lag) {

    /** @param subTopology negative if it is not known, and then {@code topic} tells the rows apart */
    private record Key(int subTopology, String topic, int partition) {}

    /** Groups the partitions of the job's consumer group by their tasks. */
    public static List<TaskRow> of(LocalJob job, List<GroupPartition> partitions, Peers peers) {
        var question = new SubTopologyQuestion(
                job.config().connector(),
                partitions.stream().map(GroupPartition::topic).collect(Collectors.toSet()));
        Map<String, Integer> subTopologies = new HashMap<>();
        peers.ask(job.workers(), question, JobDetails.WAIT)
                .values()
                .forEach(answer -> subTopologies.putAll(answer.byTopic()));
        Map<Key, List<GroupPartition>> byTask = partitions.stream()
                .collect(Collectors.groupingBy(partition -> Optional.ofNullable(subTopologies.get(partition.topic()))
                        .map(sub -> new Key(sub, "", partition.partition()))
                        .orElse(new Key(-1, partition.topic(), partition.partition()))));
        Map<String, Optional<StatusDetails.Part>> byClient = new HashMap<>();
        return byTask.entrySet().stream()
                // The group keeps the offsets of topics that an earlier topology has read.
                .filter(task -> task.getKey().subTopology() >= 0 || subTopologies.isEmpty())
                .sorted(Map.Entry.comparingByKey(Comparator.comparingInt(Key::subTopology)
                        .thenComparing(Key::topic)
                        .thenComparingInt(Key::partition)))
                .map(task -> row(
                        task.getKey(),
                        task.getValue(),
                        Optional.ofNullable(task.getValue().get(0).clientId())
                                .flatMap(client -> byClient.computeIfAbsent(client, id -> instanceOf(job, id)))))
                .toList();
    }

    private static TaskRow row(Key key, List<GroupPartition> partitions, Optional<StatusDetails.Part> instance) {
        return new TaskRow(
                key.subTopology() < 0 ? null : key.subTopology() + "_" + key.partition(),
                key.partition(),
                partitions.stream().map(GroupPartition::topic).sorted().toList(),
                instance.map(StatusDetails.Part::id).orElse(null),
                instance.map(StatusDetails.Part::workerId).orElse(null),
                Sums.of(partitions, GroupPartition::lag));
    }

    private static Optional<StatusDetails.Part> instanceOf(LocalJob job, String clientId) {
        List<StatusDetails.Part> matching = job.instances().stream()
                .filter(instance -> job.instances().size() == 1
                        || clientId.startsWith(clientIdPrefix(job, Objects.requireNonNull(instance.id()))))
                .toList();
        return matching.size() == 1 ? Optional.of(matching.get(0)) : Optional.empty();
    }

    /** An instance on another worker has the id that all workers of the group derive from its number. */
    private static String clientIdPrefix(LocalJob job, int instance) {
        JobTask local = job.local().get(instance);
        return Optional.ofNullable(local)
                .flatMap(task -> task.view().clientIdPrefix())
                .orElseGet(() -> job.config().applicationId() + "-"
                        + job.worker()
                                .worker()
                                .clients()
                                .instanceId(new TaskId(job.config().connector(), instance)));
    }
}
