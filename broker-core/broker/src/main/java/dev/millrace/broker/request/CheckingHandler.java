package dev.millrace.broker.request;

import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * A handler that checks rights itself, at the place where it looks up each topic, group or transaction. For requests
 * whose resources succeed or fail one by one.
 */
public interface CheckingHandler<Q extends AbstractRequest, R extends ApiMessage> extends ApiHandler<Q, R> {

    void handle(ApiRequest<Q> request, Rights rights, ResponseCallback<R> callback);

    @Override
    default AccessRule<Q, R> rule() {
        return AccessRule.inHandler(this::handle);
    }

    @Override
    default void handle(ApiRequest<Q> request, ResponseCallback<R> callback) {
        handle(request, Rights.ALL, callback);
    }
}
