package dev.millrace.broker.coordinator.group.share;

import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.coordinator.group.ShareGroupConfig;
import dev.millrace.broker.coordinator.group.assignor.PartitionId;
import dev.millrace.broker.coordinator.group.share.ShareGroupCommand.Heartbeat;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.FencedMemberEpochException;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Decides a heartbeat: updates the member, computes a target assignment when one is due, and initializes new partitions. */
record ShareHeartbeatRules(Groups groups, ShareGroupConfig config) {
    private static final int JOINING = 0;
    private static final int LEAVING = -1;
    private static final long NO_OFFSET = -1;

    Decision<GroupEvent> decide(Heartbeat command, long nowMs) {
        ShareGroupHeartbeatRequestData request = command.request();
        ShareGroupHeartbeatResponseData answer = new ShareGroupHeartbeatResponseData();
        ShareGroupDecision draft;
        try {
            draft = request.memberEpoch() == JOINING ? admit(request) : recognize(request);
        } catch (ApiException refusal) {
            return Decision.answer(
                    command.callback(),
                    answer.setErrorCode(Errors.forException(refusal).code()).setErrorMessage(refusal.getMessage()));
        }
        if (request.memberEpoch() == LEAVING) {
            draft.remove(request.memberId());
            answer.setMemberEpoch(LEAVING);
        } else {
            stay(command, draft, answer, nowMs);
        }
        return draft.builder()
                .answer(command.callback(), answer.setMemberId(request.memberId()))
                .build();
    }

    private ShareGroupDecision admit(ShareGroupHeartbeatRequestData request) {
        ShareGroupDecision draft = ShareGroupDecision.ofNewOrExisting(groups, request.groupId(), config);
        ShareGroup group = draft.group();
        if (group.size() >= config.maxSize() && !group.members().containsKey(request.memberId())) {
            throw new GroupMaxSizeReachedException(
                    "Group " + group.id() + " has reached group.share.max.size, which is " + config.maxSize() + ".");
        }
        StateChange pending = group.pendingChange();
        if (pending != null && pending.reply() != null) {
            throw draft.changeInProgress();
        }
        return draft;
    }

    /** A member that has missed the last answer sends its previous epoch. */
    private ShareGroupDecision recognize(ShareGroupHeartbeatRequestData request) {
        ShareGroupDecision draft = ShareGroupDecision.ofExisting(groups, request.groupId());
        if (!draft.group().members().containsKey(request.memberId())) {
            throw new UnknownMemberIdException(
                    "Member " + request.memberId() + " is not in group " + request.groupId() + ".");
        }
        ShareMember.Assignment known = draft.group().assignment(request.memberId());
        int epoch = request.memberEpoch();
        if (epoch != LEAVING && epoch != known.epoch() && epoch != known.previousEpoch()) {
            throw new FencedMemberEpochException(
                    "The member epoch is " + known.epoch() + ", not " + epoch + ": the member must rejoin.");
        }
        return draft;
    }

    private void stay(Heartbeat command, ShareGroupDecision draft, ShareGroupHeartbeatResponseData answer, long nowMs) {
        ShareGroup group = draft.group();
        String memberId = command.request().memberId();
        Map<String, String> configs = groups.topics().groupConfigs(group.id());
        ShareMember before = group.members().get(memberId);
        ShareMember member = member(command, before);
        if (!member.equals(before)) {
            draft.add(new MemberChanged(group.id(), memberId, member));
        }
        if (before == null
                || !member.topics().equals(before.topics())
                || draft.metadataHash() != group.epoch().metadataHash()
                || (isTargetCurrent(group) && hasUnassignedPartitions(group))) {
            draft.bumpEpoch();
        }
        // The clock of the previous coordinator may have been ahead.
        if (!isTargetCurrent(group)
                && Math.abs(nowMs - group.targetEpoch().computedAtMs()) >= config.assignmentIntervalMs(configs)) {
            computeTarget(draft, nowMs);
        }
        boolean reassigned = reconcile(draft, memberId, member);
        initializeNewPartitions(draft);
        draft.builder()
                .schedule(
                        new ShareGroupCommand.ExpireSession(group.id(), memberId),
                        nowMs + config.sessionTimeoutMs(configs));

        ShareMember.Assignment assignment = group.assignment(memberId);
        answer.setMemberEpoch(assignment.epoch()).setHeartbeatIntervalMs(config.heartbeatIntervalMs(configs));
        // A member that may have missed an answer repeats its subscription.
        if (reassigned || command.request().subscribedTopicNames() != null) {
            answer.setAssignment(encode(assignment.partitions()));
        }
    }

    /** Fields that the request leaves out keep their value. */
    private static ShareMember member(Heartbeat command, @Nullable ShareMember before) {
        String rackId = command.request().rackId();
        List<String> topics = command.request().subscribedTopicNames();
        return new ShareMember(
                rackId == null && before != null ? before.rackId() : rackId,
                command.clientId(),
                command.clientHost(),
                topics == null && before != null ? before.topics() : new TreeSet<>(topics));
    }

    private static boolean isTargetCurrent(ShareGroup group) {
        return group.targetEpoch().number() >= group.epoch().number();
    }

    private Stream<PartitionId> partitionsOf(Set<String> topics) {
        return topics.stream()
                .flatMap(name -> ShareGroupDecision.partitionsOf(groups.topics().named(name)));
    }

    private Stream<PartitionId> assignable(ShareGroup group, Set<String> topics) {
        return partitionsOf(topics).filter(group.statePartitions().initialized()::contains);
    }

    private boolean hasUnassignedPartitions(ShareGroup group) {
        Set<PartitionId> assigned = new HashSet<>();
        group.members().keySet().forEach(memberId -> assigned.addAll(group.target(memberId)));
        return !assignable(group, group.subscribedTopics()).allMatch(assigned::contains);
    }

    private void computeTarget(ShareGroupDecision draft, long nowMs) {
        ShareGroup group = draft.group();
        Map<String, List<String>> subscribers = new TreeMap<>();
        group.members()
                .forEach((memberId, member) -> member.topics()
                        .forEach(topic -> subscribers
                                .computeIfAbsent(topic, name -> new ArrayList<>())
                                .add(memberId)));
        Map<List<String>, List<PartitionId>> partitions = new LinkedHashMap<>();
        subscribers.forEach((topic, members) -> assignable(group, Set.of(topic))
                .forEach(partitions.computeIfAbsent(members, ids -> new ArrayList<>())::add));
        partitions.values().removeIf(List::isEmpty);

        Map<String, NavigableSet<PartitionId>> targets = ShareAssignor.assign(partitions, group::target);
        for (String memberId : group.members().keySet()) {
            NavigableSet<PartitionId> target = targets.getOrDefault(memberId, Collections.emptyNavigableSet());
            if (!target.equals(group.target(memberId))) {
                draft.add(new TargetChanged(group.id(), memberId, target));
            }
        }
        draft.add(new TargetEpochChanged(
                group.id(), new ShareGroup.TargetEpoch(group.epoch().number(), nowMs)));
    }

    /** Gives the member its target, without the topics that it has left since. Returns whether its partitions have changed. */
    private boolean reconcile(ShareGroupDecision draft, String memberId, ShareMember member) {
        ShareGroup group = draft.group();
        NavigableSet<PartitionId> partitions = new TreeSet<>(group.target(memberId));
        partitions.removeIf(partition -> {
            ClusterTopics.Topic topic = groups.topics().withId(partition.topicId());
            return topic == null || !member.topics().contains(topic.name());
        });
        ShareMember.Assignment before = group.assignment(memberId);
        int epoch = group.targetEpoch().number();
        var after = new ShareMember.Assignment(
                epoch, epoch == before.epoch() ? before.previousEpoch() : before.epoch(), partitions);
        if (!after.equals(before)) {
            draft.add(new AssignmentChanged(group.id(), memberId, after));
        }
        return !partitions.equals(before.partitions());
    }

    /** An added partition starts at 0: "latest" would skip the records that reach it before its first fetch. */
    private void initializeNewPartitions(ShareGroupDecision draft) {
        ShareGroup group = draft.group();
        Map<PartitionId, Long> missing = new TreeMap<>();
        partitionsOf(group.subscribedTopics())
                .filter(partition -> !group.statePartitions().initialized().contains(partition))
                .forEach(partition ->
                        missing.put(partition, group.statePartitions().isAddedLater(partition) ? 0 : NO_OFFSET));
        if (!missing.isEmpty() && group.pendingChange() == null) {
            draft.beginChange(missing, List.of(), null);
        }
    }

    private static ShareGroupHeartbeatResponseData.Assignment encode(Set<PartitionId> assigned) {
        var assignment = new ShareGroupHeartbeatResponseData.Assignment();
        PartitionId.byTopic(assigned)
                .forEach((topicId, partitions) -> assignment
                        .topicPartitions()
                        .add(new ShareGroupHeartbeatResponseData.TopicPartitions()
                                .setTopicId(topicId)
                                .setPartitions(partitions.stream()
                                        .map(PartitionId::partition)
                                        .toList())));
        return assignment;
    }
}
