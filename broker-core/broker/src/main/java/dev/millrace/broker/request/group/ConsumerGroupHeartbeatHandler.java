package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.consumer.ConsumerGroupHeartbeat;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles ConsumerGroupHeartbeat (key 68). */
record ConsumerGroupHeartbeatHandler(GroupContext groups)
        implements CheckingHandler<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public void handle(
            ApiRequest<ConsumerGroupHeartbeatRequest> request,
            Rights rights,
            ResponseCallback<ConsumerGroupHeartbeatResponseData> callback) {
        ConsumerGroupHeartbeatRequestData body = request.body().data();
        groups.requireConsumerProtocol();
        rights.require(AclOperation.READ, ResourceType.GROUP, body.groupId());
        if (body.subscribedTopicNames() != null) {
            body.subscribedTopicNames()
                    .forEach(topic -> rights.require(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        }
        Predicate<String> describable = rights.areChecked()
                ? topic -> rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.TOPIC, topic)
                : null;
        String newMemberId = groups.uniqueIds().get().toString();
        groups.host()
                .submit(
                        body.groupId(),
                        callback,
                        open -> new ConsumerGroupHeartbeat(
                                body,
                                request.version(),
                                request.clientId(),
                                request.peer().host(),
                                newMemberId,
                                describable,
                                open));
    }
}
