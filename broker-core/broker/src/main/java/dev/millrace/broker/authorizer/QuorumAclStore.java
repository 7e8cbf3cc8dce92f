package dev.millrace.broker.authorizer;

import dev.millrace.broker.metadata.quorum.kraft.ControllerHost;
import dev.millrace.broker.metadata.quorum.kraft.ImageLoader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.metadata.authorizer.AclMutator;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;

/**
 * Stores an authorizer's changes through this node's controller. Answers only when they have come back in an image, so
 * that the next forwarded request meets them. Any thread.
 */
record QuorumAclStore(ControllerHost host, ImageLoader images, IntSupplier aclCount) implements AclMutator {

    /** Kafka's controller compares every filter with every ACL, and elects no leader meanwhile. This many take seconds. */
    private static final long COMPARISONS_MAX = 20_000_000;

    @Override
    public CompletableFuture<List<AclCreateResult>> createAcls(
            ControllerRequestContext context, List<AclBinding> acls) {
        return host.controller().createAcls(context, acls).thenCompose(this::whenInEffect);
    }

    @Override
    public CompletableFuture<List<AclDeleteResult>> deleteAcls(
            ControllerRequestContext context, List<AclBindingFilter> filters) {
        long filtersMax = Math.max(1, COMPARISONS_MAX / Math.max(1, aclCount.getAsInt()));
        if (filters.size() > filtersMax) {
            return CompletableFuture.failedFuture(new InvalidRequestException("The request has " + filters.size()
                    + " filters, which would stall a controller with this many ACLs: send " + filtersMax
                    + " at most."));
        }
        return host.controller().deleteAcls(context, filters).thenCompose(this::whenInEffect);
    }

    private <T> CompletableFuture<T> whenInEffect(T results) {
        return images.whenCommittedIsLoaded().thenApply(loaded -> results);
    }
}
