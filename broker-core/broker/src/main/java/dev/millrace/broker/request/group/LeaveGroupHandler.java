package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.classic.LeaveGroup;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;

/** Handles LeaveGroup (key 13). Before version 3 a request has one member, whose error is the response. */
record LeaveGroupHandler(GroupContext groups) implements ApiHandler<LeaveGroupRequest, LeaveGroupResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.LEAVE_GROUP;
    }

    @Override
    public AccessRule<LeaveGroupRequest, LeaveGroupResponseData> rule() {
        return AccessRule.group(AclOperation.READ, body -> body.data().groupId());
    }

    @Override
    public void handle(ApiRequest<LeaveGroupRequest> request, ResponseCallback<LeaveGroupResponseData> callback) {
        LeaveGroupRequestData body = request.body().normalizedData();
        ResponseCallback<LeaveGroupResponseData> readable =
                new MappedCallback<>(callback, answer -> new LeaveGroupResponse(answer, request.version()).data());
        groups.host().submit(body.groupId(), readable, open -> new LeaveGroup(body, open));
    }
}
