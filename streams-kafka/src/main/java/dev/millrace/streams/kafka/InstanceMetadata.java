package dev.millrace.streams.kafka;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.kafka.metrics.ThreadSensors;
import dev.millrace.streams.kafka.plan.KafkaInternals;
import dev.millrace.streams.kafka.release.ReleaseAdapter;
import dev.millrace.streams.runtime.Clients;
import dev.millrace.streams.runtime.StreamThread;
import dev.millrace.streams.runtime.group.GroupView;
import dev.millrace.streams.runtime.task.AssignedTask;
import java.lang.invoke.MethodHandle;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.LagInfo;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.ThreadMetadata;
import org.apache.kafka.streams.processor.internals.ClientUtils;
import org.apache.kafka.streams.processor.internals.StreamsMetadataState;
import org.apache.kafka.streams.processor.internals.ThreadMetadataImpl;
import org.apache.kafka.streams.processor.internals.TopologyMetadata;
import org.apache.kafka.streams.state.HostInfo;
import org.jspecify.annotations.Nullable;

/** Describes instances, threads and lags in the types of Kafka Streams. Any thread. */
final class InstanceMetadata {

    private final StreamsApplication application;
    private final KafkaFrontEnd frontEnd;
    private @Nullable StreamsMetadataState instances;
    private GroupView.Servers described = GroupView.Servers.NONE;

    InstanceMetadata(StreamsApplication application, KafkaFrontEnd frontEnd) {
        this.application = application;
        this.frontEnd = frontEnd;
    }

    /** Returns the instances that have an {@code application.server}, as of the last rebalance. */
    synchronized StreamsMetadataState instances() {
        GroupView.Servers servers =
                application.engine().map(engine -> engine.group().servers()).orElse(GroupView.Servers.NONE);
        if (instances == null || !servers.equals(described)) {
            instances = describe(servers);
            described = servers;
        }
        return instances;
    }

    private StreamsMetadataState describe(GroupView.Servers servers) {
        StreamsConfig config = frontEnd.topology.config();
        HostInfo own = HostInfo.buildFromEndpoint(config.getString(StreamsConfig.APPLICATION_SERVER_CONFIG));
        StreamsMetadataState state = ReleaseAdapter.newMetadataState(
                new TopologyMetadata(frontEnd.topology.builder(), config),
                Objects.requireNonNullElse(own, StreamsMetadataState.UNKNOWN_HOST));
        Map<HostInfo, Set<TopicPartition>> active = byHost(servers.active());
        Map<HostInfo, Set<TopicPartition>> standby = byHost(servers.standby());
        var partitions = new HashMap<TopicPartition, PartitionInfo>();
        Stream.concat(active.values().stream(), standby.values().stream())
                .flatMap(Set::stream)
                .forEach(partition -> partitions.put(
                        partition, new PartitionInfo(partition.topic(), partition.partition(), null, null, null)));
        KafkaInternals.call(
                KafkaInternals.method(StreamsMetadataState.class, "onChange", Map.class, Map.class, Map.class),
                state,
                active,
                standby,
                partitions);
        return state;
    }

    private Map<HostInfo, Set<TopicPartition>> byHost(Map<String, Set<TopicPartition>> servers) {
        var hosts = new HashMap<HostInfo, Set<TopicPartition>>();
        servers.forEach((server, onBroker) -> hosts.put(
                HostInfo.buildFromEndpoint(server),
                onBroker.stream()
                        .map(partition -> new TopicPartition(
                                frontEnd.topology.topics().inTopology(partition.topic()), partition.partition()))
                        .collect(Collectors.toSet())));
        return hosts;
    }

    Set<ThreadMetadata> threads() {
        return application.threads().stream()
                .filter(thread -> !thread.hasEnded())
                .map(this::thread)
                .collect(Collectors.toSet());
    }

    private ThreadMetadata thread(StreamThread thread) {
        Clients clients = application.engine().orElseThrow().clients();

        Set<TaskMetadata> tasks =
                thread.assignedTasks().stream().map(LiveTaskMetadata::new).collect(Collectors.toSet());

        Set<TaskMetadata> standbys = thread.standbys().tasks().stream()
                .map(task -> new AssignedTask(task.id(), task.partitions(), Set.of(), false, Map.of(), Map.of()))
                .map(LiveTaskMetadata::new)
                .collect(Collectors.toSet());
        int number = thread.number();
        return new ThreadMetadataImpl(
                StreamThread.name(frontEnd.settings, number),
                ThreadSensors.stateOf(thread.status()).name(),
                clients.clientId(number + "-consumer"),
                clients.clientId(number + "-restore-consumer"),
                clients.clientId(number + "-producer"),
                clients.clientId("admin"),
                tasks,
                standbys);
    }

    /** Returns the lag of each store's partitions. Those of running tasks stand at the end of their changelogs. */
    Map<String, Map<Integer, LagInfo>> lags() {
        var positions = new HashMap<TopicPartition, Long>();
        for (StreamThread thread : application.threads()) {
            thread.standbys().tasks().forEach(task -> task.positions().forEach(positions::putIfAbsent));
            for (AssignedTask task : thread.assignedTasks()) {
                task.changelogs()
                        .forEach(changelog -> positions.put(
                                changelog, task.running() ? Long.MAX_VALUE : frontEnd.restoring.offset(changelog)));
            }
        }
        var lags = new TreeMap<String, Map<Integer, LagInfo>>();
        if (positions.isEmpty()) {
            return lags;
        }
        MethodHandle lagInfo = KafkaInternals.constructor(LagInfo.class, long.class, long.class);
        try (Admin admin = application.engine().orElseThrow().clients().admin()) {
            ClientUtils.fetchEndOffsets(positions.keySet(), admin).forEach((changelog, end) -> {
                long offset = Math.min(end.offset(), positions.getOrDefault(changelog, 0L));
                String store = frontEnd.topology.builder().storeForChangelogTopic(changelog.topic());
                lags.computeIfAbsent(store, first -> new TreeMap<>())
                        .put(changelog.partition(), (LagInfo) KafkaInternals.call(lagInfo, offset, end.offset()));
            });
        }
        return lags;
    }
}
