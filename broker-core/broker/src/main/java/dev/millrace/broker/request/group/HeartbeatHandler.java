package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.classic.Heartbeat;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.HeartbeatRequest;

/** Handles Heartbeat (key 12). */
record HeartbeatHandler(GroupContext groups) implements ApiHandler<HeartbeatRequest, HeartbeatResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.HEARTBEAT;
    }

    @Override
    public AccessRule<HeartbeatRequest, HeartbeatResponseData> rule() {
        return AccessRule.group(AclOperation.READ, body -> body.data().groupId());
    }

    @Override
    public void handle(ApiRequest<HeartbeatRequest> request, ResponseCallback<HeartbeatResponseData> callback) {
        HeartbeatRequestData data = request.body().data();
        ResponseCallback<HeartbeatResponseData> lenient =
                ResponseCallback.of(callback::answer, error -> fail(callback, error));
        groups.host().submit(data.groupId(), lenient, open -> new Heartbeat(data, open));
    }

    /**
     * Answers with success while the coordinator is loading: every member then gets a new session, so the client need
     * not do anything.
     */
    private static void fail(ResponseCallback<HeartbeatResponseData> callback, ApiException error) {
        if (error instanceof CoordinatorLoadInProgressException) {
            callback.answer(new HeartbeatResponseData());
        } else {
            callback.fail(error);
        }
    }
}
