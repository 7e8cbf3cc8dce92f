package dev.millrace.broker.coordinator.group.consumer;

import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.CommitterIdentity;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.assignor.PartitionId;
import dev.millrace.broker.coordinator.group.classic.ClassicMemberHost;
import dev.millrace.broker.coordinator.group.classic.ClassicRequestRules;
import dev.millrace.broker.coordinator.group.subscription.ConsumerSubscription;
import dev.millrace.broker.coordinator.group.subscription.ResolvedRegex;
import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.TimerChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.OrderedPMap;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * Holds the state of a group of the consumer protocol (KIP-848): its members and their subscriptions, the target
 * assignment, and each member's current assignment.
 *
 * <p>Three epochs follow each other. The group epoch grows with every change of members, subscriptions or topics. The
 * target epoch is the group epoch for which the target assignment was computed. A member's epoch is the target epoch
 * that the member has reached.
 *
 * <p>Only {@link #apply} changes the group. {@link #copy} takes the same time for any number of members, so that a
 * decision can apply its events to a copy. Compaction can leave a record before the one that it depends on, so each
 * part is kept by itself, whether or not the member is known.
 */
final class ConsumerGroup implements ClassicMemberHost {

    /** The epoch of a group without subscriptions. Epoch 0 means joining. */
    private static final int FIRST_EPOCH = 1;

    private final String id;
    private int epoch = FIRST_EPOCH;
    private long metadataHash;
    private int targetEpoch = FIRST_EPOCH;
    private long targetComputedAtMs;
    private PMap<String, ConsumerMember> members = OrderedPMap.empty();
    private PMap<String, String> memberIdsByInstance = HashTreePMap.empty();
    private PMap<String, SortedSet<PartitionId>> targets = HashTreePMap.empty();
    private PMap<String, CurrentAssignment> assignments = HashTreePMap.empty();
    private PMap<PartitionId, String> owners = HashTreePMap.empty();
    private PMap<String, ResolvedRegex> regexes = HashTreePMap.empty();
    private boolean subscriptionMetadata;
    private boolean refreshed;
    private PSet<String> rejoining = HashTreePSet.empty();

    ConsumerGroup(String id) {
        this.id = id;
    }

    ConsumerGroup copy() {
        ConsumerGroup copy = new ConsumerGroup(id);
        copy.epoch = epoch;
        copy.metadataHash = metadataHash;
        copy.targetEpoch = targetEpoch;
        copy.targetComputedAtMs = targetComputedAtMs;
        copy.members = members;
        copy.memberIdsByInstance = memberIdsByInstance;
        copy.targets = targets;
        copy.assignments = assignments;
        copy.owners = owners;
        copy.regexes = regexes;
        copy.subscriptionMetadata = subscriptionMetadata;
        copy.refreshed = refreshed;
        copy.rejoining = rejoining;
        return copy;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String type() {
        return "consumer";
    }

    @Override
    public String listedProtocolType() {
        return ConsumerSubscription.PROTOCOL_TYPE;
    }

    @Override
    public String state() {
        if (members.isEmpty()) {
            return "Empty";
        }
        if (epoch > targetEpoch) {
            return "Assigning";
        }
        boolean reconciled =
                members.keySet().stream().allMatch(memberId -> current(memberId).isReconciledTo(targetEpoch));
        return reconciled ? "Stable" : "Reconciling";
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public boolean isUnused() {
        return isEmpty();
    }

    @Override
    public Predicate<String> subscription() {
        Set<String> topics = subscribedTopics();
        return topics::contains;
    }

    @Override
    public OptionalLong unusedSinceMs(boolean isSubscribed, CommittedOffset offset) {
        return isSubscribed ? OptionalLong.empty() : OptionalLong.of(offset.committedAtMs());
    }

    @Override
    public List<GroupEvent> deletion() {
        List<GroupEvent> events = new ArrayList<>();
        assignments.keySet().forEach(memberId -> events.add(new MemberAssignmentChanged(id, memberId, null)));
        targets.keySet().forEach(memberId -> events.add(new MemberTargetChanged(id, memberId, null)));
        events.add(new TargetDeleted(id));
        members.keySet().forEach(memberId -> events.add(new ConsumerMemberRemoved(id, memberId)));
        regexes.keySet().forEach(regex -> events.add(new RegexResolved(id, regex, null)));
        if (subscriptionMetadata) {
            events.add(new SubscriptionMetadataFound(id, false));
        }
        events.add(new ConsumerGroupDeleted(id));
        return events;
    }

    @Override
    public boolean hasKnownSubscriptions() {
        return true;
    }

    @Override
    public Errors checkCommit(CommitterIdentity claim, short version) {
        return new OffsetCommitValidation(this, claim).check(version);
    }

    @Override
    public Errors checkTransactionalCommit(CommitterIdentity claim) {
        return new OffsetCommitValidation(this, claim).checkTransactional();
    }

    @Override
    public Errors checkFetch(@Nullable String memberId, int memberEpoch) {
        if (memberId == null && memberEpoch < 0) {
            return Errors.NONE;
        }
        ConsumerMember member = memberId == null ? null : member(memberId);
        if (member == null) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        if (current(member.id()).memberEpoch() == memberEpoch) {
            return Errors.NONE;
        }
        return member.isClassic() ? Errors.ILLEGAL_GENERATION : Errors.STALE_MEMBER_EPOCH;
    }

    /** {@inheritDoc} Only heartbeats extend the session of a member. */
    @Override
    public List<TimerChange> onOffsetCommit(String memberId, long nowMs) {
        return List.of();
    }

    /** {@inheritDoc} A member that has to revoke partitions gets its full rebalance timeout again. */
    @Override
    public List<TimerChange> onLoaded(ClusterTopics topics, GroupConfig config, long nowMs) {
        int sessionTimeoutMs = config.consumer().sessionTimeoutMs(topics.groupConfigs(id));
        List<TimerChange> timers = new ArrayList<>();
        for (ConsumerMember member : members.values()) {
            ConsumerMember.Classic classic = member.classic();
            timers.add(new TimerChange.Schedule(
                    new ExpireConsumerSession(id, member.id()),
                    Deadline.after(nowMs, classic == null ? sessionTimeoutMs : classic.sessionTimeoutMs())
                            .atMs()));
            boolean revokes = current(member.id()).state() == CurrentAssignment.State.UNREVOKED_PARTITIONS;
            if (revokes && classic == null) {
                timers.add(new TimerChange.Schedule(
                        new ExpireRevocation(id, member.id()),
                        Deadline.after(nowMs, member.rebalanceTimeoutMs()).atMs()));
            }
        }
        return timers;
    }

    @Override
    public ClassicRequestRules classicRules(ClusterTopics topics, GroupConfig config, long nowMs) {
        return new ClassicMemberRules(new ConsumerGroupDecision(this, topics, config, nowMs), topics, config);
    }

    int epoch() {
        return epoch;
    }

    /** Returns the hash of the subscribed topics at the group's epoch. */
    long metadataHash() {
        return metadataHash;
    }

    int targetEpoch() {
        return targetEpoch;
    }

    /** Milliseconds since the epoch; 0 if never or unknown. */
    long targetComputedAtMs() {
        return targetComputedAtMs;
    }

    /** Returns the members in the order in which they joined. */
    Collection<ConsumerMember> members() {
        return members.values();
    }

    @Override
    public int size() {
        return members.size();
    }

    @Nullable
    ConsumerMember member(String memberId) {
        return members.get(memberId);
    }

    /** Returns the current member of a static instance. */
    @Nullable
    ConsumerMember instance(@Nullable String instanceId) {
        String memberId = instanceId == null ? null : memberIdsByInstance.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    CurrentAssignment current(String memberId) {
        return assignments.getOrDefault(memberId, CurrentAssignment.NEW);
    }

    /** Returns the member's target assignment; null if none was computed for it yet. */
    @Nullable
    SortedSet<PartitionId> target(String memberId) {
        return targets.get(memberId);
    }

    /** Returns the member that owns the partition, or has to revoke it and may still own it. */
    @Nullable
    String owner(PartitionId partition) {
        return owners.get(partition);
    }

    /** Returns the topics that match each regular expression, by expression. */
    Map<String, ResolvedRegex> regexes() {
        return regexes;
    }

    long subscribersOf(String regex) {
        return members.values().stream()
                .filter(member -> member.topicRegex().equals(regex))
                .count();
    }

    SortedSet<String> subscribedTopics(ConsumerMember member) {
        ResolvedRegex resolved = regexes.get(member.topicRegex());
        if (!member.hasRegex() || resolved == null) {
            return member.topics();
        }
        SortedSet<String> topics = new TreeSet<>(member.topics());
        topics.addAll(resolved.topics());
        return topics;
    }

    /** Returns the topics that any member subscribes to. */
    SortedSet<String> subscribedTopics() {
        SortedSet<String> topics = new TreeSet<>();
        members.values().forEach(member -> topics.addAll(subscribedTopics(member)));
        return topics;
    }

    /** Returns whether the log has a record from before Kafka 4.1, which needs a tombstone. */
    boolean hasSubscriptionMetadata() {
        return subscriptionMetadata;
    }

    /** Returns whether the topics may have changed since the last look-up. True after a restart. */
    boolean needsMetadataRefresh() {
        return !refreshed;
    }

    /** Returns whether a member that uses the classic protocol was asked to rejoin and has not done so yet. */
    boolean isRejoinPending(String memberId) {
        return rejoining.contains(memberId);
    }

    /** Returns whether all members use the classic protocol, apart from the given ones. */
    boolean isClassicExcept(Collection<String> memberIds) {
        return members.values().stream().allMatch(member -> member.isClassic() || memberIds.contains(member.id()));
    }

    void apply(ConsumerGroupEvent event) {
        if (event instanceof GroupEpochBumped bumped) {
            epoch = bumped.epoch();
            metadataHash = bumped.metadataHash();
        } else if (event instanceof SubscriptionMetadataFound found) {
            subscriptionMetadata = found.present();
        } else if (event instanceof ConsumerMemberUpdated updated) {
            on(updated);
        } else if (event instanceof ConsumerMemberRemoved removed) {
            on(removed);
        } else if (event instanceof TargetComputed computed) {
            targetEpoch = computed.epoch();
            targetComputedAtMs = computed.computedAtMs();
        } else if (event instanceof TargetDeleted) {
            targetEpoch = FIRST_EPOCH;
            targetComputedAtMs = 0;
        } else if (event instanceof MemberTargetChanged changed) {
            on(changed);
        } else if (event instanceof MemberAssignmentChanged changed) {
            on(changed);
        } else if (event instanceof RegexResolved resolved) {
            on(resolved);
        } else if (event instanceof MetadataRefreshPending refresh) {
            refreshed = !refresh.pending();
        } else if (event instanceof RejoinPending rejoin) {
            rejoining = rejoin.pending() ? rejoining.plus(rejoin.memberId()) : rejoining.minus(rejoin.memberId());
        }
    }

    private void on(ConsumerMemberUpdated event) {
        ConsumerMember member = event.member();
        members = members.plus(member.id(), member);
        if (member.instanceId() != null) {
            memberIdsByInstance = memberIdsByInstance.plus(member.instanceId(), member.id());
        }
    }

    private void on(ConsumerMemberRemoved event) {
        ConsumerMember former = members.get(event.memberId());
        members = members.minus(event.memberId());
        rejoining = rejoining.minus(event.memberId());
        String instanceId = former == null ? null : former.instanceId();
        if (instanceId != null && event.memberId().equals(memberIdsByInstance.get(instanceId))) {
            memberIdsByInstance = memberIdsByInstance.minus(instanceId);
        }
    }

    private void on(MemberTargetChanged event) {
        SortedSet<PartitionId> target = event.target();
        targets = target == null ? targets.minus(event.memberId()) : targets.plus(event.memberId(), target);
    }

    private void on(MemberAssignmentChanged event) {
        String memberId = event.memberId();
        CurrentAssignment former = assignments.get(memberId);
        if (former != null) {
            releasePartitions(memberId, former.assigned().keySet());
            releasePartitions(memberId, former.pendingRevocation().keySet());
        }
        CurrentAssignment current = event.current();
        if (current == null) {
            assignments = assignments.minus(memberId);
            return;
        }
        assignments = assignments.plus(memberId, current);
        current.assigned().keySet().forEach(partition -> owners = owners.plus(partition, memberId));
        current.pendingRevocation().keySet().forEach(partition -> owners = owners.plus(partition, memberId));
    }

    private void releasePartitions(String memberId, Collection<PartitionId> partitions) {
        for (PartitionId partition : partitions) {
            if (memberId.equals(owners.get(partition))) {
                owners = owners.minus(partition);
            }
        }
    }

    private void on(RegexResolved event) {
        ResolvedRegex resolved = event.resolved();
        regexes = resolved == null ? regexes.minus(event.regex()) : regexes.plus(event.regex(), resolved);
    }
}
