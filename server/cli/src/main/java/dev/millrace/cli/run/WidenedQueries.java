package dev.millrace.cli.run;

import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.runner.HeldParts;
import dev.millrace.pipeline.operate.runner.OperationRunner;
import dev.millrace.pipeline.operate.runner.OperationState;
import dev.millrace.pipeline.rollout.OwnWorkerRollout;
import dev.millrace.pipeline.sql.InputChange;
import dev.millrace.server.assembly.MillraceServer;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Takes the queries whose input has got wider columns back to their beginning, before a run on its own broker deploys them. The
 * stored plans differ until then, so the next run completes an interrupted attempt.
 */
record WidenedQueries(PipelinePart part, MillraceServer server, CountDownLatch stop, Console console)
        implements HeldParts {

    private static final long POLL_MS = 20;

    /** Leaves the parts held. Returns false, and changes nothing, unless all changed queries are of that kind and can be recomputed. */
    boolean rewind(RunSession session) throws InterruptedException {
        Map<String, InputChange> changes = changes();
        if (changes.isEmpty()) {
            return false;
        }
        session.open();
        server.operations().setHeld(this);
        try {
            for (String job : changes.keySet()) {
                String refusal = recompute(job, true).error();
                if (refusal != null) {
                    console.line("note: job " + part.plan().graph().name(job) + " can't be recomputed: " + refusal);
                    return false;
                }
            }
            server.connectWorker().holdAgain();
            Set<Object> cleared = new HashSet<>();
            for (Map.Entry<String, InputChange> job : changes.entrySet()) {
                console.line("job " + part.plan().graph().name(job.getKey()) + " computes its results again, since "
                        + job.getValue());
                if (!cleared.contains(job.getKey())) {
                    cleared.addAll(clear(job.getKey()));
                }
            }
            return true;
        } finally {
            server.operations().setHeld(null);
        }
    }

    /** A job that only reads the results of a changed one begins again with that. */
    private Map<String, InputChange> changes() {
        Map<String, Optional<InputChange>> all = OwnWorkerRollout.changedPlans(server.connectWorker(), part.configs());
        Map<String, InputChange> own = new LinkedHashMap<>();
        if (all.values().stream()
                .allMatch(change -> change.filter(InputChange::widens).isPresent())) {
            all.forEach((job, change) ->
                    change.filter(input -> !input.columns().isEmpty()).ifPresent(input -> own.put(job, input)));
        }
        return own;
    }

    /** Returns the jobs that begin again. */
    private Collection<?> clear(String job) throws InterruptedException {
        OperationState state = recompute(job, false);
        OperationReport report = state.report();
        if (report == null) {
            throw state.failure();
        }
        report.warnings().forEach(warning -> console.line("warning: " + warning));
        return report.figures().get("jobs") instanceof Collection<?> jobs ? jobs : List.of();
    }

    private OperationState recompute(String job, boolean dryRun) throws InterruptedException {
        OperationRunner operations = server.operations();
        OperationState state =
                operations.start(new OperationRequest(OperationRequest.Action.RECOMPUTE, job, List.of(), dryRun));
        while (state.runs()) {
            if (stop.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                operations.close();
                throw new InterruptedException("stopped while the former results were removed: run again");
            }
            state = operations.state(state.id());
        }
        return state;
    }

    @Override
    public boolean hasOwnBroker() {
        return true;
    }

    /** The run itself follows. */
    @Override
    public void runToEnd() {}
}
