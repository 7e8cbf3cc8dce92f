package dev.millrace.broker.request.security;

import dev.millrace.broker.config.SecuritySettings;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;

/** Refuses SaslHandshake (key 17) and SaslAuthenticate (key 36) outside a login. A connection answers those of its login itself. */
record SaslHandler(ApiKeys key) implements ApiHandler<AbstractRequest, ApiMessage> {

    @Override
    public AccessRule<AbstractRequest, ApiMessage> rule() {
        return AccessRule.open();
    }

    @Override
    public void handle(ApiRequest<AbstractRequest> request, ResponseCallback<ApiMessage> callback) {
        callback.fail(Errors.ILLEGAL_SASL_STATE.exception(
                SecuritySettings.usesSasl(request.securityProtocol())
                        ? "SaslAuthenticate request received after successful authentication"
                        : "The listener does not authenticate its clients."));
    }
}
