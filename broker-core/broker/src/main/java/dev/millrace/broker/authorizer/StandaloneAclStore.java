package dev.millrace.broker.authorizer;

import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metadata.command.CreateAcls;
import dev.millrace.broker.metadata.command.DeleteAcls;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.metadata.authorizer.AclMutator;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;

/** Stores an authorizer's changes in the metadata of a standalone node. They are in effect when it answers. Any thread. */
record StandaloneAclStore(MetadataService metadata) implements AclMutator {

    @Override
    public CompletableFuture<List<AclCreateResult>> createAcls(
            ControllerRequestContext context, List<AclBinding> acls) {
        CompletableFuture<List<AclCreateResult>> results = new CompletableFuture<>();
        metadata.submit(new CreateAcls(acls, ResponseCallback.of(results::complete, results::completeExceptionally)));
        return results;
    }

    @Override
    public CompletableFuture<List<AclDeleteResult>> deleteAcls(
            ControllerRequestContext context, List<AclBindingFilter> filters) {
        CompletableFuture<List<AclDeleteResult>> results = new CompletableFuture<>();
        metadata.submit(
                new DeleteAcls(filters, ResponseCallback.of(results::complete, results::completeExceptionally)));
        return results;
    }
}
