package dev.millrace.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.runner.OperationState;
import dev.millrace.pipeline.operate.runner.Operations;
import dev.millrace.pipeline.operate.runner.OperationsResource;
import dev.millrace.pipeline.operate.runner.Verification;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls a worker's routes for operations. */
public record OperationClient(RestClient client) implements Operations {

    private static final String ROUTES = "/deploy/operations";
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public OperationState start(OperationRequest request) {
        var body = new OperationsResource.Arguments(
                request.name(), request.tables(), request.outputs(), request.rollback(), request.dryRun());
        return RestClient.as(
                client.send("POST", ROUTES + RestClient.path(request.action().word()), body), OperationState.class);
    }

    @Override
    public OperationState state(String id) {
        try {
            return RestClient.as(client.get(ROUTES + RestClient.path("states", id)), OperationState.class);
        } catch (RestException e) {
            if (e.status() != RestException.NO_ANSWER) {
                throw e;
            }
            throw new UserError(
                    client.url()
                            + " has stopped answering: repeat the command on any worker, to join the operation or to finish it",
                    e);
        }
    }

    @Override
    public void cancel(String id) {
        client.send("DELETE", ROUTES + RestClient.path("states", id), null, CANCEL_TIMEOUT);
    }

    /** @throws UserError if the worker has no operations */
    @Override
    public List<OperationState> running(String name) {
        JsonNode running = client.find(ROUTES + RestClient.path("running", name))
                .orElseThrow(() -> {
                    client.requireMillrace("this command");
                    return new UserError(
                            client.url() + " runs an older Millrace, which lacks this command: upgrade the worker");
                });
        return List.of(RestClient.as(running, OperationState[].class));
    }

    /** Returns nothing also for a worker without operations. */
    public Optional<Verification> lastVerification(String name) {
        return client.find(ROUTES + RestClient.path("verifications", name))
                .map(last -> RestClient.as(last, OperationsResource.Last.class).verification());
    }
}
