package dev.millrace.broker.authorizer;

import dev.millrace.broker.metadata.quorum.kraft.ControllerHost;
import dev.millrace.broker.metadata.quorum.kraft.ImageLoader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.metadata.authorizer.AclMutator;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;

/**
 * Stores an authorizer's changes through this node's controller. Answers only when they have come back in an image, so
 * that the next forwarded request meets them. Any thread.
 */
record QuorumAclStore(ControllerHost host, ImageLoader images) implements AclMutator {

    @Override
    public CompletableFuture<List<AclCreateResult>> createAcls(
            ControllerRequestContext context, List<AclBinding> acls) {
        return host.controller().createAcls(context, acls).thenCompose(this::whenInEffect);
    }

    @Override
    public CompletableFuture<List<AclDeleteResult>> deleteAcls(
            ControllerRequestContext context, List<AclBindingFilter> filters) {
        return host.controller().deleteAcls(context, filters).thenCompose(this::whenInEffect);
    }

    private <T> CompletableFuture<T> whenInEffect(T results) {
        return images.whenCommittedIsLoaded().thenApply(loaded -> results);
    }
}
