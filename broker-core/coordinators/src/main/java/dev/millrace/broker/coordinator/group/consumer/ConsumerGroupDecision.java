package dev.millrace.broker.coordinator.group.consumer;

import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.assignor.Assignor;
import dev.millrace.broker.coordinator.group.assignor.PartitionId;
import dev.millrace.broker.coordinator.group.consumer.CurrentAssignment.State;
import dev.millrace.broker.coordinator.group.subscription.MetadataHash;
import dev.millrace.broker.coordinator.group.subscription.ResolvedRegex;
import dev.millrace.broker.coordinator.group.subscription.TopicRegex;
import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.Decision;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a decision about one group of the consumer protocol. Each step depends on the steps before it, so the events
 * are applied to a copy of the group; the group of the shard changes when the host applies the decision.
 */
final class ConsumerGroupDecision {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerGroupDecision.class);

    private final ConsumerGroup group;
    private final ClusterTopics topics;
    private final Map<String, String> groupConfigs;
    private final GroupConfig config;
    private final long nowMs;
    private final Decision.Builder<GroupEvent> decision = Decision.builder();

    /** Only a heartbeat of the consumer protocol resolves regular expressions: it brings its sender's rights. */
    private boolean resolves;

    private @Nullable Predicate<String> describable;

    ConsumerGroupDecision(ConsumerGroup group, ClusterTopics topics, GroupConfig config, long nowMs) {
        this.group = group.copy();
        this.topics = topics;
        this.groupConfigs = topics.groupConfigs(group.id());
        this.config = config;
        this.nowMs = nowMs;
    }

    /** Returns the group with the events so far. Change it only by {@link #record}. */
    ConsumerGroup group() {
        return group;
    }

    Decision<GroupEvent> decision() {
        return decision.build();
    }

    /** Returns the decision under construction, for a group that changes its protocol. */
    Decision.Builder<GroupEvent> builder() {
        return decision;
    }

    void record(ConsumerGroupEvent event) {
        decision.event(event);
        group.apply(event);
    }

    <R> void answer(ResponseCallback<R> callback, R value) {
        decision.answer(callback, value);
    }

    int heartbeatIntervalMs() {
        return config.consumer().heartbeatIntervalMs(groupConfigs);
    }

    /** Returns whether the member belongs to the group or may join it. */
    boolean hasRoomFor(String memberId) {
        return group.member(memberId) != null
                || group.size() < config.consumer().maxSize();
    }

    /** @throws UnknownMemberIdException if there is no such member */
    ConsumerMember known(String memberId) {
        ConsumerMember member = group.member(memberId);
        if (member == null) {
            throw new UnknownMemberIdException("Group " + group.id() + " has no member " + memberId + ".");
        }
        return member;
    }

    /**
     * Returns the member of a static instance.
     *
     * @throws UnknownMemberIdException if there is no such instance
     * @throws org.apache.kafka.common.errors.FencedInstanceIdException if the instance has another member id
     */
    ConsumerMember known(String instanceId, String memberId) {
        ConsumerMember member = group.instance(instanceId);
        if (member == null) {
            throw new UnknownMemberIdException(
                    "Group " + group.id() + " has no member of instance " + instanceId + ".");
        }
        if (!member.id().equals(memberId)) {
            throw Errors.FENCED_INSTANCE_ID.exception(
                    "Instance " + instanceId + " has member id " + member.id() + ", not " + memberId + ".");
        }
        return member;
    }

    void extendSession(String memberId) {
        extendSession(memberId, config.consumer().sessionTimeoutMs(groupConfigs));
    }

    void extendSession(String memberId, int timeoutMs) {
        decision.schedule(new ExpireConsumerSession(group.id(), memberId), after(timeoutMs));
    }

    /** Starts the time within which a member that uses the classic protocol has to send SyncGroup. */
    void awaitSync(String memberId, int timeoutMs) {
        decision.schedule(new ExpireClassicSync(group.id(), memberId), after(timeoutMs));
    }

    void synced(String memberId) {
        decision.cancel(new ExpireClassicSync(group.id(), memberId));
    }

    /** Asks a member that uses the classic protocol to rejoin, within its rebalance timeout. */
    void requestRejoin(ConsumerMember member) {
        if (!group.isRejoinPending(member.id())) {
            record(new RejoinPending(group.id(), member.id(), true));
            decision.schedule(new ExpireRejoin(group.id(), member.id()), after(member.rebalanceTimeoutMs()));
        }
    }

    void rejoined(String memberId) {
        if (group.isRejoinPending(memberId)) {
            record(new RejoinPending(group.id(), memberId, false));
            decision.cancel(new ExpireRejoin(group.id(), memberId));
        }
    }

    /**
     * Replaces a static member whose instance comes back under a new member id (KIP-345). The new member takes over the
     * assignment.
     */
    ConsumerMember replace(ConsumerMember former, String memberId) {
        SortedSet<PartitionId> target = group.target(former.id());
        CurrentAssignment current = group.current(former.id());
        ConsumerMember member = former.renamed(memberId);
        LOG.info(
                "static member replaced: group={} instance={} member={} former={}",
                group.id(),
                former.instanceId(),
                memberId,
                former.id());
        drop(former);
        record(new ConsumerMemberUpdated(group.id(), member));
        record(new MemberTargetChanged(group.id(), memberId, target == null ? new TreeSet<>() : target));
        record(new MemberAssignmentChanged(group.id(), memberId, current.rejoined()));
        return member;
    }

    /**
     * Lets {@link #update} match regular expressions against the topics.
     *
     * @param visible the topics that the sender may describe; null without an authorizer
     */
    void resolveRegexes(@Nullable Predicate<String> visible) {
        resolves = true;
        describable = visible;
    }

    /**
     * Stores the member's new state, brings the group up to date with it, and moves the member towards its target.
     *
     * @param before the member before this request; null for a new one
     * @param owned the partitions that the member reports; null if the request leaves them out
     */
    void update(@Nullable ConsumerMember before, ConsumerMember member, @Nullable Set<PartitionId> owned) {
        // Finding the group's assignor reads all members, so it is done only when this one prefers another.
        boolean prefersAnother = before != null && !Objects.equals(before.assignor(), member.assignor());
        Assignor former = prefersAnother ? TargetAssignment.assignor(group, config.consumer()) : null;
        boolean changed = subscribe(before, member);
        if (former != null && !former.equals(TargetAssignment.assignor(group, config.consumer()))) {
            refresh(true, true);
        } else {
            refresh(changed, changed && matters(before, member));
        }
        assign();
        reconcile(member, owned, changed);
    }

    /** As {@link #update}, but computes no new target: the leader of a classic group is about to. */
    void updateWithinTarget(@Nullable ConsumerMember before, ConsumerMember member, @Nullable Set<PartitionId> owned) {
        boolean changed = subscribe(before, member);
        refresh(changed, changed && matters(before, member));
        reconcile(member, owned, changed);
    }

    /** Returns whether the target is up to date, and all members have reached it. */
    boolean isReconciled() {
        return group.epoch() == group.targetEpoch()
                && group.members().stream()
                        .allMatch(member -> group.current(member.id()).isReconciledTo(group.targetEpoch()));
    }

    /** Stores the member, and returns whether its subscription changed. */
    private boolean subscribe(@Nullable ConsumerMember before, ConsumerMember member) {
        if (before == null) {
            LOG.info("member joins: group={} member={} classic={}", group.id(), member.id(), member.isClassic());
        }
        if (!member.equals(before)) {
            record(new ConsumerMemberUpdated(group.id(), member));
        }
        String formerRegex = before == null ? "" : before.topicRegex();
        SortedSet<String> formerTopics = before == null ? new TreeSet<>() : before.topics();
        if (!member.topicRegex().equals(formerRegex)) {
            removeUnusedRegexes();
        }
        if (member.hasRegex() && !group.regexes().containsKey(member.topicRegex())) {
            resolve(member.topicRegex());
        }
        return !member.topicRegex().equals(formerRegex) || !member.topics().equals(formerTopics);
    }

    private void removeUnusedRegexes() {
        for (String regex : List.copyOf(group.regexes().keySet())) {
            if (group.subscribersOf(regex) == 0) {
                record(new RegexResolved(group.id(), regex, null));
            }
        }
    }

    private void resolve(String regex) {
        ResolvedRegex former = group.regexes().get(regex);
        SortedSet<String> matched =
                TopicRegex.compile(regex).matches(topics.all(), describable == null ? topic -> true : describable);
        if (former == null || !former.topics().equals(matched) || isOutdated(former)) {
            record(new RegexResolved(group.id(), regex, new ResolvedRegex(matched, topics.version(), nowMs)));
        }
    }

    /** Returns whether the ACLs are due to be asked again. */
    private boolean isOutdated(ResolvedRegex resolved) {
        return describable != null
                && nowMs - resolved.resolvedAtMs() >= config.consumer().regexRefreshIntervalMs();
    }

    /**
     * Returns whether the change can affect the assignment. A regular expression that matches no topic does so only if
     * the member was subscribed to topics before.
     */
    private boolean matters(@Nullable ConsumerMember before, ConsumerMember member) {
        ResolvedRegex resolved = group.regexes().get(member.topicRegex());
        SortedSet<String> formerTopics = before == null ? new TreeSet<>() : before.topics();
        return !member.topics().equals(formerTopics)
                || resolved == null
                || !resolved.topics().isEmpty();
    }

    private void refresh(boolean changed, boolean matters) {
        boolean due = group.needsMetadataRefresh()
                || (describable != null && group.regexes().values().stream().anyMatch(this::isOutdated));
        if (due && (resolves || group.regexes().isEmpty())) {
            List.copyOf(group.regexes().keySet()).forEach(this::resolve);
            record(new MetadataRefreshPending(group.id(), false));
        }
        if (due || changed) {
            bumpEpoch(matters);
        }
    }

    /** @param always also if the subscribed topics did not change */
    private void bumpEpoch(boolean always) {
        long hash = MetadataHash.of(group.subscribedTopics(), topics);
        if (always || hash != group.metadataHash()) {
            record(new GroupEpochBumped(group.id(), group.epoch() + 1, hash));
            LOG.info("epoch begins: group={} epoch={} members={}", group.id(), group.epoch(), group.size());
        }
        if (group.hasSubscriptionMetadata()) {
            record(new SubscriptionMetadataFound(group.id(), false));
        }
    }

    /**
     * Computes a new target assignment if one is due. One computation covers all members that come and go within the
     * assignment interval (KIP-1263).
     */
    private void assign() {
        int intervalMs = config.consumer().assignmentIntervalMs(groupConfigs);
        boolean due =
                intervalMs == 0 || group.targetComputedAtMs() == 0 || nowMs >= group.targetComputedAtMs() + intervalMs;
        if (group.epoch() > group.targetEpoch() && due) {
            new TargetAssignment(group, topics, config.consumer()).compute().forEach((memberId, target) -> {
                if (!target.equals(group.target(memberId))) {
                    record(new MemberTargetChanged(group.id(), memberId, target));
                }
            });
            record(new TargetComputed(group.id(), group.epoch(), nowMs));
        }
    }

    private void reconcile(ConsumerMember member, @Nullable Set<PartitionId> owned, boolean subscriptionChanged) {
        CurrentAssignment current = group.current(member.id());
        if (!subscriptionChanged && current.isReconciledTo(group.targetEpoch())) {
            return;
        }
        SortedSet<PartitionId> target = group.target(member.id());
        Set<Uuid> subscribed = new HashSet<>();
        for (String name : group.subscribedTopics(member)) {
            ClusterTopics.Topic topic = topics.named(name);
            if (topic != null) {
                subscribed.add(topic.id());
            }
        }
        CurrentAssignment next = new Reconciliation(
                        current,
                        group.targetEpoch(),
                        target == null ? Set.of() : target,
                        partition -> isTaken(partition, member.id()),
                        owned,
                        subscribed::contains,
                        subscriptionChanged)
                .next();
        if (next.equals(current)) {
            return;
        }
        record(new MemberAssignmentChanged(group.id(), member.id(), next));
        if (!member.isClassic()) {
            ExpireRevocation timer = new ExpireRevocation(group.id(), member.id());
            if (next.state() == State.UNREVOKED_PARTITIONS) {
                decision.schedule(timer, after(member.rebalanceTimeoutMs()));
            } else {
                decision.cancel(timer);
            }
        }
    }

    private boolean isTaken(PartitionId partition, String memberId) {
        String owner = group.owner(partition);
        return owner != null && !owner.equals(memberId);
    }

    /** Lets a static member leave and keep its partitions until its session expires. */
    void leaveTemporarily(ConsumerMember member) {
        record(new MemberAssignmentChanged(
                group.id(), member.id(), group.current(member.id()).left()));
        decision.cancel(new ExpireRevocation(group.id(), member.id()));
    }

    /** Removes members. If the others all use the classic protocol, the group may become a classic group again. */
    void remove(Collection<ConsumerMember> gone, String reason) {
        List<String> memberIds = gone.stream().map(ConsumerMember::id).toList();
        LOG.info("members removed: group={} members={} reason={}", group.id(), memberIds, reason);
        boolean last = group.size() > gone.size() && group.isClassicExcept(memberIds);
        boolean consumers = gone.stream().anyMatch(member -> !member.isClassic());
        gone.forEach(this::drop);
        if (last && consumers && config.consumer().migration().downgrades() && group.size() <= config.maxSize()) {
            downgrade(true);
            return;
        }
        removeUnusedRegexes();
        bumpEpoch(true);
    }

    /** Converts the group to a classic group. All members must use the classic protocol. */
    void downgrade(boolean rebalances) {
        ConsumerGroupDowngrade.of(group, topics, config, rebalances, nowMs, decision);
    }

    private void drop(ConsumerMember member) {
        String memberId = member.id();
        decision.cancel(new ExpireConsumerSession(group.id(), memberId));
        decision.cancel(new ExpireRevocation(group.id(), memberId));
        decision.cancel(new ExpireRejoin(group.id(), memberId));
        decision.cancel(new ExpireClassicSync(group.id(), memberId));
        record(new MemberAssignmentChanged(group.id(), memberId, null));
        record(new MemberTargetChanged(group.id(), memberId, null));
        record(new ConsumerMemberRemoved(group.id(), memberId));
    }

    private long after(int durationMs) {
        return Deadline.after(nowMs, durationMs).atMs();
    }
}
