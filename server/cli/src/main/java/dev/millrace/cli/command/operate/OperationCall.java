package dev.millrace.cli.command.operate;

import dev.millrace.cli.client.OperationClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.cli.command.ErrorLine;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Prompts;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.run.Console;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.runner.OperationState;
import dev.millrace.pipeline.operate.runner.Operations;
import dev.millrace.server.logging.StopHook;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Takes an operation from its dry run, over the user's consent and its progress, to its report. One thread. */
public record OperationCall(Invocation invocation, Operations operations) {

    private static final long POLL_MS_MIN = 10;
    private static final long POLL_MS_MAX = 400;

    /** Runs an operation, and returns its report as a command's result. */
    public Result run(OperationRequest request) throws UsageException, InterruptedException {
        return result(request, report(request));
    }

    static Result result(OperationRequest request, OperationReport report) {
        List<String> lines = new ArrayList<>(report.lines());
        if (request.dryRun()) {
            lines.add("dry run: nothing is changed");
        }
        return new Result(report, lines, report.succeeded() ? 0 : 1);
    }

    /** Joins an equal operation that runs. Otherwise, a change without {@code --yes} begins with a dry run, and asks if that destroys data. */
    public OperationReport report(OperationRequest request) throws UsageException, InterruptedException {
        for (OperationState running : operations.running(request.name())) {
            if (running.request().equals(request)) {
                invocation.progress("joining the " + request.label() + " that is running");
                return follow(running, false);
            }
        }
        if (request.changes() && !invocation.has("yes")) {
            OperationReport plan = follow(operations.start(request.asDryRun()), true);
            if (plan.destroys() != null) {
                Prompts.confirm(invocation, plan.lines(), plan.destroys());
            } else if (!plan.succeeded()) {
                return plan; // The real one might get further, and destroy data without consent.
            }
        }
        return follow(operations.start(request), true);
    }

    /** Runs an operation without asking. */
    public OperationReport agreed(OperationRequest request) throws InterruptedException {
        return follow(operations.start(request), true);
    }

    private OperationReport follow(OperationState first, boolean isOwn) throws InterruptedException {
        var console = new Console(invocation.err(), Boolean.getBoolean("millrace.terminal"));
        var follows = new AtomicBoolean(true);
        if (operations instanceof OperationClient) { // An operation of this process ends with its server.
            StopHook.add(() -> {
                if (follows.get()) {
                    leave(first, isOwn, console);
                }
            });
        }
        OperationState state = first;
        try {
            for (long pauseMs = POLL_MS_MIN; state.runs(); pauseMs = Math.min(pauseMs + POLL_MS_MIN, POLL_MS_MAX)) {
                if (!state.progress().isEmpty()) {
                    console.progress(state.progress(), System.currentTimeMillis());
                }
                Thread.sleep(pauseMs);
                state = operations.state(state.id());
            }
        } finally {
            follows.set(false);
            console.clearProgress();
        }
        if (state.report() == null) {
            throw state.failure();
        }
        return state.report();
    }

    /** At Ctrl-C, a change goes on: half of it would leave parts stopped. */
    private void leave(OperationState state, boolean isOwn, Console console) {
        if (state.request().changes() || !isOwn) {
            console.line("the " + state.request().label()
                    + " goes on: the same command joins it, and millrace cancel ends it");
            return;
        }
        try {
            console.clearProgress();
            operations.cancel(state.id());
        } catch (RestException e) {
            ErrorLine.print(invocation.err(), e);
        }
    }
}
