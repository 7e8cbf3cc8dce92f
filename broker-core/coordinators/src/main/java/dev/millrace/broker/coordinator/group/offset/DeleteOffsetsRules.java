package dev.millrace.broker.coordinator.group.offset;

import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Decides {@link DeleteOffsets}. Refuses topics that members are subscribed to. */
record DeleteOffsetsRules(Groups groups) {

    Decision<GroupEvent> decide(DeleteOffsets command) {
        OffsetDeleteRequestData request = command.request();
        Group group = groups.get(request.groupId());
        Errors error = check(request, group);
        if (group == null || error != Errors.NONE) {
            return Decision.answer(command.callback(), new OffsetDeleteResponseData().setErrorCode(error.code()));
        }
        Decision.Builder<GroupEvent> decision = Decision.builder();
        OffsetDeleteResponseData answer = new OffsetDeleteResponseData();
        Predicate<String> subscription = group.subscription();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            boolean subscribed = subscription.test(topic.name());
            OffsetDeleteResponseTopic topicAnswer = new OffsetDeleteResponseTopic().setName(topic.name());
            for (OffsetDeleteRequestPartition requested : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.name(), requested.partitionIndex());
                if (!subscribed && groups.offsets().has(group.id(), partition)) {
                    decision.event(new OffsetRemoved(group.id(), partition));
                }
                topicAnswer
                        .partitions()
                        .add(new OffsetDeleteResponsePartition()
                                .setPartitionIndex(requested.partitionIndex())
                                .setErrorCode((subscribed ? Errors.GROUP_SUBSCRIBED_TO_TOPIC : Errors.NONE).code()));
            }
            answer.topics().add(topicAnswer);
        }
        return decision.answer(command.callback(), answer).build();
    }

    /** Refuses groups with members whose subscriptions are unknown, because the members are not consumers. */
    private static Errors check(OffsetDeleteRequestData request, @Nullable Group group) {
        if (request.groupId().isEmpty()) {
            return Errors.INVALID_GROUP_ID;
        }
        if (group == null || !group.commitsOffsets()) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        return group.isEmpty() || group.hasKnownSubscriptions() ? Errors.NONE : Errors.NON_EMPTY_GROUP;
    }
}
