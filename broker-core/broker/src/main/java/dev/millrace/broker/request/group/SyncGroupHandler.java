package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.classic.SyncGroup;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles SyncGroup (key 14). The response is sent when the group leader has sent the assignment. */
record SyncGroupHandler(GroupContext groups) implements CheckingHandler<SyncGroupRequest, SyncGroupResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.SYNC_GROUP;
    }

    /** From version 5 on the protocol type and name are mandatory (KIP-559). */
    @Override
    public void handle(
            ApiRequest<SyncGroupRequest> request, Rights rights, ResponseCallback<SyncGroupResponseData> callback) {
        if (!request.body().areMandatoryProtocolTypeAndNamePresent()) {
            callback.fail(
                    new InconsistentGroupProtocolException("The request has no protocol type or no protocol name."));
            return;
        }
        rights.require(
                AclOperation.READ, ResourceType.GROUP, request.body().data().groupId());
        groups.host()
                .submit(
                        request.body().data().groupId(),
                        callback,
                        open -> new SyncGroup(request.body().data(), open));
    }
}
