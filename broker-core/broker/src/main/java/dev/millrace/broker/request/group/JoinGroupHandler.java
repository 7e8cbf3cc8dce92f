package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.classic.JoinGroup;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;

/** Handles JoinGroup (key 11). The response is sent when the rebalance completes. */
record JoinGroupHandler(GroupContext groups) implements ApiHandler<JoinGroupRequest, JoinGroupResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.JOIN_GROUP;
    }

    @Override
    public AccessRule<JoinGroupRequest, JoinGroupResponseData> rule() {
        return AccessRule.group(AclOperation.READ, body -> body.data().groupId());
    }

    @Override
    public void handle(ApiRequest<JoinGroupRequest> request, ResponseCallback<JoinGroupResponseData> callback) {
        JoinGroupRequestData body = request.body().data();
        String clientId = request.clientId();
        String unique = groups.uniqueIds().get().toString();
        String newMemberId = JoinGroup.newMemberId(body.groupInstanceId(), clientId, unique);
        short version = request.version();
        // Before version 7 the protocol name can't be null.
        ResponseCallback<JoinGroupResponseData> readable =
                new MappedCallback<>(callback, answer -> new JoinGroupResponse(answer, version).data());
        groups.host()
                .submit(
                        body.groupId(),
                        readable,
                        open -> new JoinGroup(
                                body, version, clientId, request.peer().host(), newMemberId, open));
    }
}
