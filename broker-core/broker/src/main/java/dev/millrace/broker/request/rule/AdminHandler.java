package dev.millrace.broker.request.rule;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.BrokerContext;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;

/** A handler of a standalone node, for a request that a cluster node forwards to its controller. Both check the same rule. */
public interface AdminHandler<Q extends AbstractRequest, R extends ApiMessage> extends ApiHandler<Q, R> {

    BrokerContext context();

    @Override
    default AccessRule<Q, R> rule() {
        return AdminRules.of(key(), context()::image);
    }
}
