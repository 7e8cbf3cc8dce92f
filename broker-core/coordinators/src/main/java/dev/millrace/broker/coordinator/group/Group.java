package dev.millrace.broker.coordinator.group;

import dev.millrace.broker.statemachine.TimerChange;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A group of any type: it has an id, a state, committed offsets, and members or none. Each type has its own package,
 * whose state is private: {@code classic}, {@code consumer} (KIP-848) and {@code share} (KIP-932). Streams groups
 * (KIP-1071) would be added in the same way, with a {@code Group}, commands, events and {@link GroupRecords}.
 */
public interface Group {

    String id();

    /** Returns the type for ListGroups. */
    String type();

    /** Returns the name of the state that Kafka's tools show. */
    String state();

    /** Returns the protocol type for ListGroups; empty for a group that never had a member. */
    String listedProtocolType();

    /** Returns the number of members. */
    int size();

    /** Returns whether the group has no members. */
    boolean isEmpty();

    /** Returns whether the group has no members and no client that is about to join, so that it can be deleted. */
    boolean isUnused();

    /** Returns false for a group whose progress is stored elsewhere. A group of another type can't take its place. */
    default boolean commitsOffsets() {
        return true;
    }

    /** Returns a test for the topics that members are subscribed to, so that their offsets must stay. Making it reads all subscriptions. */
    Predicate<String> subscription();

    /** Returns whether the group knows the subscriptions of its members. */
    boolean hasKnownSubscriptions();

    /** Returns the time from which the retention of an offset counts; empty while the offset is in use (KIP-211). */
    OptionalLong unusedSinceMs(boolean isSubscribed, CommittedOffset offset);

    /**
     * Returns {@link Errors#NONE} if the client may commit offsets of the group.
     *
     * @param version of the request, which decides the errors that the client knows
     */
    Errors checkCommit(CommitterIdentity claim, short version);

    /** Returns {@link Errors#NONE} if a producer may commit offsets of the group in its transaction. */
    Errors checkTransactionalCommit(CommitterIdentity claim);

    /**
     * Returns {@link Errors#NONE} if a client may fetch offsets.
     *
     * @param memberId null for a client without a membership
     */
    Errors checkFetch(@Nullable String memberId, int memberEpoch);

    /** Returns how an offset commit changes the session of the member. */
    List<TimerChange> onOffsetCommit(String memberId, long nowMs);

    /** Returns the timers of a group that was read from the log. Each member gets a full session timeout. */
    List<TimerChange> onLoaded(ClusterTopics topics, GroupConfig config, long nowMs);

    /** Returns the events that delete the group. Its offsets have their own. */
    List<GroupEvent> deletion();
}
