package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.log.LogException;
import dev.millrace.schemas.registry.log.LogException.Kind;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;

/**
 * Decides whether another product's running registry owns the topic. The instances of Confluent's registry and of Karapace elect
 * their writer in a group, which does not name their topic. It is taken to be the default topic of both, and any other in which
 * another product wrote last. Confluent's registry writes a record at each start.
 */
final class Ownership {

    private static final String PROTOCOL_TYPE = "sr";
    private static final String THEIR_DEFAULT_TOPIC = "_schemas";

    private Ownership() {}

    /** Returns whether a running registry would own the topic. */
    static boolean isInQuestion(String topic, boolean hasForeignTail) {
        return topic.equals(THEIR_DEFAULT_TOPIC) || hasForeignTail;
    }

    /**
     * Checks the groups of the cluster, for a topic in question.
     *
     * @throws LogException when one is a running registry
     */
    static void requireNoRegistry(String topic, Collection<GroupListing> groups) {
        List<String> running = groups.stream()
                .filter(group -> group.protocol().equals(PROTOCOL_TYPE) && hasMembers(group))
                .map(GroupListing::groupId)
                .sorted()
                .toList();
        if (!running.isEmpty()) {
            throw new LogException(
                    Kind.FOREIGN_OWNER,
                    "The topic " + topic + " belongs to another running schema registry (group "
                            + String.join(", ", running)
                            + "): set schema.registry.url to that registry, set schemas.topic to a new topic, or stop that registry",
                    null);
        }
    }

    private static boolean hasMembers(GroupListing group) {
        GroupState state = group.groupState().orElse(GroupState.UNKNOWN);
        return state != GroupState.EMPTY && state != GroupState.DEAD;
    }
}
