package dev.millrace.broker.coordinator.group.share;

import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.CommitterIdentity;
import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.assignor.PartitionId;
import dev.millrace.broker.statemachine.TimerChange;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The state of a share group. It commits no offsets: the share coordinator has its progress. Only {@link #apply} changes it. */
final class ShareGroup implements Group {
    private static final String TYPE = "share";

    /** The group's epoch grows whenever the target assignment becomes outdated. As in Kafka, it begins at 1. */
    record Epoch(int number, long metadataHash) {
        static final Epoch FIRST = new Epoch(1, 0);
    }

    /** The group's epoch for which the target assignment was computed. */
    record TargetEpoch(int number, long computedAtMs) {
        static final TargetEpoch FIRST = new TargetEpoch(1, 0);
    }

    private final String id;
    private final NavigableMap<String, ShareMember> members = new TreeMap<>();
    private final Map<String, NavigableSet<PartitionId>> targets = new HashMap<>();
    private final Map<String, ShareMember.Assignment> assignments = new HashMap<>();
    private Epoch epoch = Epoch.FIRST;
    private TargetEpoch targetEpoch = TargetEpoch.FIRST;
    private StatePartitions statePartitions = StatePartitions.NONE;
    private @Nullable StateChange pendingChange;

    ShareGroup(String id) {
        this.id = id;
    }

    ShareGroup copy() {
        ShareGroup copy = new ShareGroup(id);
        copy.members.putAll(members);
        copy.targets.putAll(targets);
        copy.assignments.putAll(assignments);
        copy.epoch = epoch;
        copy.targetEpoch = targetEpoch;
        copy.statePartitions = statePartitions;
        copy.pendingChange = pendingChange;
        return copy;
    }

    void apply(ShareGroupEvent event) {
        if (event instanceof EpochChanged changed) {
            epoch = Objects.requireNonNullElse(changed.value(), Epoch.FIRST);
        } else if (event instanceof TargetEpochChanged changed) {
            targetEpoch = Objects.requireNonNullElse(changed.value(), TargetEpoch.FIRST);
        } else if (event instanceof MemberChanged changed) {
            members.compute(changed.memberId(), (memberId, before) -> changed.value());
        } else if (event instanceof TargetChanged changed) {
            targets.compute(changed.memberId(), (memberId, before) -> changed.value());
        } else if (event instanceof AssignmentChanged changed) {
            assignments.compute(changed.memberId(), (memberId, before) -> changed.value());
        } else if (event instanceof StatePartitionsChanged changed) {
            statePartitions = Objects.requireNonNullElse(changed.value(), StatePartitions.NONE);
        } else if (event instanceof ChangePending pending) {
            pendingChange = pending.value();
        }
    }

    NavigableMap<String, ShareMember> members() {
        return Collections.unmodifiableNavigableMap(members);
    }

    NavigableSet<PartitionId> target(String memberId) {
        return targets.getOrDefault(memberId, Collections.emptyNavigableSet());
    }

    ShareMember.Assignment assignment(String memberId) {
        return assignments.getOrDefault(memberId, ShareMember.Assignment.NONE);
    }

    Epoch epoch() {
        return epoch;
    }

    TargetEpoch targetEpoch() {
        return targetEpoch;
    }

    StatePartitions statePartitions() {
        return statePartitions;
    }

    @Nullable
    StateChange pendingChange() {
        return pendingChange;
    }

    NavigableSet<String> subscribedTopics() {
        NavigableSet<String> topics = new TreeSet<>();
        members.values().forEach(member -> topics.addAll(member.topics()));
        return topics;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String state() {
        return isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public String listedProtocolType() {
        return TYPE;
    }

    @Override
    public int size() {
        return members.size();
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** A queue keeps its place until an operator deletes the group. */
    @Override
    public boolean isUnused() {
        return false;
    }

    @Override
    public boolean commitsOffsets() {
        return false;
    }

    @Override
    public Predicate<String> subscription() {
        return subscribedTopics()::contains;
    }

    @Override
    public boolean hasKnownSubscriptions() {
        return true;
    }

    @Override
    public OptionalLong unusedSinceMs(boolean isSubscribed, CommittedOffset offset) {
        return OptionalLong.empty();
    }

    @Override
    public Errors checkCommit(CommitterIdentity claim, short version) {
        return Errors.GROUP_ID_NOT_FOUND;
    }

    @Override
    public Errors checkTransactionalCommit(CommitterIdentity claim) {
        return Errors.GROUP_ID_NOT_FOUND;
    }

    /** As in Kafka, the client learns that there are no offsets. */
    @Override
    public Errors checkFetch(@Nullable String memberId, int memberEpoch) {
        return Errors.NONE;
    }

    @Override
    public List<TimerChange> onOffsetCommit(String memberId, long nowMs) {
        return List.of();
    }

    @Override
    public List<TimerChange> onLoaded(ClusterTopics topics, GroupConfig config, long nowMs) {
        long deadlineMs = nowMs + config.share().sessionTimeoutMs(topics.groupConfigs(id));
        return members.keySet().stream()
                .<TimerChange>map(memberId ->
                        new TimerChange.Schedule(new ShareGroupCommand.ExpireSession(id, memberId), deadlineMs))
                .toList();
    }

    @Override
    public List<GroupEvent> deletion() {
        return List.of(
                new TargetEpochChanged(id, null), new StatePartitionsChanged(id, null), new EpochChanged(id, null));
    }
}
