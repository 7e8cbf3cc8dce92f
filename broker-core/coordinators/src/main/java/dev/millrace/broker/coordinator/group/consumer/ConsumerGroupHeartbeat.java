package dev.millrace.broker.coordinator.group.consumer;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.jspecify.annotations.Nullable;

/**
 * A consumer joins a group, stays in it or leaves it, and gets its assignment (ConsumerGroupHeartbeat, key 68;
 * KIP-848). A field that is missing in the request keeps its last value.
 *
 * @param version from 1 on, clients create their member ids themselves (KIP-1082)
 * @param clientHost in Kafka's form: {@code /127.0.0.1}
 * @param newMemberId a unique id, for a client that has none yet
 * @param describable tells which topics the sender may find by a regular expression; null without an authorizer
 */
public record ConsumerGroupHeartbeat(
        ConsumerGroupHeartbeatRequestData request,
        short version,
        String clientId,
        String clientHost,
        String newMemberId,
        @Nullable Predicate<String> describable,
        ResponseCallback<ConsumerGroupHeartbeatResponseData> callback)
        implements ConsumerGroupCommand {

    /** Returns the member id of the client: its own, or the new one. */
    String memberId() {
        return request.memberId().isEmpty() ? newMemberId : request.memberId();
    }
}
