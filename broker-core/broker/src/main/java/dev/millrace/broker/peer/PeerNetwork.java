package dev.millrace.broker.peer;

import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** Port for requests to other nodes. Requests don't wait for each other, and may arrive in any order. Any thread. */
public interface PeerNetwork {

    /**
     * Sends a request in the highest version that both nodes support.
     *
     * @param callback runs on any thread. It fails with {@link ConnectionRefusedException}, another network error, a timeout or an unsupported
     *     version; after the second and third, the request may still take effect.
     */
    <R extends AbstractResponse> void send(
            Node to, AbstractRequest.Builder<?> request, long timeoutMs, ResponseCallback<R> callback);

    /** Like {@link #send}, but lends the fetched records instead of copying them. */
    default void fetch(
            Node to,
            AbstractRequest.Builder<FetchRequest> request,
            long timeoutMs,
            ResponseCallback<Fetched> callback) {
        this.<FetchResponse>send(
                to,
                request,
                timeoutMs,
                ResponseCallback.of(
                        response -> callback.answer(new Fetched(response.data(), () -> {})), callback::fail));
    }

    /** Finds out whether the node's port accepts connections, whatever its security. Fails like {@link #send}. */
    default void probe(Node to, long timeoutMs, ResponseCallback<Boolean> callback) {
        send(
                to,
                new ApiVersionsRequest.Builder(),
                timeoutMs,
                ResponseCallback.of(response -> callback.answer(true), callback::fail));
    }

    /** Returns a port whose requests and responses are counted. A network without a wire counts nothing. */
    default PeerNetwork countedIn(PeerTraffic traffic) {
        return this;
    }

    /** @param release must run once, after the last use of the records */
    record Fetched(FetchResponseData response, Runnable release) {}
}
