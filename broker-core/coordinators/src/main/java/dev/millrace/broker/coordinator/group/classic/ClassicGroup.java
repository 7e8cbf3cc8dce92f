package dev.millrace.broker.coordinator.group.classic;

import dev.millrace.broker.coordinator.Bytes;
import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.CommitterIdentity;
import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.coordinator.group.subscription.ConsumerSubscription;
import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.Decision;
import dev.millrace.broker.statemachine.TimerChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/**
 * Holds the state of a group of the classic protocol: its members, its generation and its place in the rebalance. A
 * group that only commits offsets is a classic group too: empty, and without a protocol type.
 *
 * <p>Only {@link #apply} changes it. {@link #copy} takes the same time for any number of members, so that a decision
 * can apply its events to a copy.
 */
public final class ClassicGroup implements Group {

    private final String id;
    private ClassicGroupState currentState = new ClassicGroupState.Empty();
    private long stateSinceMs = -1;
    private int generation;
    private @Nullable String protocolType;
    private @Nullable String protocol;
    private @Nullable String leaderId;
    private MemberTable memberTable = MemberTable.EMPTY;
    private PSet<String> reservedMemberIds = HashTreePSet.empty();

    public ClassicGroup(String id) {
        this.id = id;
    }

    /** Returns the classic group of this id, or a new and empty one that is not in {@code groups}. */
    static ClassicGroup orNew(Groups groups, String groupId) {
        ClassicGroup group = groups.get(groupId, ClassicGroup.class);
        return group == null ? new ClassicGroup(groupId) : group;
    }

    ClassicGroup copy() {
        ClassicGroup copy = new ClassicGroup(id);
        copy.currentState = currentState;
        copy.stateSinceMs = stateSinceMs;
        copy.generation = generation;
        copy.protocolType = protocolType;
        copy.protocol = protocol;
        copy.leaderId = leaderId;
        copy.memberTable = memberTable;
        copy.reservedMemberIds = reservedMemberIds;
        return copy;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String type() {
        return "classic";
    }

    @Override
    public String state() {
        return currentState.title();
    }

    @Override
    public String listedProtocolType() {
        return protocolType == null ? "" : protocolType;
    }

    @Override
    public boolean isUnused() {
        return isEmpty() && !hasReservations();
    }

    /**
     * {@inheritDoc}
     *
     * <p>The retention of a group that had members starts when the last one leaves; that of a group that only commits
     * starts with the commit. Consumers can also unsubscribe from a topic while the group is stable.
     */
    @Override
    public OptionalLong unusedSinceMs(boolean isSubscribed, CommittedOffset offset) {
        boolean counts = isEmpty() || (isStable() && usesConsumerProtocol() && !isSubscribed);
        if (!counts) {
            return OptionalLong.empty();
        }
        boolean sinceEmpty = isEmpty() && protocolType != null && stateSinceMs >= 0;
        return OptionalLong.of(sinceEmpty ? stateSinceMs : offset.committedAtMs());
    }

    @Override
    public List<GroupEvent> deletion() {
        return List.of(new GroupDeleted(id));
    }

    @Override
    public boolean hasKnownSubscriptions() {
        return usesConsumerProtocol();
    }

    @Override
    public Errors checkCommit(CommitterIdentity claim, short version) {
        if (isEmpty() && claim.memberEpoch() < 0) {
            return Errors.NONE;
        }
        if (!claim.isOfMember()) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        Errors error = MembershipCheck.check(this, claim.memberId(), claim.instanceId(), claim.memberEpoch());
        return error == Errors.NONE && isCompleting() ? Errors.REBALANCE_IN_PROGRESS : error;
    }

    /** {@inheritDoc} Allowed in any state of the group: the offsets take effect when the transaction commits. */
    @Override
    public Errors checkTransactionalCommit(CommitterIdentity claim) {
        if (!claim.isOfMember() || (claim.memberEpoch() < 0 && isEmpty())) {
            return Errors.NONE;
        }
        return MembershipCheck.check(this, claim.memberId(), claim.instanceId(), claim.memberEpoch());
    }

    /** {@inheritDoc} Members of classic groups send no epoch when they fetch offsets, so there is nothing to check. */
    @Override
    public Errors checkFetch(@Nullable String memberId, int memberEpoch) {
        return Errors.NONE;
    }

    /** {@inheritDoc} While the group completes a rebalance, only SyncGroup extends a session. */
    @Override
    public List<TimerChange> onOffsetCommit(String memberId, long nowMs) {
        Member member = member(memberId);
        return member == null || isCompleting() ? List.of() : List.of(session(member, nowMs));
    }

    @Override
    public List<TimerChange> onLoaded(ClusterTopics topics, GroupConfig config, long nowMs) {
        List<TimerChange> timers = new ArrayList<>();
        members().forEach(member -> timers.add(session(member, nowMs)));
        if (size() > config.maxSize()) {
            timers.add(new TimerChange.Schedule(new EnforceMaxSize(id), nowMs));
        }
        return timers;
    }

    private TimerChange session(Member member, long nowMs) {
        long deadlineMs = Deadline.after(nowMs, member.timeouts().sessionMs()).atMs();
        return new TimerChange.Schedule(new ExpireSession(id, member.id()), deadlineMs);
    }

    /**
     * Ends the classic group because it continues as a group of another kind. Pending requests are answered with
     * REBALANCE_IN_PROGRESS, so that their members rejoin.
     */
    public void dissolve(Decision.Builder<GroupEvent> decision) {
        ClassicGroupDecision.cancelTimers(this, decision);
        for (Member member : members()) {
            ClassicGroupDecision.refuse(member, Errors.REBALANCE_IN_PROGRESS, member.id(), decision);
        }
        deletion().forEach(decision::event);
    }

    ClassicGroupState currentState() {
        return currentState;
    }

    @Override
    public boolean isEmpty() {
        return currentState instanceof ClassicGroupState.Empty;
    }

    boolean isPreparing() {
        return currentState instanceof ClassicGroupState.PreparingRebalance;
    }

    boolean isCompleting() {
        return currentState instanceof ClassicGroupState.CompletingRebalance;
    }

    boolean isStable() {
        return currentState instanceof ClassicGroupState.Stable;
    }

    public int generation() {
        return generation;
    }

    /** Null for a group that never had a member. */
    @Nullable
    String protocolType() {
        return protocolType;
    }

    public @Nullable String protocol() {
        return protocol;
    }

    @Nullable
    String leaderId() {
        return leaderId;
    }

    boolean isLeader(String memberId) {
        return memberId.equals(leaderId);
    }

    public boolean usesConsumerProtocol() {
        return ConsumerSubscription.PROTOCOL_TYPE.equals(protocolType);
    }

    /** Returns the members in the order in which they first joined. */
    public Collection<Member> members() {
        return memberTable.members();
    }

    @Override
    public int size() {
        return memberTable.size();
    }

    @Nullable
    Member member(String memberId) {
        return memberTable.get(memberId);
    }

    /** Returns the current member id of a static member; null if there is no such member. */
    @Nullable
    String memberIdOf(String instanceId) {
        return memberTable.memberIdsByInstance().get(instanceId);
    }

    /** Returns whether the member id was given to a client that has not joined with it yet. */
    boolean isReserved(String memberId) {
        return reservedMemberIds.contains(memberId);
    }

    PSet<String> reservedMemberIds() {
        return reservedMemberIds;
    }

    boolean hasReservations() {
        return !reservedMemberIds.isEmpty();
    }

    /** Returns the number of members that have joined the next generation. */
    int joining() {
        return memberTable.joining();
    }

    boolean hasAllMembersJoined() {
        return memberTable.joining() == memberTable.size() && reservedMemberIds.isEmpty();
    }

    /** Returns the members that have not sent SyncGroup in this generation. */
    PSet<String> unsynced() {
        if (currentState instanceof ClassicGroupState.CompletingRebalance completing) {
            return completing.unsynced();
        }
        return currentState instanceof ClassicGroupState.Stable stable ? stable.unsynced() : HashTreePSet.empty();
    }

    /** Returns the longest rebalance timeout of all members. */
    int rebalanceTimeoutMs() {
        return memberTable.rebalanceTimeoutMs();
    }

    /** Returns whether a client with these protocols can join: all members must support one of them. */
    boolean supportsProtocols(String type, Collection<String> protocols) {
        if (isEmpty()) {
            return !type.isEmpty() && !protocols.isEmpty();
        }
        return type.equals(protocolType) && protocols.stream().anyMatch(memberTable::isSupportedByAll);
    }

    /**
     * Returns the protocol of the next generation. Each member votes for its preferred protocol of those that all
     * members support; the leader's preference breaks a tie.
     *
     * @param electedLeaderId of a group that is not empty
     */
    String selectProtocol(String electedLeaderId) {
        String selected = memberTable.selectProtocol(electedLeaderId);
        if (selected == null) {
            throw new IllegalStateException("group " + id + " has members that share no protocol");
        }
        return selected;
    }

    /** Returns the leader if it has joined, else the first member that has; null if none has. */
    @Nullable
    String electLeader() {
        return memberTable.electLeader(leaderId);
    }

    /** {@inheritDoc} If a consumer's subscription cannot be read, all topics count. */
    @Override
    public Predicate<String> subscription() {
        if (!usesConsumerProtocol() || memberTable.isEmpty()) {
            return topic -> false;
        }
        Set<String> topics = subscribedTopics();
        return topic -> topics == null || topics.contains(topic);
    }

    /** Returns null if unknown: the group does not use the consumer protocol, or a subscription cannot be read. */
    @Nullable
    Set<String> subscribedTopics() {
        if (!usesConsumerProtocol() || protocol == null) {
            return null;
        }
        Set<String> topics = new LinkedHashSet<>();
        for (Member member : memberTable.members()) {
            Set<String> subscription = ConsumerSubscription.topics(member.metadata(protocol));
            if (subscription == null) {
                return null;
            }
            topics.addAll(subscription);
        }
        return topics;
    }

    /**
     * Returns the durable part of the group. For a stable or empty group this equals the event that is read from the
     * log.
     */
    GroupStored stored() {
        List<GroupStored.StoredMember> stored = new ArrayList<>();
        for (Member member : memberTable.members()) {
            stored.add(new GroupStored.StoredMember(
                    member.identity(), member.timeouts(), member.metadata(protocol), member.assignment()));
        }
        return new GroupStored(
                id, protocolType == null ? "" : protocolType, generation, protocol, leaderId, stateSinceMs, stored);
    }

    void apply(ClassicGroupEvent event) {
        if (event instanceof MemberIdReserved reserved) {
            reservedMemberIds = reservedMemberIds.plus(reserved.memberId());
        } else if (event instanceof MemberJoined joined) {
            on(joined);
        } else if (event instanceof MemberReplaced replaced) {
            on(replaced);
        } else if (event instanceof MemberSynced synced) {
            on(synced);
        } else if (event instanceof MemberRemoved removed) {
            on(removed);
        } else if (event instanceof RebalanceStarted started) {
            on(started);
        } else if (event instanceof GenerationStarted started) {
            on(started);
        } else if (event instanceof GroupStored stored) {
            on(stored);
        }
    }

    private void on(MemberJoined event) {
        Member member = event.member();
        if (memberTable.isEmpty()) {
            protocolType = event.protocolType();
        }
        if (!memberTable.byId().containsKey(member.id())
                && currentState instanceof ClassicGroupState.PreparingRebalance preparing
                && preparing.growth() != null) {
            currentState = new ClassicGroupState.PreparingRebalance(new ClassicGroupState.PreparingRebalance.Growth(
                    preparing.growth().limitMs(), true));
        }
        memberTable = memberTable.with(member);
        reservedMemberIds = reservedMemberIds.minus(member.id());
        if (leaderId == null) {
            leaderId = member.id();
        }
    }

    private void on(MemberReplaced event) {
        Member member = event.member();
        PSet<String> unsynced = unsynced();
        memberTable = memberTable.without(event.formerMemberId());
        memberTable = memberTable.with(member);
        if (event.formerMemberId().equals(leaderId)) {
            leaderId = member.id();
        }
        if (unsynced.contains(event.formerMemberId())) {
            setUnsynced(unsynced.minus(event.formerMemberId()).plus(member.id()));
        }
    }

    private void on(MemberSynced event) {
        Member member = memberTable.get(event.memberId());
        if (member != null) {
            memberTable = memberTable.with(member.waitingFor(event.waiting()));
            setUnsynced(unsynced().minus(event.memberId()));
        }
    }

    private void on(MemberRemoved event) {
        memberTable = memberTable.without(event.memberId());
        reservedMemberIds = reservedMemberIds.minus(event.memberId());
        setUnsynced(unsynced().minus(event.memberId()));
        if (event.memberId().equals(leaderId)) {
            leaderId = memberTable.isEmpty()
                    ? null
                    : memberTable.byId().keySet().iterator().next();
        }
    }

    private void on(RebalanceStarted event) {
        if (isCompleting()) {
            for (Member member : memberTable.members()) {
                memberTable = memberTable.with(member.assigned(Bytes.NONE)
                        .waitingFor(member.isJoining() ? member.waiting() : PendingRequest.NONE));
            }
        }
        currentState = new ClassicGroupState.PreparingRebalance(event.growth());
        stateSinceMs = event.atMs();
    }

    private void on(GenerationStarted event) {
        generation = event.generation();
        protocol = event.protocol();
        leaderId = event.leaderId();
        PSet<String> unsynced = HashTreePSet.empty();
        for (Member member : memberTable.members()) {
            memberTable = memberTable.with(member.waitingFor(PendingRequest.NONE));
            unsynced = unsynced.plus(member.id());
        }
        currentState = new ClassicGroupState.CompletingRebalance(unsynced);
        stateSinceMs = event.atMs();
    }

    /** Members that stay keep their other protocols, which the record does not contain. */
    private void on(GroupStored event) {
        MemberTable former = memberTable;
        PSet<String> unsynced = unsynced();
        memberTable = MemberTable.EMPTY;
        for (GroupStored.StoredMember stored : event.members()) {
            memberTable = memberTable.with(stored.toMember(
                    event.protocol(), former.get(stored.identity().memberId())));
        }
        generation = event.generation();
        protocolType = event.protocolType().isEmpty() ? null : event.protocolType();
        protocol = event.protocol();
        leaderId = event.leaderId();
        currentState = memberTable.isEmpty() ? new ClassicGroupState.Empty() : new ClassicGroupState.Stable(unsynced);
        stateSinceMs = event.stateSinceMs();
    }

    private void setUnsynced(PSet<String> unsynced) {
        if (isCompleting()) {
            currentState = new ClassicGroupState.CompletingRebalance(unsynced);
        } else if (isStable()) {
            currentState = new ClassicGroupState.Stable(unsynced);
        }
    }
}
