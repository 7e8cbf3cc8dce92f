package dev.millrace.broker.coordinator.group.consumer;

import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.coordinator.group.subscription.TopicRegex;
import dev.millrace.broker.statemachine.Decision;
import java.util.Set;
import org.apache.kafka.common.errors.InvalidRegularExpression;

/**
 * Decides {@link TopicsChanged}: groups that read the topics look them up again at their next heartbeat. Only that
 * heartbeat adds a topic to the matches of a regular expression, because this needs the rights of a member.
 */
record TopicsChangedRules(Groups groups) {

    Decision<GroupEvent> decide(TopicsChanged command) {
        Decision.Builder<GroupEvent> decision = Decision.builder();
        for (Group group : groups.all()) {
            if (group instanceof ConsumerGroup consumerGroup && !consumerGroup.needsMetadataRefresh()) {
                if (isAffected(consumerGroup, command.names())) {
                    decision.event(new MetadataRefreshPending(group.id(), true));
                }
            }
        }
        return decision.build();
    }

    private static boolean isAffected(ConsumerGroup group, Set<String> names) {
        return group.subscribedTopics().stream().anyMatch(names::contains)
                || group.regexes().keySet().stream().anyMatch(expression -> matchesAny(expression, names));
    }

    private static boolean matchesAny(String expression, Set<String> names) {
        try {
            return names.stream().anyMatch(TopicRegex.compile(expression)::matches);
        } catch (InvalidRegularExpression e) {
            // The expression was accepted with a larger stack, or by a version with other limits. One such group must
            // not stop the others.
            return false;
        }
    }
}
