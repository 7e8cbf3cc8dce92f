package dev.millrace.pipeline.operate.purge;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.deploy.history.Footprint;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.InternalTopics;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.connect.errors.ConnectException;

/** Reads and deletes the topics and groups of a purge, with the worker's login. */
public record BrokerCleanup(ConnectWorker worker) {

    private Admin admin() {
        return worker.worker().admin();
    }

    Ownership.Cluster read(Remains remains) {
        InternalTopics internal = worker.settings().internalTopics();
        Set<String> topics = new TreeSet<>(worker.worker().cluster().topics());
        topics.removeIf(topic -> internal.contains(topic) && !ReplayRecords.isTopic(topic));
        // The list leaves out the topics that the login may not see.
        admin().describeTopics(remains.all(Footprint::written).stream()
                        .filter(topic -> !topics.contains(topic) && Topic.isValid(topic))
                        .toList())
                .topicNameValues()
                .forEach((topic, answer) -> get(answer, Right.onTopic(AclOperation.DELETE, topic)));
        return new Ownership.Cluster(
                topics,
                groups(),
                worker.worker().cluster().neverWritten(remains.all(Footprint::declared)),
                worker.settings().groupId());
    }

    private Map<String, Set<String>> groups() {
        Collection<GroupListing> listed = Futures.get(admin().listGroups().all(), "list groups");
        Map<String, Set<String>> groups = new TreeMap<>();
        listed.forEach(group -> groups.put(group.groupId(), new HashSet<>()));
        var offsets = admin().listConsumerGroupOffsets(groups.keySet().stream()
                .collect(Collectors.toMap(group -> group, group -> new ListConsumerGroupOffsetsSpec())));
        var members = admin().describeConsumerGroups(listed.stream()
                        .filter(group -> group.protocol().equals("consumer"))
                        .map(GroupListing::groupId)
                        .toList())
                .describedGroups();
        groups.forEach((group, topics) -> {
            Right right = Right.onGroup(AclOperation.DESCRIBE, group);
            Stream.concat(
                            get(offsets.partitionsToOffsetAndMetadata(group), right).stream()
                                    .flatMap(committed -> committed.keySet().stream()),
                            Stream.ofNullable(members.get(group))
                                    .flatMap(answer -> get(answer, right).stream())
                                    .flatMap(described -> described.members().stream())
                                    .flatMap(member -> member.assignment().topicPartitions().stream()))
                    .forEach(partition -> topics.add(partition.topic()));
        });
        return groups;
    }

    /** Removes the members first: those of a job, and of a killed worker, stay until their sessions end. */
    public void deleteGroup(String group) {
        if (hasMembers(group)) {
            try {
                get(
                        admin().removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions())
                                .all(),
                        Right.onGroup(AclOperation.READ, group));
            } catch (KafkaException | IllegalArgumentException e) {
                // The request also fails for a member that has just left.
                if (hasMembers(group)) {
                    throw e;
                }
            }
        }
        get(admin().deleteConsumerGroups(List.of(group)).all(), Right.onGroup(AclOperation.DELETE, group));
    }

    private boolean hasMembers(String group) {
        return get(admin().describeConsumerGroups(List.of(group)).all(), Right.onGroup(AclOperation.DESCRIBE, group))
                .stream()
                .flatMap(described -> described.values().stream())
                .anyMatch(described -> !described.members().isEmpty());
    }

    public void deleteTopics(Set<String> topics) {
        new TreeMap<>(admin().deleteTopics(topics).topicNameValues())
                .forEach((topic, answer) -> get(answer, Right.onTopic(AclOperation.DELETE, topic)));
    }

    /** Returns nothing for a topic or group that is gone. */
    private <T> Optional<T> get(Future<T> answer, Right needed) {
        String action = needed.operationWord() + " " + needed.typeWord() + " " + needed.name();
        try {
            return new ClusterAdmin(admin())
                    .find(answer, action, UnknownTopicOrPartitionException.class, GroupIdNotFoundException.class);
        } catch (ConnectException e) {
            throw MissingAclException.explain(e, Login.WORKER, needed);
        }
    }
}
