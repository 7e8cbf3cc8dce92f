package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.classic.Heartbeat;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.HeartbeatRequest;

/** Handles Heartbeat (key 12). */
final class HeartbeatHandler implements ApiHandler<HeartbeatRequest, HeartbeatResponseData> {

    private final GroupContext groups;

    HeartbeatHandler(GroupContext groups) {
        this.groups = groups;
    }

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
        groups.host()
                .submit(
                        request.body().data().groupId(),
                        new HeartbeatCallback(callback),
                        open -> new Heartbeat(request.body().data(), open));
    }

    /**
     * Answers with success while the coordinator is loading: every member then gets a new session, so the client need
     * not do anything.
     */
    private record HeartbeatCallback(ResponseCallback<HeartbeatResponseData> callback)
            implements ResponseCallback<HeartbeatResponseData> {

        @Override
        public void answer(HeartbeatResponseData value) {
            callback.answer(value);
        }

        @Override
        public void fail(ApiException error) {
            if (error instanceof CoordinatorLoadInProgressException) {
                callback.answer(new HeartbeatResponseData());
            } else {
                callback.fail(error);
            }
        }
    }
}
