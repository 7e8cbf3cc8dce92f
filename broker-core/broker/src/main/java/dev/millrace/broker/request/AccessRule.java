package dev.millrace.broker.request;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Decides which part of a request its sender may have. On a node with an authorizer, {@link ApiHandlers} passes every
 * request to its handler's rule instead of the handler. Called on a network loop; must not block.
 */
@FunctionalInterface
public interface AccessRule<Q extends AbstractRequest, R extends ApiMessage> {

    /** Handles the permitted part of a request. */
    @FunctionalInterface
    interface Next<Q extends AbstractRequest, R extends ApiMessage> {
        void handle(ApiRequest<Q> request, ResponseCallback<R> callback);
    }

    /** Handles a request and checks the sender's rights on the way. */
    @FunctionalInterface
    interface Checking<Q extends AbstractRequest, R extends ApiMessage> {
        void handle(ApiRequest<Q> request, Rights rights, ResponseCallback<R> callback);
    }

    /**
     * Answers the request, or passes all or a part of it on. An {@link org.apache.kafka.common.errors.ApiException}
     * refuses the whole request.
     */
    void enforce(ApiRequest<Q> request, Rights rights, ResponseCallback<R> callback, Next<Q, R> next);

    /** Admits every client. */
    static <Q extends AbstractRequest, R extends ApiMessage> AccessRule<Q, R> open() {
        return (request, rights, callback, next) -> next.handle(request, callback);
    }

    /** Leaves the decision to the controller, which gets the request together with its sender. */
    static <Q extends AbstractRequest, R extends ApiMessage> AccessRule<Q, R> byController() {
        return open();
    }

    /** Leaves the checks to a method of the handler: for requests whose checks and work can't be separated. */
    static <Q extends AbstractRequest, R extends ApiMessage> AccessRule<Q, R> inHandler(Checking<Q, R> handler) {
        return (request, rights, callback, next) -> handler.handle(request, rights, callback);
    }

    /** Requires the operation on the cluster. */
    static <Q extends AbstractRequest, R extends ApiMessage> AccessRule<Q, R> cluster(AclOperation operation) {
        return (request, rights, callback, next) -> {
            rights.requireOnCluster(operation);
            next.handle(request, callback);
        };
    }

    /** Requires the operation on the request's group. */
    static <Q extends AbstractRequest, R extends ApiMessage> AccessRule<Q, R> group(
            AclOperation operation, Function<Q, String> idOf) {
        return named(operation, ResourceType.GROUP, idOf);
    }

    /** Requires the operation on the request's transactional id. */
    static <Q extends AbstractRequest, R extends ApiMessage> AccessRule<Q, R> transactionalId(
            AclOperation operation, Function<Q, String> idOf) {
        return named(operation, ResourceType.TRANSACTIONAL_ID, idOf);
    }

    private static <Q extends AbstractRequest, R extends ApiMessage> AccessRule<Q, R> named(
            AclOperation operation, ResourceType type, Function<Q, String> nameOf) {
        return (request, rights, callback, next) -> {
            rights.require(operation, type, nameOf.apply(request.body()));
            next.handle(request, callback);
        };
    }
}
