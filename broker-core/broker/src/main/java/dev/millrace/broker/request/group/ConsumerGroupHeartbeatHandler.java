package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.consumer.ConsumerGroupHeartbeat;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;

/** Handles ConsumerGroupHeartbeat (key 68). */
final class ConsumerGroupHeartbeatHandler
        implements ApiHandler<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponseData> {

    private final GroupContext groups;

    ConsumerGroupHeartbeatHandler(GroupContext groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public AccessRule<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponseData> rule() {
        return AccessRule.cluster(AclOperation.CLUSTER_ACTION);
    }

    @Override
    public void handle(
            ApiRequest<ConsumerGroupHeartbeatRequest> request,
            ResponseCallback<ConsumerGroupHeartbeatResponseData> callback) {
        ConsumerGroupHeartbeatRequestData body = request.body().data();
        groups.requireConsumerProtocol();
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
                                open));
    }
}
