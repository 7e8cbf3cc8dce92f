package dev.millrace.cli.command.deploy;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.DeclarationArgument;
import dev.millrace.cli.command.DryRunOptions;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Prompts;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.WaitOptions;
import dev.millrace.cli.deploy.Deployer;
import dev.millrace.cli.deploy.Finding;
import dev.millrace.cli.deploy.HookChange;
import dev.millrace.cli.deploy.RemoteDescriptions;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.plan.Outline;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.pipeline.sql.StoredQuery;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/** {@code millrace apply}: makes the cluster's connectors equal to the files. */
public final class ApplyCommand extends RestCommand {

    public ApplyCommand() {
        super(
                "apply",
                "PATH",
                "Validates all changed connectors, deploys them, and waits until they run." + DeclarationArgument.HELP);
    }

    @Override
    protected Options ownOptions() {
        return WaitOptions.addTo(requestOptions()
                .addOption(Command.dryRun())
                .addOption(Recomputing.option())
                .addOption(Prompts.yes()));
    }

    static Options requestOptions() {
        return new Options()
                .addOption(DeclarationArgument.setOption())
                .addOption(Command.valued(
                        "deployment",
                        "NAME",
                        "The deployment that owns these connectors. Default: the name: of a pipeline, otherwise none."))
                .addOption(Command.flag("prune", "Delete the deployment's connectors that PATH does not declare."))
                .addOption(Command.flag(
                        "take-over",
                        "Allow changes to connectors of another deployment, and continue the topics of a deleted one."))
                .addOption(Command.flag("skip-topics", "Neither check nor create the topics of a pipeline."));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        boolean dryRun = invocation.has("dry-run");
        StatusWatch watch = WaitOptions.watch(invocation, client);
        Plan plan = plan(invocation, client);
        plan.warnings()
                .forEach(warning -> invocation.progress(
                        Finding.of(warning, plan.connectors()).text()));
        if (invocation.has("recompute") || changesOnlyPrivateResults(invocation, client, plan)) {
            String whole = invocation
                    .value("deployment")
                    .orElse(
                            plan.declaration().pipeline() == null
                                    ? ""
                                    : plan.graph().name());
            return new Recomputing(whole, plan.connectors(), new OfPlan(invocation, client, plan))
                    .run(invocation, client, watch);
        }
        return RolloutResult.of(send(invocation, client, plan, dryRun, false), dryRun, plan.connectors(), watch);
    }

    /** Returns whether the only changed jobs are those with {@linkplain StoredQuery#hasPrivateResults private results}. */
    static boolean changesOnlyPrivateResults(Invocation invocation, RestClient client, Plan plan)
            throws UsageException {
        List<String> jobs = plan.connectors().stream()
                .filter(part -> StoredQuery.hasPrivateResults(part.config()))
                .map(DeclaredConnector::name)
                .toList();
        return !jobs.isEmpty()
                && send(invocation, client, plan, true, true).changes().stream()
                        .filter(Change::outdatesResults)
                        .map(Change::connector)
                        .toList()
                        .equals(jobs);
    }

    private record OfPlan(Invocation invocation, RestClient client, Plan plan) implements Recomputing.Rollout {
        @Override
        public ApplyReport send(boolean dryRun) throws UsageException {
            return ApplyCommand.send(invocation, client, plan, dryRun, true);
        }

        @Override
        public List<String> inputs(Change change) {
            return plan.jobs().values().stream()
                    .filter(job -> job.config().connector().equals(change.connector()))
                    .flatMap(job -> job.inspection().topics().inputs().stream())
                    .toList();
        }

        @Override
        public List<String> outputs() {
            return plan.jobs().values().stream()
                    .flatMap(job -> job.inspection().topics().outputs().stream())
                    .sorted()
                    .toList();
        }
    }

    static Plan plan(Invocation invocation, RestClient client) throws UsageException {
        if (!DeclarationArgument.path(invocation).toString().matches(".*\\.(json|properties)")) {
            // The ends load while the file is parsed. The call below reports a failure.
            var unused = CompletableFuture.supplyAsync(
                    () -> LocalPlugins.ends(List.of()).types());
        }
        Declaration declaration = DeclarationArgument.read(invocation, Map.of());
        DeclarationArgument.requireContent(invocation, declaration);
        Descriptions descriptions = declaration.queries().isEmpty()
                ? Descriptions.NONE
                : client.isMillrace()
                        ? new RemoteDescriptions(client, invocation.has("recompute"))
                        : DryRunOptions.localDescriptions(invocation, declaration);
        // Connector files need no plugins.
        Ends ends = declaration.pipeline() == null ? Ends.NONE : LocalPlugins.ends(List.of());
        return Planner.plan(declaration, ends, job -> client.isMillrace(), descriptions);
    }

    static ApplyReport send(Invocation invocation, RestClient client, Plan plan, boolean dryRun, boolean recomputes)
            throws UsageException {
        Declaration declaration = plan.declaration();
        if (invocation.has("prune") && declaration.kind() == Declaration.Kind.FILE) {
            throw new UsageException("--prune needs the whole deployment: name the folder instead of one file");
        }
        String deployment = invocation.value("deployment").orElse(declaration.name());
        if (deployment != null && deployment.isBlank()) {
            throw new UsageException("--deployment is empty: give it a name");
        }
        if (plan.jobs().size() < declaration.jobs().size()) {
            invocation.progress(
                    "note: Kafka Connect's workers run no jobs, so these are not deployed; start them with millrace run "
                            + DeclarationArgument.path(invocation) + " --bootstrap-servers HOST:PORT --only "
                            + String.join(",", declaration.jobs()));
        }
        Set<Flag> flags = Stream.of(Flag.values())
                .filter(flag -> switch (flag) {
                    case DRY_RUN -> dryRun;
                    case RECOMPUTE -> dryRun && recomputes;
                    case PRUNE -> invocation.has("prune");
                    case TAKE_OVER -> invocation.has("take-over");
                    case STRICT -> declaration.kind() == Declaration.Kind.PIPELINE;
                    case REPLACE, VALIDATED, NO_HISTORY -> false;
                })
                .collect(Collectors.toSet());
        var deployer = new Deployer(client, invocation::progress);
        ApplyRequest request = plan.request(deployment, !invocation.has("skip-topics"), flags);
        var hook = HookChange.of(client, request, declaration.pipeline());
        ApplyReport report = deployer.apply(request, plan.artifacts());
        return declaration.kind() == Declaration.Kind.PIPELINE
                ? deployer.storeOutline(
                        request,
                        plan.graph().name(),
                        Outline.of(plan),
                        hook,
                        deployer.withUndeclaredParts(request, report))
                : report;
    }
}
