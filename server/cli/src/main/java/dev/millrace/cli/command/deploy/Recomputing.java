package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.OperationClient;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.operate.OperationCall;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.rows.contract.problem.Code;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Option;

/**
 * A rollout with {@code --recompute}. The deployed configs tell the old rows, so these are retired before the rollout, during which the parts stay
 * stopped.
 *
 * @param whole the name that stands for all of its jobs
 * @param declared the parts with their lines; none for a rollback
 */
record Recomputing(String whole, List<DeclaredConnector> declared, Rollout rollout) {

    interface Rollout {
        ApplyReport send(boolean dryRun) throws UsageException;

        /** Returns the topics that a job reads after its change, as far as they are known. */
        Collection<String> inputs(Change job);

        /** Returns the topics that the jobs write after the rollout, unless they have written them before. */
        List<String> outputs();
    }

    static Option option() {
        return Command.flag(
                "recompute",
                "Clear the state and the results of the changed job, or else of all jobs, and compute them again.");
    }

    Result run(Invocation invocation, RestClient client, StatusWatch watch)
            throws UsageException, InterruptedException {
        client.requireMillrace("--recompute");
        boolean dryRun = invocation.has("dry-run");
        ApplyReport planned = rollout.send(true);
        List<Change> deployed = planned.changes().stream()
                .filter(change -> change.job() && change.action() != Change.Action.DELETE)
                .toList();
        if (deployed.isEmpty()) {
            throw new UsageException("--recompute needs a pipeline with a job: millrace reload reads a source again");
        }
        if (planned.failed()) {
            return RolloutResult.of(planned, dryRun, declared, watch);
        }
        if (deployed.stream().allMatch(job -> job.action() == Change.Action.CREATE)) {
            return RolloutResult.of(rollout.send(dryRun), dryRun, declared, watch);
        }
        List<Change> changed = deployed.stream().filter(Change::outdatesResults).toList();
        String narrowest = changed.size() == 1 ? changed.get(0).connector() : whole;
        // An operation would take a job's name for a pipeline that has it too.
        String name = new Connectors(client).deployments().contains(narrowest) ? whole : narrowest;
        List<String> inputs = changed.stream()
                .flatMap(job -> rollout.inputs(job).stream())
                .sorted()
                .toList();
        var call = new OperationCall(invocation, new OperationClient(client));
        var clearing = new OperationRequest(
                OperationRequest.Action.CLEAR,
                name,
                inputs,
                rollout.outputs(),
                declared.isEmpty() ? planned.changes() : List.of(),
                dryRun);
        boolean isPrivate = declared.stream()
                .anyMatch(part -> part.name().equals(name) && StoredQuery.hasPrivateResults(part.config()));
        OperationReport cleared = isPrivate ? call.agreed(clearing) : call.report(clearing);
        if (dryRun) {
            return RolloutResult.of(planned, true, declared, watch, cleared, true);
        }
        ApplyReport applied = rollout.send(false);
        if (applied.failed()) {
            String error =
                    "the jobs have lost their state, and their parts are stopped: repeat this command, or use millrace recompute "
                            + name + " for the deployed code";
            return RolloutResult.of(applied.with(Diagnostic.error("", "", error)), false, declared, watch);
        }
        cleared.warnings().forEach(warning -> invocation.progress("warning: " + warning));
        OperationReport computed =
                call.agreed(new OperationRequest(OperationRequest.Action.RECOMPUTE, name, List.of(), false));
        return RolloutResult.of(resumed(applied, client), false, declared, watch, computed, true);
    }

    /** Returns the report with the states that the parts have got back. */
    private static ApplyReport resumed(ApplyReport applied, RestClient client) {
        Map<String, ConnectorSummary> resumed = new Connectors(client)
                .summaries(applied.changes().stream()
                        .filter(change -> change.action() != Change.Action.DELETE)
                        .map(Change::connector)
                        .toList());
        List<Change> changes = applied.changes().stream()
                .map(change -> new Change(
                        change.connector(),
                        change.job(),
                        change.action(),
                        Optional.ofNullable(resumed.get(change.connector()))
                                .map(ConnectorSummary::state)
                                .orElse(change.state()),
                        change.settings(),
                        change.outcome()))
                .toList();
        return new ApplyReport(
                changes,
                applied.topics(),
                applied.repairs(),
                applied.problems().stream()
                        .filter(found -> found.problem().code() != Code.SUSPENDED)
                        .toList());
    }
}
