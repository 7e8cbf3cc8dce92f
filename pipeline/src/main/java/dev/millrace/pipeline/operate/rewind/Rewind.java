package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.history.Footprint;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.FormerConnector;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.deadletter.DeadLetterRequests;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.connect.worker.deployment.Deployments;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.pipeline.operate.await.PipelineWait;
import dev.millrace.pipeline.operate.maintenance.Doubts;
import dev.millrace.pipeline.operate.purge.BrokerCleanup;
import dev.millrace.pipeline.operate.purge.SchemaCleanup;
import dev.millrace.pipeline.operate.replan.Replanning;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.streams.evolution.TopicRole;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Takes an {@link Extent} back to its beginning, and lets it run again. The old records are the only trace of the old rows, so they go last. Each
 * step can be repeated.
 */
public final class Rewind {

    private final OperationContext context;
    private final ConnectWorker worker;
    private final Suspension suspension;
    private final Extent extent;
    private final Set<String> warnings = new LinkedHashSet<>();

    public Rewind(OperationContext context, Suspension suspension, Extent extent) {
        this.context = context;
        this.worker = context.worker();
        this.suspension = suspension;
        this.extent = extent;
    }

    public void warn(String line) {
        warnings.add(line);
    }

    /** Runs a request. After {@code CLEAR}, the parts stay stopped. */
    public OperationReport run(OperationRequest request) throws InterruptedException {
        if (!suspension.connectors().isEmpty()) {
            context.onCancel(Cancellation.atOnce("an earlier attempt has stopped the parts, so repeat the command"));
        }
        context.progress("checking topics and targets");
        suspension.requireFree(extent.connectors());
        Stream.concat(extent.jobs().stream(), extent.sinks().stream()).forEach(Rewind::requireEarliest);
        Map<String, Map<String, String>> plans = newPlans(request);
        var renewal = new TopicRenewal(context, suspension);
        // Without its state, a job has no way back.
        requireWhole(extent.jobs().stream()
                .filter(job -> !suspension.connectors().contains(job.connector()))
                .flatMap(job -> job.wiring().inputs().stream())
                .toList());
        Set<String> filled = filled(renewal);
        if (extent.sources().isEmpty()
                && suspension.connectors().isEmpty()
                && !filled.isEmpty()
                && !beganWithoutRows()) {
            requireInput(request.tables(), filled);
        }
        extent.sinks().forEach(sink -> check(sink, filled));
        var versions = new UnreadVersions(context, suspension, extent.sinks(), filled);
        versions.requireReaders();
        List<String> ofSinks = List.of();
        if (!request.dryRun()) {
            versions.await(extent.writers());
            context.progress("stopping " + String.join(", ", extent.connectors()));
            context.onCancel(Cancellation.refused(
                    "it is clearing offsets, state and rows, and the parts can't run on half of them. Wait until they start again;"
                            + " if a database does not answer, bring it back and repeat the command"));
            try {
                suspension.stop(extent.connectors());
                clear(renewal);
                plans.forEach(this::deploy);
            } catch (KafkaException e) {
                throw new ConnectException(e.getMessage() + "; the parts stay stopped until you repeat the command", e);
            }
            if (request.action() != OperationRequest.Action.CLEAR) {
                context.progress("starting " + String.join(", ", extent.connectors()));
                suspension.end();
                if (context.isLive()) {
                    awaitResult();
                    ofSinks = warningsOfSinks();
                } else {
                    context.runToEnd();
                }
            }
        }
        return report(request.dryRun(), plans.keySet(), ofSinks);
    }

    private void awaitResult() throws InterruptedException {
        try (var wait = new PipelineWait(context)) {
            for (SourceReset source : extent.sources()) {
                wait.awaitUntil(source.source().connector(), () -> source.isRead(worker));
            }
            for (DeployedPart reader : extent.readers()) {
                List<String> writers = extent.pipeline().upstream(reader).stream()
                        .map(DeployedPart::connector)
                        .filter(extent.connectors()::contains)
                        .toList();
                wait.awaitArrival(reader, writers);
            }
            for (DeployedPart sink : extent.sinks()) {
                awaitReplacement(sink, wait);
            }
            warnings.addAll(wait.warnings());
        }
    }

    /** No offset shows that an empty result has replaced the old rows, so this asks the target. */
    private void awaitReplacement(DeployedPart sink, PipelineWait wait) throws InterruptedException {
        List<String> topics = extent.topics().stream().filter(sink::reads).toList();
        try (OldRows rows = topics.isEmpty() ? null : open(sink)) {
            if (rows != null && wait.warnings().isEmpty()) {
                wait.awaitUntil(
                        sink.connector(),
                        () -> !rows.isReplacing(topics)
                                || !extent.connectors().stream().allMatch(wait::runs));
            }
        }
    }

    /** A run plans its queries from its file, and so does {@code apply}. Those of a rollback are only tried, since they are not deployed yet. */
    private Map<String, Map<String, String>> newPlans(OperationRequest request) {
        boolean precedesRollout = request.action() == OperationRequest.Action.CLEAR;
        if (!context.isLive() || (precedesRollout && request.rollback().isEmpty())) {
            return Map.of();
        }
        List<DeployedPart> parts = extent.pipeline().all().stream()
                .map(part -> part.after(request.rollback()))
                .toList();
        var plans = new Replanning(worker, parts, extent.connectors(), warnings).plan();
        return precedesRollout ? Map.of() : plans;
    }

    private void deploy(String job, Map<String, String> config) {
        ApplyReport report = new Deployments(worker, worker.clock()).edit(job, config, false);
        if (report.failed()) {
            throw new ConnectException("the new plan of " + job + " is refused: " + report.problems());
        }
    }

    /** @throws PipelineException when one of these inputs of the jobs has lost its beginning, and is not filled again */
    public void requireWhole(Collection<String> inputs) {
        Set<String> cut = worker.worker()
                .cluster()
                .withoutBeginning(
                        topic -> inputs.contains(topic) && !extent.topics().contains(topic));
        if (!cut.isEmpty()) {
            String pipeline = extent.pipeline().all().stream()
                    .filter(part -> cut.stream().anyMatch(part::writes))
                    .map(part -> Objects.requireNonNullElse(part.pipeline(), part.connector()))
                    .findFirst()
                    .orElse(null);
            throw new PipelineException("the input " + String.join(", ", cut)
                    + " has lost its beginning, so the result would be incomplete: "
                    + (pipeline == null
                            ? ""
                            : "millrace reload " + pipeline
                                    + " reads files, tables and indexes again, and recomputes; ")
                    + "a job with another application.id computes from the records that are left");
        }
    }

    /** @throws PipelineException when the next code names a further topic with records, which the user has not agreed to empty */
    public void requireOwn(Collection<String> nextOutputs) {
        Set<String> taken = worker.worker()
                .cluster()
                .withRecords(topic -> nextOutputs.contains(topic)
                        && extent.pipeline().parts().stream()
                                .noneMatch(part -> part.type() == ConnectorType.JOB && part.writes(topic)));
        if (!taken.isEmpty()) {
            throw new PipelineException("the new output " + String.join(", ", taken)
                    + " has records, which would be lost: choose another name, or use millrace topics delete");
        }
    }

    /** Returns whether the input of a run is empty because its files were. Their first rows then change the query's types. */
    private boolean beganWithoutRows() {
        return context.hasOwnBroker()
                && extent.jobs().stream()
                        .flatMap(job -> SqlJob.tablesIn(job.config().get(SqlJob.PLAN_SETTING)).stream())
                        .anyMatch(table -> !table.untyped().isEmpty());
    }

    /** Refuses jobs whose inputs are all deleted, or are also their outputs. */
    private void requireInput(Collection<String> nextInputs, Set<String> results) {
        Set<String> inputs = new TreeSet<>(nextInputs);
        extent.jobs().forEach(job -> inputs.addAll(job.wiring().inputs()));
        inputs.removeAll(extent.topics());
        if (extent.jobs().stream().allMatch(DeployedPart::hasKnownTopics)
                && worker.worker().cluster().withRecords(inputs::contains).isEmpty()) {
            throw new PipelineException("the records of " + String.join(", ", results)
                    + " would be lost, since no input is left to compute them from: "
                    + (inputs.isEmpty()
                            ? "write the results to topics of their own"
                            : "fill " + String.join(", ", inputs) + " again, as with millrace reload"));
        }
    }

    private static void requireEarliest(DeployedPart reader) {
        reader.config().forEach((setting, value) -> {
            if (setting.endsWith(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG) && !"earliest".equals(value)) {
                throw new PipelineException(
                        reader.connector() + " would not read its input from the beginning: remove its " + setting);
            }
        });
    }

    private Set<String> filled(TopicRenewal renewal) {
        Set<String> topics = new TreeSet<>(worker.worker().cluster().topics());
        topics.retainAll(extent.topics());
        topics.removeAll(renewal.begun());
        topics.removeAll(worker.worker().cluster().neverWritten(topics));
        return topics;
    }

    private @Nullable OldRows open(DeployedPart sink) {
        return OldRows.open(worker, sink.connector(), sink.config(), warnings);
    }

    private void check(DeployedPart sink, Set<String> filled) {
        String name = sink.connector();
        List<String> topics = filled.stream().filter(sink::reads).toList();
        try (OldRows rows = open(sink)) {
            if (rows != null) {
                check(rows, sink, topics);

            } else if (worker.targetState(name) == TargetState.STOPPED) {
                warnings.add(
                        name
                                + " can't remove its old rows, and gets all records again: empty its target before you resume it");
            } else if (!topics.isEmpty()) {
                throw new PipelineException(name + " can't remove its old rows from its target: use millrace stop "
                        + name + ", remove them yourself, and repeat the command");
            }
        }
    }

    private void check(OldRows rows, DeployedPart sink, List<String> topics) {
        List<String> staying = sink.wiring().inputs().stream()
                .filter(topic -> extent.pipeline().topics().contains(topic)
                        && !extent.topics().contains(topic))
                .toList();
        topics.forEach(topic -> rows.check(topic, staying));
    }

    private void clear(TopicRenewal renewal) throws InterruptedException {
        // The offsets go first, so that no further input expires.
        for (DeployedPart job : extent.jobs()) {
            clearState(job);
        }
        for (SourceReset source : extent.sources()) {
            context.progress("removing offsets of " + source.source().connector());
            source.apply(worker);
        }
        Set<String> filled = filled(renewal);
        for (DeployedPart sink : extent.sinks()) {
            clearTarget(sink, filled.stream().filter(sink::reads).toList());
        }
        Stream.concat(extent.writers().stream(), extent.sinks().stream()).forEach(this::discardLetters);
        forgetRepairs();
        Optional.ofNullable(worker.writable().positions()).ifPresent(positions -> positions.voidPositionsOf(filled));
        renewal.renew(filled);
        context.progress("removing schemas");
        new SchemaCleanup(
                        worker,
                        extent.writers().stream().map(DeployedPart::config).toList())
                .retire(extent.topics());
    }

    /** All rows of these topics come again. A table that was wrong may still keep rows that no record accounts for, so it is verified. */
    private void forgetRepairs() {
        Set<String> topics = new TreeSet<>(extent.topics());
        extent.sources().forEach(source -> topics.addAll(source.resent()));
        for (String part : extent.connectors()) {
            ConnectorType type = extent.pipeline().part(part).type();
            Predicate<Problem> ends = due -> DueRepairs.isAbout(due, topics)
                    || (type == ConnectorType.JOB && !due.code().isLoss());
            List<String> wrong = DueRepairs.of(worker.worker().storage().activities(), part).stream()
                    .filter(due -> type == ConnectorType.SINK && ends.test(due))
                    .map(due -> Objects.requireNonNull(due.subject()).name())
                    .toList();
            Doubts.raise(worker, part, ends, wrong);
        }
    }

    /** Their records come again, so a replay would double them. A source's letter has its topic from before any router. */
    private void discardLetters(DeployedPart part) {
        if (DeadLetterSettings.topicOf(part.config()).isEmpty()) {
            return;
        }
        boolean isSink = part.type() == ConnectorType.SINK;
        boolean isWhole = extent.topics()
                .containsAll(isSink ? part.wiring().inputs() : part.wiring().outputs());
        long count = new DeadLetterRequests(worker)
                .discardOf(
                        part.connector(),
                        topic -> extent.topics().contains(topic) || (isWhole && (!isSink || topic.isEmpty())));
        if (count > 0) {
            warnings.add("discarded " + Plural.of(count, "dead letter") + " of " + part.connector()
                    + ", whose input comes again");
        }
    }

    private void clearState(DeployedPart job) throws InterruptedException {
        String id = Objects.requireNonNull(job.group());
        var brokers = new BrokerCleanup(worker);
        Admin admin = worker.worker().admin();
        brokers.deleteGroup(id);
        context.progress("clearing the state of " + job.connector());
        Set<String> existing = worker.worker().cluster().topics();
        brokers.deleteTopics(extent.internalTopics(
                job,
                existing,
                existing.contains(id + Footprint.TOPOLOGY) ? recordedTopics(id + Footprint.TOPOLOGY) : Set.of(),
                Futures.get(admin.listGroups().all(), "list the groups").stream()
                        .map(GroupListing::groupId)
                        .toList()));
        worker.writable().broadcast(new Broadcast.DropState(id));
    }

    /** Returns a job's topic of topologies, and the topics that it names. */
    private Set<String> recordedTopics(String topologies) {
        Set<String> topics = new TreeSet<>(Set.of(topologies));
        try (var reader = worker.worker().committedReader()) {
            reader.forEach(
                    topologies,
                    record -> TopicRole.decode(new String(record.value(), StandardCharsets.UTF_8))
                            .forEach(role -> topics.add(role.topic())));
        }
        return topics;
    }

    private void clearTarget(DeployedPart sink, List<String> topics) throws InterruptedException {
        if (topics.isEmpty()) {
            return;
        }
        try (OldRows rows = open(sink)) {
            if (rows != null) {
                check(rows, sink, topics);
                rows.remove(topics, context::progress);
                Doubts.raise(worker, sink.connector(), problem -> false, rows.inDoubt());
            }
        }
        context.progress("removing offsets of " + sink.connector());
        FormerConnector.resetTarget(worker, sink.config(), topics);
        // Brokers drop these with their topics, but at a later moment.
        List<ConnectorOffsets.Entry> committed = worker.offsets(sink.connector()).offsets().stream()
                .filter(entry -> entry.partition() != null
                        && topics.contains(String.valueOf(entry.partition().get(ConnectorOffsets.TOPIC))))
                .map(entry -> new ConnectorOffsets.Entry(entry.partition(), null))
                .toList();
        if (!committed.isEmpty()) {
            worker.alterOffsets(sink.connector(), new ConnectorOffsets(committed));
        }
    }

    /** They tell of a table that is made again, and may quote values. A run prints them itself. */
    private List<String> warningsOfSinks() {
        return extent.sinks().stream()
                .map(DeployedPart::connector)
                .flatMap(sink -> worker.views()
                        .measuredDetails(sink)
                        .parts()
                        .flatMap(part -> part.activity().warnings().stream())
                        .map(line -> "warning: " + sink + ": " + line))
                .distinct()
                .toList();
    }

    private OperationReport report(boolean dryRun, Set<String> planned, List<String> ofSinks) {
        List<String> read = extent.sources().stream()
                .flatMap(source -> source.emptied().stream())
                .distinct()
                .toList();
        List<String> resent = extent.sources().stream()
                .flatMap(source -> source.resent().stream())
                .toList();
        List<String> jobs = extent.jobs().stream().map(DeployedPart::connector).toList();
        List<String> sinks =
                extent.sinks().stream().map(DeployedPart::connector).toList();
        List<String> lines = new ArrayList<>();
        BiConsumer<String, Collection<String>> line = (step, names) -> {
            if (!names.isEmpty()) {
                lines.add(step.replace("*", String.join(", ", names)) + (dryRun ? "" : ": done"));
            }
        };
        line.accept("empty *", extent.topics());
        line.accept("replace the old rows in the targets of *", sinks);
        line.accept("read * again", read);
        line.accept("send all rows of * again", resent);
        line.accept("plan * for the present columns", planned);
        line.accept("compute * from the beginning", jobs);
        warnings.forEach(warning -> lines.add("warning: " + warning));
        String destroys = extent.topics().isEmpty()
                ? (jobs.isEmpty() ? null : "clear the state of " + Plural.of(jobs.size(), "job"))
                : "replace the rows of " + Plural.of(extent.topics().size(), "topic") + ", also in their targets";
        return new OperationReport(
                true,
                lines,
                ofSinks,
                Map.of(
                        "tables",
                        Stream.concat(read.stream(), resent.stream()).sorted().toList(),
                        "emptied",
                        extent.topics(),
                        "jobs",
                        jobs,
                        "sinks",
                        sinks,
                        OperationReport.WARNINGS,
                        warnings),
                dryRun ? destroys : null);
    }
}
