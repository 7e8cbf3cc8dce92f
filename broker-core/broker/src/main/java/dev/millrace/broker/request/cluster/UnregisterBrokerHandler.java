package dev.millrace.broker.request.cluster;

import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.UnregisterBrokerRequest;

/**
 * Handles UnregisterBroker (key 64), which removes the registration of a stopped broker. It always fails, because this
 * broker is the only one and is running.
 */
record UnregisterBrokerHandler(BrokerContext context)
        implements AdminHandler<UnregisterBrokerRequest, UnregisterBrokerResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.UNREGISTER_BROKER;
    }

    @Override
    public void handle(
            ApiRequest<UnregisterBrokerRequest> request, ResponseCallback<UnregisterBrokerResponseData> callback) {
        int id = request.body().data().brokerId();
        if (context.image().broker(id) == null) {
            throw new BrokerIdNotRegisteredException("Broker ID " + id + " is not currently registered");
        }
        throw new InvalidRequestException("Broker " + id + " is running: it can't be unregistered.");
    }
}
