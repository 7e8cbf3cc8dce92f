package dev.millrace.broker.request;

import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * Handles the requests of one API key. Called on a network loop; must not block. The callback may be answered later and
 * from any thread: with the response, or with an error that concerns the whole request, which the request's own
 * {@code getErrorResponse} converts.
 */
public interface ApiHandler<Q extends AbstractRequest, R extends ApiMessage> {

    ApiKeys key();

    /** Returns whether ApiVersions lists the key. Requests for keys that are not listed are handled too. */
    default boolean isAdvertised() {
        return true;
    }

    /** Returns the rights that a request needs. Called once, and only on a node with an authorizer. */
    AccessRule<Q, R> rule();

    /** Handles a request that the rule has passed on, or any request on a node without an authorizer. */
    void handle(ApiRequest<Q> request, ResponseCallback<R> callback);
}
