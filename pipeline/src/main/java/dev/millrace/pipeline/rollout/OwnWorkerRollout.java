package dev.millrace.pipeline.rollout;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.deployment.Deployments;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.job.JobConnector;
import dev.millrace.pipeline.plan.Outline;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.sql.InputChange;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/** Deploys on a held worker of this process. The code stays where it is, and the worker keeps no history. */
public final class OwnWorkerRollout {
    private OwnWorkerRollout() {}

    /**
     * Deploys the plan's topics and some of its parts, whose configs are valid. The caller releases the worker.
     *
     * @param exclusive whether to delete the worker's other connectors
     */
    public static ApplyReport apply(ConnectWorker worker, Plan plan, Set<String> parts, boolean exclusive) {
        ApplyRequest request = request(worker, plan, parts, exclusive, false);
        worker.worker().setLocalDeployment(() -> deployment(plan, claims(request), Outline.of(plan)));
        ApplyReport report = new Deployments(worker, InstantSource.system()).apply(request);
        // A part that an earlier run has left paused would keep this one from ending.
        report.changes().stream()
                .filter(change -> change.action() != Change.Action.DELETE && change.state() != TargetState.RUNNING)
                .forEach(change -> worker.setTargetState(change.connector(), TargetState.RUNNING));
        return report;
    }

    /**
     * Names the stored parts after the plan, and returns their differences from it. Writes nothing. A run stores no topics of jobs, so a
     * changed job has those of its next start.
     */
    public static List<Change> open(ConnectWorker worker, Plan plan, Set<String> parts, boolean exclusive) {
        ApplyRequest request = request(worker, plan, parts, exclusive, true);
        Set<String> stored = worker.connectors();
        Map<String, List<String>> claims = new HashMap<>(claims(request));
        if (exclusive) {
            stored.forEach(connector -> claims.putIfAbsent(connector, List.of()));
        }
        Outline outline = Outline.of(plan).assumedFor(job -> stored.contains(job) ? worker.config(job) : Map.of());
        worker.worker().setLocalDeployment(() -> deployment(plan, claims, outline));
        return new Deployments(worker, InstantSource.system()).apply(request).changes();
    }

    /** Returns the jobs among these connectors whose query has another plan than the stored one, with the change of input that explains it. */
    public static Map<String, Optional<InputChange>> changedPlans(
            ConnectWorker worker, Map<String, Map<String, String>> configs) {
        Map<String, Optional<InputChange>> changes = new LinkedHashMap<>();
        configs.forEach((name, config) -> {
            Map<String, String> stored = worker.connectors().contains(name) ? worker.config(name) : config;
            if ((JobConfig.isQuery(config) || JobConfig.isQuery(stored))
                    && !Objects.equals(config.get(SqlJob.PLAN_SETTING), stored.get(SqlJob.PLAN_SETTING))) {
                changes.put(name, InputChange.of(stored, config, resultsOfQueries(configs)));
            }
        });
        return changes;
    }

    private static Set<String> resultsOfQueries(Map<String, Map<String, String>> configs) {
        return configs.values().stream()
                .filter(JobConfig::isQuery)
                .flatMap(config -> SqlJob.describe(Objects.requireNonNull(config.get(SqlJob.PLAN_SETTING))).stream())
                .map(SinkRecord::topic)
                .collect(Collectors.toSet());
    }

    /** Returns an error for each of these jobs whose state is that of another query. */
    public static List<Diagnostic> changedQueries(ConnectWorker worker, Map<String, Map<String, String>> configs) {
        List<Diagnostic> problems = new ArrayList<>();
        changedPlans(worker, configs).forEach((name, change) -> {
            String cause = change.filter(input -> !input.columns().isEmpty())
                    .map(input -> input + ", so ")
                    .orElse("");
            new JobConnector()
                    .forecast(
                            Objects.requireNonNull(configs.get(name)),
                            worker.worker().admin(),
                            () -> RecordClients.reader(worker.settings().consumerSettings()))
                    .errors()
                    .forEach(error ->
                            problems.add(Diagnostic.error(name, "", Text.of(cause, error, HelpPage.JOB_START.link()))));
        });
        return problems;
    }

    private static ApplyRequest request(
            ConnectWorker worker, Plan plan, Set<String> parts, boolean exclusive, boolean dryRun) {
        plan.artifacts().forEach(artifact -> worker.worker().code().provide(artifact.digest(), artifact.local()));
        Set<Flag> flags = EnumSet.of(Flag.VALIDATED, Flag.NO_HISTORY);
        flags.addAll(Flag.dryRunIf(dryRun));
        if (exclusive) {
            flags.add(Flag.REPLACE);
        }
        ApplyRequest all = plan.request(null, true, flags);
        List<ApplyRequest.Wanted> wanted = all.connectors().stream()
                .filter(connector -> parts.contains(connector.name()))
                .toList();
        return new ApplyRequest(null, wanted, all.topics(), flags);
    }

    private static Map<String, List<String>> claims(ApplyRequest request) {
        return request.connectors().stream()
                .collect(Collectors.toMap(ApplyRequest.Wanted::name, ApplyRequest.Wanted::claims));
    }

    private static Deployment deployment(Plan plan, Map<String, List<String>> claims, Outline outline) {
        return new Deployment(plan.graph().name(), true, claims, outline.toAnnotations());
    }
}
