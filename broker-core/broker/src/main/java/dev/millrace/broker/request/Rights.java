package dev.millrace.broker.request;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.jspecify.annotations.Nullable;

/** The rights of a request's sender. Every question goes to the current ACLs. Immutable; any thread. */
public final class Rights {

    /** The rights of every client of a node without an authorizer. */
    public static final Rights ALL = new Rights(null);

    private record Sender(AccessPolicy policy, AuthorizableRequestContext request) {}

    private final @Nullable Sender sender;

    private Rights(@Nullable Sender sender) {
        this.sender = sender;
    }

    public static Rights of(AccessPolicy policy, AuthorizableRequestContext request) {
        return new Rights(new Sender(policy, request));
    }

    /** Returns whether an authorizer is configured. */
    public boolean areChecked() {
        return sender != null;
    }

    /** Asks about a resource that the client has named. A refusal goes to the audit log. */
    public boolean allows(AclOperation operation, ResourceType type, String name) {
        return ask(operation, type, name, true);
    }

    /** Asks without an entry in the audit log: for listings, and where another right may still permit the request. */
    public boolean allowsQuietly(AclOperation operation, ResourceType type, String name) {
        return ask(operation, type, name, false);
    }

    public boolean allowsOnCluster(AclOperation operation) {
        return allows(operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    public boolean allowsOnClusterQuietly(AclOperation operation) {
        return allowsQuietly(operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    /** Returns whether the operation is allowed on at least one resource of the type. */
    public boolean allowsAny(AclOperation operation, ResourceType type) {
        return sender == null || sender.policy.allowsAny(sender.request, operation, type);
    }

    /**
     * Returns {@link #allows} as a predicate that asks once for each name, so that a refusal is logged once. For one
     * thread at a time.
     */
    public Predicate<String> permitted(AclOperation operation, ResourceType type) {
        if (sender == null) {
            return name -> true;
        }
        Map<String, Boolean> decided = new HashMap<>();
        Function<String, Boolean> decide = name -> allows(operation, type, name);
        return name -> decided.computeIfAbsent(name, decide);
    }

    /** @throws org.apache.kafka.common.errors.AuthorizationException the one for the type, if the right is missing */
    public void require(AclOperation operation, ResourceType type, String name) {
        if (!allows(operation, type, name)) {
            throw refusal(type).exception();
        }
    }

    /** @throws ClusterAuthorizationException if the right is missing */
    public void requireOnCluster(AclOperation operation) {
        if (!allowsOnCluster(operation)) {
            throw new ClusterAuthorizationException("This request needs " + operation + " on the cluster.");
        }
    }

    /** Returns the allowed operations on a resource, as the bit field of responses (KIP-430). */
    public int operations(ResourceType type, String name) {
        int bits = 0;
        for (AclOperation operation : operationsOf(type)) {
            if (allowsQuietly(operation, type, name)) {
                bits |= 1 << operation.code();
            }
        }
        return bits;
    }

    /** Returns the allowed operations on the cluster; none for a sender that may not describe it. */
    public int clusterOperations() {
        return allowsOnClusterQuietly(AclOperation.DESCRIBE)
                ? operations(ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                : 0;
    }

    /** Returns the error for a missing right on a resource of the type. */
    public static Errors refusal(ResourceType type) {
        return switch (type) {
            case TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            case TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            default -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    private boolean ask(AclOperation operation, ResourceType type, String name, boolean logged) {
        return sender == null
                || sender.policy.allows(
                        sender.request,
                        new Action(operation, new ResourcePattern(type, name, PatternType.LITERAL), 1, logged, logged));
    }

    private static List<AclOperation> operationsOf(ResourceType type) {
        return switch (type) {
            case TOPIC -> AuthorizedOperations.TOPIC;
            case GROUP -> AuthorizedOperations.GROUP;
            case CLUSTER -> AuthorizedOperations.CLUSTER;
            default -> throw new IllegalArgumentException("No response lists the operations of " + type);
        };
    }
}
