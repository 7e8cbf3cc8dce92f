package dev.millrace.connect.worker.offset;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.OwnTopics;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.connect.worker.storage.StorageLog;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The consumer group of a sink or job, reached with the connector's own admin settings. Any thread. */
public final class SinkGroup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SinkGroup.class);

    private static final Duration LAG_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MEMBERS_TIMEOUT = Duration.ofSeconds(3);

    private final Clients clients;
    private final Map<String, String> config;
    private final String connector;
    private final String id;
    private final boolean ofJob;
    private final boolean ownsAdmin;
    private final Admin admin;

    public SinkGroup(Clients clients, Admin shared, Clients.Owner owner) {
        this.clients = clients;
        this.config = owner.config();
        this.connector = owner.task().connector();
        this.ofJob = owner.type() == ConnectorType.JOB;
        this.id = ofJob
                ? config.getOrDefault(AbstractJobConnector.APPLICATION_ID, connector)
                : Clients.sinkGroup(connector, config);
        this.ownsAdmin = Clients.overridesAdmin(owner.config());
        this.admin = ownsAdmin ? clients.admin(owner) : shared;
    }

    Map<TopicPartition, Long> committed() {
        return new ClusterAdmin(admin, StorageLog.TIMEOUT).committed(id);
    }

    /** Returns the offsets after the last commit. Fails quickly without the brokers. */
    long lag() {
        var cluster = new ClusterAdmin(admin, LAG_TIMEOUT);
        if (!ofJob) {
            return cluster.lag(id, OwnTopics.ofSink(config));
        }
        Set<String> topics = cluster.committedTopics(id);
        if (topics.isEmpty()) {
            throw new ConnectException("The topics of group " + id + " are not known: it has no commits");
        }
        return cluster.lag(id, topics::contains);
    }

    /** Sets the offsets of a stopped sink; null removes one. */
    void alter(Map<TopicPartition, @Nullable Long> changes) {
        Map<TopicPartition, OffsetAndMetadata> moved = new HashMap<>();
        Set<TopicPartition> removed = new HashSet<>();
        changes.forEach((partition, offset) -> {
            if (offset == null) {
                removed.add(partition);
            } else {
                moved.put(partition, new OffsetAndMetadata(offset));
            }
        });
        Futures.get(removeTasksFrom(0), "look up group " + id);
        if (!moved.isEmpty()) {
            Futures.get(admin.alterConsumerGroupOffsets(id, moved).all(), "alter the offsets of group " + id);
        }
        if (!removed.isEmpty()) {
            Futures.get(admin.deleteConsumerGroupOffsets(id, removed).all(), "delete the offsets of group " + id);
        }
    }

    /**
     * Removes the consumers that lost workers have left behind, for tasks from this number on. No successor replaces them.
     * Never fails: they also leave when their sessions end.
     */
    public CompletableFuture<?> removeTasksFrom(int task) {
        return instances()
                .thenCompose(members -> remove(clients.instancesFrom(new TaskId(connector, task), members)))
                .exceptionally(error -> {
                    LOG.debug("Former tasks stay in their group: group={} error={}", id, error.toString());
                    return null;
                });
    }

    /** Returns whether a static member is in the group; true if that is not known soon. */
    public boolean mayHave(String instance) {
        try {
            return Clients.readsElsewhere(config)
                    || Futures.get(instances(), "look up group " + id, MEMBERS_TIMEOUT)
                            .contains(instance);
        } catch (ConnectException e) {
            return !(e.getCause() instanceof GroupIdNotFoundException);
        }
    }

    private CompletableFuture<Set<String>> instances() {
        return admin.describeConsumerGroups(Set.of(id))
                .all()
                .toCompletionStage()
                .thenApply(groups -> groups.values().stream()
                        .flatMap(group -> group.members().stream())
                        .flatMap(member -> member.groupInstanceId().stream())
                        .collect(Collectors.toSet()))
                .toCompletableFuture();
    }

    private CompletableFuture<Void> remove(List<String> instances) {
        if (instances.isEmpty()) {
            return CompletableFuture.allOf();
        }
        LOG.info("Removing the consumers of former tasks: group={} instances={}", id, instances);
        var members = new RemoveMembersFromConsumerGroupOptions(
                instances.stream().map(MemberToRemove::new).toList());
        return admin.removeMembersFromConsumerGroup(id, members)
                .all()
                .toCompletionStage()
                .toCompletableFuture();
    }

    @Override
    public void close() {
        if (ownsAdmin) {
            admin.close(Duration.ZERO);
        }
    }
}
