package dev.millrace.cli.command.operate;

import dev.millrace.cli.client.OperationClient;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.pipeline.operate.runner.OperationState;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** {@code millrace cancel}: ends the running operations of a pipeline. */
public final class CancelCommand extends RestCommand {

    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_MS = 200;

    record Outcome(String id, boolean ended, String message) {}

    public CancelCommand() {
        super(
                "cancel",
                "NAME",
                "Cancels the running verify, repair, reload or recompute of a deployed pipeline. The status is 0 only if it has ended.");
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        String name = invocation.requiredArgument("NAME");
        var operations = new OperationClient(client);
        List<Outcome> outcomes = new ArrayList<>();
        for (OperationState running : operations.running(name)) {
            outcomes.add(cancel(operations, running.id()));
        }
        if (outcomes.isEmpty()) {
            throw new UserError("no operation is running on '" + name + "': millrace get lists the pipelines");
        }
        return new Result(
                Map.of("operations", outcomes),
                outcomes.stream().map(Outcome::message).toList(),
                outcomes.stream().allMatch(Outcome::ended) ? 0 : 1);
    }

    private static Outcome cancel(OperationClient operations, String id) throws InterruptedException {
        try {
            operations.cancel(id);
        } catch (RestException e) {
            return new Outcome(id, false, String.valueOf(e.getMessage()));
        }
        Deadline deadline = Deadline.after(END_TIMEOUT);
        OperationState state = operations.state(id);
        while (state.runs() && !deadline.hasPassed()) {
            Thread.sleep(POLL_MS);
            state = operations.state(id);
        }
        String subject = "the " + state.request().label();
        return state.runs()
                ? new Outcome(
                        id,
                        false,
                        subject + " is " + state.progress()
                                + "; its parts start again once the database answers or times out")
                : new Outcome(id, true, Objects.requireNonNullElse(state.error(), subject + " has finished already"));
    }
}
