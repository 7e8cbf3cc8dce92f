package dev.millrace.broker.request;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Objects;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;

/** Puts a handler behind its rule. Any thread. */
record GuardedHandler<Q extends AbstractRequest, R extends ApiMessage>(
        ApiKeys key, boolean isAdvertised, AccessRule<Q, R> rule, AccessRule.Next<Q, R> next, AccessPolicy policy)
        implements ApiHandler<Q, R> {

    static <Q extends AbstractRequest, R extends ApiMessage> ApiHandler<Q, R> of(
            ApiHandler<Q, R> handler, AccessPolicy policy) {
        AccessRule<Q, R> rule = Objects.requireNonNull(handler.rule(), () -> handler.key() + " has no access rule");
        return new GuardedHandler<>(handler.key(), handler.isAdvertised(), rule, handler::handle, policy);
    }

    @Override
    public void handle(ApiRequest<Q> request, ResponseCallback<R> callback) {
        rule.enforce(request, Rights.of(policy, request), callback, next);
    }
}
