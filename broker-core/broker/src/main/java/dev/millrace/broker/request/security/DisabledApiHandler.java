package dev.millrace.broker.request.security;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * Answers every request of an API key with the same error, because the feature is disabled. As with Apache Kafka,
 * clients handle the error; a closed connection would not tell them the reason.
 */
final class DisabledApiHandler implements ApiHandler<AbstractRequest, ApiMessage> {

    private final ApiKeys key;
    private final Errors error;
    private final String reason;

    private DisabledApiHandler(ApiKeys key, Errors error, String reason) {
        this.key = key;
        this.error = error;
        this.reason = reason;
    }

    /** Returns the handlers for ACL requests, on a node without an authorizer. */
    static List<ApiHandler<?, ?>> ofAcls() {
        String access = "No Authorizer is configured on the broker";
        return List.of(
                new DisabledApiHandler(ApiKeys.DESCRIBE_ACLS, Errors.SECURITY_DISABLED, access),
                new DisabledApiHandler(ApiKeys.CREATE_ACLS, Errors.SECURITY_DISABLED, access),
                new DisabledApiHandler(ApiKeys.DELETE_ACLS, Errors.SECURITY_DISABLED, access));
    }

    @Override
    public ApiKeys key() {
        return key;
    }

    @Override
    public AccessRule<AbstractRequest, ApiMessage> rule() {
        return AccessRule.cluster(AclOperation.ALTER);
    }

    @Override
    public void handle(ApiRequest<AbstractRequest> request, ResponseCallback<ApiMessage> callback) {
        callback.fail(error.exception(reason));
    }
}
