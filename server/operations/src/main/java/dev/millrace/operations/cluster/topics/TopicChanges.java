package dev.millrace.operations.cluster.topics;

import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.LogSizes;
import dev.millrace.operations.cluster.Ranges;
import dev.millrace.operations.cluster.Setting;
import dev.millrace.operations.cluster.SettingChange;
import dev.millrace.operations.cluster.Sums;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Creates, changes and deletes topics. A dry run makes the same checks, and changes nothing. Any thread.
 *
 * <p>The Admin client repeats a request whose answer is late, and the broker refuses the repetition. So each change is checked first, and a
 * later refusal does not count if the topic is as wanted.
 */
public record TopicChanges(ClusterClient client, boolean dryRun) {
    /** A new topic, with the broker's defaults filled in. */
    public record Created(String name, int partitions, int replicationFactor) {}

    /** The numbers of partitions before and after a change. */
    public record Grown(String name, int from, int to) {}

    /**
     * A topic whose records are deleted.
     *
     * @param records null if a partition does not answer
     */
    public record Removed(
            String name, int partitions, @Nullable Long records) {}

    /** Creates a topic. Null stands for the broker's default. */
    public Created create(
            String name,
            @Nullable Integer partitions,
            @Nullable Integer replicationFactor,
            Map<String, String> settings) {
        if (partitions != null && partitions < 1) {
            throw ClusterException.refused("the number of partitions is " + partitions + ": set it to 1 or more");
        }
        if (replicationFactor != null && (replicationFactor < 1 || replicationFactor > Short.MAX_VALUE)) {
            throw ClusterException.refused(
                    "the replication factor is " + replicationFactor + ": set it from 1 to the number of brokers");
        }
        var topic = new NewTopic(
                        name,
                        Optional.ofNullable(partitions),
                        Optional.ofNullable(replicationFactor).map(Integer::shortValue))
                .configs(settings);
        CreateTopicsResult result =
                client.admin().createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true));
        try {
            client.get("create topic " + name, result.all());
        } catch (ClusterException e) {
            if (e.getCause() instanceof InvalidConfigurationException) {
                refuseMisspelt(settings.keySet());
            }
            throw e;
        }
        // The broker tells its defaults only to a user who may read the topic's settings.
        Deadline deadline = client.deadline();
        var created = new Created(
                name,
                deadline.await(result.numPartitions(name)).orElse(topic.numPartitions()),
                deadline.await(result.replicationFactor(name)).orElse((int) topic.replicationFactor()));
        if (!dryRun) {
            awaitPartitions(
                    "create topic " + name,
                    client.admin().createTopics(List.of(topic)).all(),
                    name,
                    created.partitions());
        }
        return created;
    }

    private void awaitPartitions(String action, Future<Void> change, String topic, int partitions) {
        try {
            client.get(action, change);
        } catch (ClusterException e) {
            boolean mayBeRepeated =
                    e.getCause() instanceof TopicExistsException || e.getCause() instanceof InvalidPartitionsException;
            // A broker may not show a new topic yet.
            if (!mayBeRepeated
                    || client.describe(List.of(topic)).stream()
                            .anyMatch(found -> found.partitions().size() != partitions)) {
                throw e;
            }
        }
    }

    /** Sets some settings and returns others to their inherited values, all or none. Returns those that differ. */
    public List<SettingChange> configure(String name, Map<String, String> set, Collection<String> unset) {
        client.describe(name);
        return SettingChange.make(client, new ConfigResource(ConfigResource.Type.TOPIC, name), set, unset, dryRun);
    }

    /** Returns the settings of a topic, the changed ones first. */
    public List<Setting> settings(String name) {
        client.describe(name);
        return Setting.ofTopic(client, name);
    }

    /** Adds partitions until the topic has this many. */
    public Grown grow(String name, int partitions) {
        int present = changeable(name).partitions().size();
        if (partitions < present) {
            throw ClusterException.refused("topic " + name + " has " + present
                    + " partitions, and none can be removed: choose a higher number, or copy it to a new topic");
        }
        if (partitions > present) {
            awaitPartitions(
                    "add partitions to topic " + name,
                    client.admin()
                            .createPartitions(
                                    Map.of(name, NewPartitions.increaseTo(partitions)),
                                    new CreatePartitionsOptions().validateOnly(dryRun))
                            .all(),
                    name,
                    partitions);
        }
        return new Grown(name, present, partitions);
    }

    /** Deletes the present records of a topic. Its offsets continue. */
    public Removed empty(String name) {
        TopicDescription topic = changeable(name);
        if (Setting.onlyCompacts(Setting.ofTopic(client, name))) {
            throw ClusterException.refused(
                    "topic " + name
                            + " is compacted, so brokers don't empty it: set cleanup.policy=compact,delete first, or delete the topic");
        }
        Ranges ranges = Ranges.read(client, List.of(topic));
        Map<TopicPartition, RecordsToDelete> ends = new HashMap<>();
        for (TopicPartition partition : ClusterAdmin.partitionsOf(List.of(topic))) {
            ends.put(
                    partition,
                    RecordsToDelete.beforeOffset(ranges.require(partition).end()));
        }
        if (!dryRun) {
            client.get(
                    "empty all partitions of topic " + name,
                    client.admin().deleteRecords(ends).all());
        }
        return removed(topic, ranges);
    }

    /** Deletes topics, after checking all of them. */
    public List<Removed> delete(Collection<String> names) {
        List<TopicDescription> topics =
                names.stream().distinct().map(this::changeable).toList();
        Ranges ranges = Ranges.read(client, topics);
        for (TopicDescription topic : dryRun ? List.<TopicDescription>of() : topics) {
            client.getUnless(
                    UnknownTopicOrPartitionException.class,
                    "delete topic " + topic.name(),
                    client.admin().deleteTopics(List.of(topic.name())).all().thenApply(done -> true));
        }
        return topics.stream().map(topic -> removed(topic, ranges)).toList();
    }

    /** Refuses an unknown setting with the nearest known one. Brokers list the settings only of an existing topic. */
    private void refuseMisspelt(Set<String> keys) {
        for (String other : client.topicNames().stream().limit(1).toList()) {
            List<String> known;
            try {
                known = Setting.ofTopic(client, other).stream()
                        .map(Setting::name)
                        .toList();
            } catch (ClusterException e) {
                if (e.getCause() instanceof AuthorizationException) {
                    return; // The broker's own refusal names the setting.
                }
                throw e;
            }
            for (String key : keys) {
                if (!known.contains(key)) {
                    throw SettingChange.unknown(key, known, ConfigResource.Type.TOPIC);
                }
            }
        }
    }

    private TopicDescription changeable(String name) {
        TopicDescription topic = client.describe(name);
        if (topic.isInternal()) {
            throw ClusterException.refused(
                    "topic " + name + " holds the brokers' own state: only its settings can be changed");
        }
        return topic;
    }

    private static Removed removed(TopicDescription topic, Ranges ranges) {
        return new Removed(
                topic.name(),
                topic.partitions().size(),
                Sums.of(
                        topic.partitions(),
                        partition -> PartitionState.of(topic.name(), partition, ranges, LogSizes.UNKNOWN)
                                .records()));
    }
}
