package dev.millrace.broker.request.security;

import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metadata.command.AlterScramCredentials;
import dev.millrace.broker.metadata.command.CreateAcls;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterUserScramCredentialsRequest;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.server.authorizer.AclCreateResult;

/** Stores users and ACLs in the node's own name. Each call is one atomic write, and fails with the first refusal. Any thread. */
public interface AccessStore {

    CompletableFuture<Void> addUsers(List<FirstAccess.User> users);

    CompletableFuture<Void> addAcls(List<AclBinding> acls);

    private static <R> ResponseCallback<R> completing(CompletableFuture<R> future) {
        return ResponseCallback.of(future::complete, future::completeExceptionally);
    }

    private static void requireNone(Stream<? extends ApiException> errors) {
        errors.findFirst().ifPresent(error -> {
            throw error;
        });
    }

    /** Needs no login, since the controller is part of the node. */
    record Standalone(MetadataService metadata) implements AccessStore {

        @Override
        public CompletableFuture<Void> addUsers(List<FirstAccess.User> users) {
            var stored = new CompletableFuture<List<AlterScramCredentials.Outcome>>();
            metadata.submit(new AlterScramCredentials(
                    users.stream()
                            .map(user -> AlterUserScramCredentialsHandler.change(user.upsertion()))
                            .toList(),
                    completing(stored)));
            return stored.thenAccept(
                    outcomes -> requireNone(outcomes.stream().flatMap(outcome -> Stream.ofNullable(outcome.error()))));
        }

        @Override
        public CompletableFuture<Void> addAcls(List<AclBinding> acls) {
            var stored = new CompletableFuture<List<AclCreateResult>>();
            metadata.submit(new CreateAcls(acls, completing(stored)));
            return stored.thenAccept(
                    results -> requireNone(results.stream().flatMap(result -> result.exception().stream())));
        }
    }

    /** Needs ALTER on the cluster for the node's principal on the controller listener. */
    record InCluster(ControllerChannel controller) implements AccessStore {
        private static final long TIMEOUT_MS = 30_000;

        @Override
        public CompletableFuture<Void> addUsers(List<FirstAccess.User> users) {
            return send(new AlterUserScramCredentialsRequest.Builder(new AlterUserScramCredentialsRequestData()
                    .setUpsertions(
                            users.stream().map(FirstAccess.User::upsertion).toList())));
        }

        @Override
        public CompletableFuture<Void> addAcls(List<AclBinding> acls) {
            return send(new CreateAclsRequest.Builder(new CreateAclsRequestData()
                    .setCreations(
                            acls.stream().map(CreateAclsRequest::aclCreation).toList())));
        }

        private CompletableFuture<Void> send(AbstractRequest.Builder<?> request) {
            var answered = new CompletableFuture<AbstractResponse>();
            controller.send(request, TIMEOUT_MS, completing(answered));
            return answered.thenAccept(response -> requireNone(response.errorCounts().keySet().stream()
                    .filter(error -> error != Errors.NONE)
                    .map(Errors::exception)));
        }
    }
}
