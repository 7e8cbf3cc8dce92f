package dev.millrace.cli.deploy;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.Rollout;
import dev.millrace.connect.rest.DeployResource;
import dev.millrace.connect.worker.answer.StateForecast;
import dev.millrace.pipeline.code.Artifact;
import dev.millrace.pipeline.plan.Outline;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs rollouts: on the worker if it is Millrace, and in this process if it is Kafka Connect. */
public final class Deployer {
    private static final Duration ROLLOUT_TIMEOUT = Duration.ofMinutes(30);
    private static final long PROGRESS_INTERVAL_MS = 3_000;

    private final RestClient client;
    private final Consumer<String> progress;

    public Deployer(RestClient client, Consumer<String> progress) {
        this.client = client;
        this.progress = progress;
    }

    /** Uploads the code that the cluster lacks, except for a dry run, and then applies the request. */
    public ApplyReport apply(ApplyRequest request, List<Artifact> code) {
        if (code.isEmpty()) {
            return apply(request);
        }
        CodeUpload upload = CodeUpload.prepare(client, code, progress);
        if (request.has(ApplyRequest.Flag.DRY_RUN)) {
            return upload.asIfSent(request, apply(request));
        }
        upload.send();
        return apply(request);
    }

    public ApplyReport apply(ApplyRequest request) {
        if (client.isMillrace()) {
            return post("/deploy/apply", request, "millrace diff shows the remaining ones");
        }
        new Connectors(client).names();
        if (request.has(ApplyRequest.Flag.PRUNE)) {
            client.requireMillrace("--prune");
        }
        return withProgress(() -> Rollout.apply(new KafkaCluster(client), request.withoutOwner()));
    }

    /** Adds a warning for each connector that the request's deployment owns, and the request neither declares nor prunes. */
    public ApplyReport withUndeclaredParts(ApplyRequest request, ApplyReport report) {
        if (request.deployment() == null || report.failed() || !client.isMillrace()) {
            return report;
        }
        List<String> undeclared = new ArrayList<>(
                new Connectors(client).ofDeployment(request.deployment()).keySet());
        report.changes().forEach(change -> undeclared.remove(change.connector()));
        List<Diagnostic> problems = new ArrayList<>(report.problems());
        undeclared.forEach(name -> problems.add(Diagnostic.warning(
                name,
                "belongs to " + request.deployment() + ", but the file does not declare it: --prune deletes it")));
        return report.withProblems(problems);
    }

    /**
     * Stores a pipeline's outline and web hook after its rollout. Returns the report, with a warning if that fails.
     *
     * @param pipeline the name that the console shows if the request has no deployment
     */
    public ApplyReport storeOutline(
            ApplyRequest request, String pipeline, Outline outline, HookChange hook, ApplyReport report) {
        if (request.has(ApplyRequest.Flag.DRY_RUN) || report.failed() || !client.isMillrace()) {
            return hook.addTo(report, Change.Outcome.NOT_APPLIED);
        }
        String deployment = Objects.requireNonNullElse(request.deployment(), pipeline);
        Map<String, String> annotations = new TreeMap<>(outline.toAnnotations());
        Optional.ofNullable(hook.wanted()).ifPresent(url -> annotations.put(Deployment.NOTIFY, url.text()));
        if (request.deployment() == null) {
            annotations.put(
                    Deployment.MEMBERS,
                    request.connectors().stream().map(ApplyRequest.Wanted::name).collect(Collectors.joining("\n")));
        }
        try {
            client.send("PUT", RestClient.path("deploy", "deployments", deployment, "annotations"), annotations);
            return hook.addTo(report, Change.Outcome.APPLIED);
        } catch (RestException e) {
            if (e.status() == 404) {
                // A worker of an earlier release has no console.
                return hook.addTo(report, Change.Outcome.NOT_APPLIED);
            }
            String warning = "the console's queries and the jobs' topics are not stored: " + e.getMessage();
            return hook.addTo(report.with(Diagnostic.warning("", warning)), Change.Outcome.UNKNOWN);
        }
    }

    public ApplyReport delete(Selection selection, boolean dryRun) {
        return client.isMillrace()
                ? post(
                        "/deploy/delete",
                        new DeployResource.Deletion(selection.connectors(), selection.deployments(), dryRun),
                        "millrace get lists the remaining connectors")
                : withProgress(
                        () -> Rollout.delete(new KafkaCluster(client), selection.connectors(), List.of(), dryRun));
    }

    public ApplyReport rollback(HistorySubject subject, DeployResource.Rollback request) {
        ApplyReport report = post(
                subject.path("rollback"),
                request,
                "check millrace history " + subject.name() + ", since a second rollback would revert the first");
        boolean leavesState = report.changes().stream()
                .flatMap(change -> change.internalTopics().stream())
                .anyMatch(topic -> topic.fate() == StateForecast.Fate.LEFT_BEHIND);
        if (!report.failed() || !leavesState || request.discardState()) {
            return report;
        }
        return report.with(Diagnostic.error("", "", "to roll back and leave that state behind, pass --discard-state"));
    }

    /** @param check tells how to learn the outcome if the answer is lost */
    private ApplyReport post(String path, Object body, String check) {
        try {
            return withProgress(
                    () -> RestClient.as(client.send("POST", path, body, ROLLOUT_TIMEOUT), ApplyReport.class));
        } catch (RestException e) {
            if (e.status() == RestException.NO_ANSWER || e.status() == 502 || e.status() == 504) {
                throw new UserError(
                        "the answer of " + client.url() + " is lost, and changes may have been made: " + check, e);
            }
            throw e;
        }
    }

    private ApplyReport withProgress(Supplier<ApplyReport> rollout) {
        long startNs = System.nanoTime();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        Future<?> lines = timer.scheduleWithFixedDelay(
                () -> progress.accept("waiting for " + client.url() + ": "
                        + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s"),
                PROGRESS_INTERVAL_MS,
                PROGRESS_INTERVAL_MS,
                TimeUnit.MILLISECONDS);
        try {
            return rollout.get();
        } finally {
            lines.cancel(false);
            timer.shutdown();
        }
    }
}
