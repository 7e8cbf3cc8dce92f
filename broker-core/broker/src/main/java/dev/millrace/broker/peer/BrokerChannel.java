package dev.millrace.broker.peer;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;

/** Sends requests to brokers by their id, on the inter-broker listener. Any thread. */
public record BrokerChannel(PeerNetwork network, Supplier<ClusterImage> image, String listener) {

    public <R extends AbstractResponse> void send(
            int broker, AbstractRequest.Builder<?> request, long timeoutMs, ResponseCallback<R> callback) {
        addressOf(broker, callback).ifPresent(address -> network.send(address, request, timeoutMs, callback));
    }

    public void fetch(
            int broker,
            AbstractRequest.Builder<FetchRequest> request,
            long timeoutMs,
            ResponseCallback<PeerNetwork.Fetched> callback) {
        addressOf(broker, callback).ifPresent(address -> network.fetch(address, request, timeoutMs, callback));
    }

    private Optional<Node> addressOf(int broker, ResponseCallback<?> callback) {
        Node address = image.get().address(broker, listener);
        if (address == null) {
            callback.fail(new NetworkException("Broker " + broker + " has no listener " + listener
                    + ": give all brokers the same inter.broker.listener.name."));
        }
        return Optional.ofNullable(address);
    }
}
