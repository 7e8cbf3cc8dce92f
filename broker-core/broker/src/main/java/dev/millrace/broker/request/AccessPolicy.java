package dev.millrace.broker.request;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/** Port to the authorizer. Handlers ask through {@link Rights}. Must not block. Any thread. */
public interface AccessPolicy {

    /** Returns whether the request's sender may perform the action. */
    boolean allows(AuthorizableRequestContext request, Action action);

    /** Returns whether the request's sender may perform the operation on at least one resource of the type. */
    boolean allowsAny(AuthorizableRequestContext request, AclOperation operation, ResourceType type);
}
