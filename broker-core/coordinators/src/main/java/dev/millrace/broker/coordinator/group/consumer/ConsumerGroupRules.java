package dev.millrace.broker.coordinator.group.consumer;

import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;

/**
 * Decides commands about groups of the consumer protocol, by handing each to the class with its rules. Changes nothing.
 */
public final class ConsumerGroupRules {

    private final ConsumerGroupHeartbeatRules heartbeat;
    private final DescribeConsumerGroupsRules describe;
    private final TopicsChangedRules topicsChanged;
    private final ConsumerGroupTimerRules timers;

    public ConsumerGroupRules(Groups groups, GroupConfig config) {
        heartbeat = new ConsumerGroupHeartbeatRules(groups, config);
        describe = new DescribeConsumerGroupsRules(groups, config);
        topicsChanged = new TopicsChangedRules(groups);
        timers = new ConsumerGroupTimerRules(groups, config);
    }

    public Decision<GroupEvent> decide(ConsumerGroupCommand command, long nowMs) {
        if (command instanceof ConsumerGroupHeartbeat request) {
            return heartbeat.decide(request, nowMs);
        } else if (command instanceof DescribeConsumerGroups request) {
            return describe.decide(request);
        } else if (command instanceof TopicsChanged change) {
            return topicsChanged.decide(change);
        } else if (command instanceof ExpireConsumerSession timer) {
            return timers.decide(timer, nowMs);
        } else if (command instanceof ExpireRevocation timer) {
            return timers.decide(timer, nowMs);
        } else if (command instanceof ExpireRejoin timer) {
            return timers.decide(timer, nowMs);
        } else if (command instanceof ExpireClassicSync timer) {
            return timers.decide(timer, nowMs);
        }
        throw new IllegalArgumentException("no rule for " + command);
    }
}
