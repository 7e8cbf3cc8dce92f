package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.arrival.Backlog;
import dev.millrace.connect.verify.RowSides;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.verify.OpenSource;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.pipeline.operate.await.PartWatch;
import dev.millrace.pipeline.operate.replan.PlanFit;
import dev.millrace.pipeline.operate.replan.PresentTables;
import dev.millrace.pipeline.sql.ChecksQuery;
import dev.millrace.pipeline.verdict.CheckResults;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.Verdicts;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.sql.plan.QueryPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * One comparison of some sinks' targets with their inputs. A first reading of both ends compares checksums. Only if they differ, a second
 * one keeps the rows in doubt.
 */
final class Inspection implements AutoCloseable {

    private static final String PARTLY_REPAIRED =
            "its changes so far stay, and millrace verify lists the remaining differences";

    /** The longest wait for a sink's next commit. A sink of files finishes them once a minute. */
    private static final long COMMIT_MS_MAX = 130_000;

    private final OperationContext context;
    private final ConnectWorker worker;
    private final DeployedPipeline pipeline;
    private final Pulse pulse;
    private final PartWatch parts;
    private final SourceWait sources;
    private final Inputs inputs;
    private final JobGaps gaps;
    private final PresentTables present;
    private final List<String> tables;
    private final List<SinkCheck> sinks;
    private final Map<String, DeployedPart> queries = new TreeMap<>();

    Inspection(OperationRequest request, OperationContext context) {
        this.context = context;
        this.worker = context.worker();
        this.pipeline = DeployedPipeline.of(worker, request.name());
        this.pulse = new Pulse(context);
        this.parts = new PartWatch(context);
        this.sources = new SourceWait(context, pulse);
        this.inputs = new Inputs(worker, pipeline, pulse);
        this.gaps = new JobGaps(context, pipeline);
        this.present = new PresentTables(worker, pipeline.all());
        this.tables = request.tables();
        this.sinks = pipeline.selected().stream()
                .flatMap(part -> Stream.concat(Stream.of(part), pipeline.downstream(part).stream()))
                .filter(part -> part.type() == ConnectorType.SINK
                        && Objects.equals(
                                part.pipeline(), pipeline.selected().get(0).pipeline()))
                .distinct()
                .sorted(Comparator.comparing(DeployedPart::connector))
                .map(part -> new SinkCheck(worker.worker(), part, tables))
                .toList();
        if (sinks.isEmpty()) {
            throw new PipelineException(
                    request.name() + " has no target to verify: name a sink, or a pipeline that has one");
        }
    }

    SinkCheck sink(String connector) {
        return sinks.stream()
                .filter(sink -> sink.part.connector().equals(connector))
                .findFirst()
                .orElseThrow();
    }

    List<Findings> compare() throws InterruptedException {
        read(sinks, sink -> sink.checksums, sink -> {});
        requireTables();
        List<SinkCheck> doubtful = sinks.stream()
                .filter(sink -> !sink.findings.hasFailed() && !sink.checksums.agree())
                .toList();
        for (SinkCheck sink : doubtful) {
            sources.awaitFirstRows(inputs.sourcesOf(sink.part));
            sink.attempt(() -> sink.topics().mark());
        }
        for (SinkCheck sink : doubtful) {
            awaitWritten(sink);
        }
        pulse.phase("second look, ");
        long startMs = context.clock().millis();
        read(
                doubtful,
                SinkCheck::comparison,
                sink -> sink.beginComparison(worker.settings().jobs().stateDir()));
        long endMs = context.clock().millis();
        pulse.phase("");
        for (SinkCheck sink : doubtful) {
            pulse.step("comparing the rows of " + sink.part.connector());
            sink.attempt(() -> {
                sink.readWritten();
                var hasExtraRows = new AtomicBoolean();
                sink.comparison().end(difference -> {
                    pulse.onRow();
                    if (difference.expected() == null && !hasExtraRows.getAndSet(true)) {
                        new SharedTables(worker.worker(), pipeline, inputs, pulse).addTo(sink);
                    }
                    return sink.counts(difference);
                });
            });
            BooleanSupplier stillDiffers = () -> {
                sink.attempt(sink::readChanges);
                return sink.hasDifferences();
            };
            sources.awaitChanges(sink.findings, stillDiffers, inputs.sourcesOf(sink.part), startMs, endMs);
            sink.attempt(() -> sink.comparison().differences(difference -> {
                pulse.onRow();
                sink.findings.add(difference);
            }));
        }
        sinks.forEach(this::addNotes);
        return sinks.stream().map(sink -> sink.findings).toList();
    }

    /** Waits until a sink has written all records before the mark of its topics, for as long as it makes progress. */
    private void awaitWritten(SinkCheck sink) throws InterruptedException {
        String name = sink.part.connector();
        Map<TopicPartition, Long> last = Map.of();
        for (long movedMs = context.clock().millis(); !sink.findings.hasFailed(); parts.pauseForCommit(sink.part)) {
            Backlog backlog = parts.backlog(sink.part, sink.part::reads);
            if (sink.topics().isWritten(backlog)) {
                return;
            }
            long nowMs = context.clock().millis();
            movedMs = backlog.offsets().equals(last) ? movedMs : nowMs;
            last = backlog.offsets();
            String standstill = parts.standstill(name);
            if (!context.isLive() || standstill != null || nowMs - movedMs > COMMIT_MS_MAX) {
                sink.findings.onBacklog(
                        name + (standstill == null ? "" : " is " + standstill + ", and") + " has records yet to write");
                return;
            }
        }
    }

    /** Checks the queries before the compared tables, and their sources. Returns the verdict with those findings too. */
    Verdict withQueries(Verdict ofSinks) throws InterruptedException {
        List<Findings> all = new ArrayList<>(ofSinks.parts());
        List<QueryCheck> checks = queries.values().stream()
                .map(job -> new QueryCheck(context, job))
                .toList();
        for (QueryCheck check : checks) {
            if (planFits(check.job, check.findings)) {
                check.run(pipeline, pulse);
            }
            all.add(check.findings);
        }
        var computed = new QueryPlan(
                checks.stream().flatMap(check -> check.views.stream()).toList(), null, 1);
        for (DeployedPart part : pipeline.all()) {
            Map<String, QueryTable> read = new TreeMap<>();
            computed.tables().stream()
                    .filter(table -> part.writes(table.topic()))
                    .forEach(table -> read.put(table.topic(), new QueryTable(table, checks.get(0).format)));
            if (part.type() == ConnectorType.SOURCE && !read.isEmpty()) {
                all.add(checkSource(part, read));
            }
        }
        List<TableVerdict> verdicts = context.isLive()
                ? Verdicts.tablesOf(
                        worker.worker(),
                        pipeline.deployment(),
                        Map.of(),
                        worker.clock().millis())
                : List.of();
        sinks.forEach(sink -> noteLostTables(sink, verdicts));
        // Between two runs, a difference may be only a change that the next run brings.
        if (context.isLive() || all.stream().allMatch(Findings::agree)) {
            var marks = new RepairMarks(worker.worker(), verdicts, tables.isEmpty(), this::lettersOfEnds);
            sinks.forEach(marks::update);
            all.stream().filter(findings -> findings.type != ConnectorType.SINK).forEach(marks::update);
        }
        all.addAll(failedChecks());
        return new Verdict(ofSinks.name(), all);
    }

    /** An outdated plan would only agree with its own wrong result. */
    private boolean planFits(DeployedPart job, Findings findings) {
        try {
            present.fitOf(job).flatMap(PlanFit::misfit).ifPresent(reason -> findings.fail(reason, null));
        } catch (KafkaException e) {
            findings.fail("the present columns of its tables can't be read", e);
        }
        return !findings.hasFailed();
    }

    private long lettersOfEnds() {
        return pipeline.all().stream()
                .filter(part -> part.type() != ConnectorType.JOB)
                .mapToLong(part -> JobGaps.pendingLetters(worker, part))
                .sum();
    }

    private void noteLostTables(SinkCheck sink, List<TableVerdict> verdicts) {
        for (TableVerdict table : tables.isEmpty() ? verdicts : List.<TableVerdict>of()) {
            var cause = table.cause();
            if (cause != null
                    && table.part().equals(sink.part.connector())
                    && cause.code() == Code.MISSING_TABLE
                    && worker.worker().startOrder().lacksTable(cause.part(), table.name())) {
                sink.findings.onOutdated(cause.text());
            }
        }
    }

    private List<Findings> failedChecks() {
        List<Findings> failed = new ArrayList<>();
        for (DeployedPart part : tables.isEmpty() ? pipeline.selected() : List.<DeployedPart>of()) {
            var findings = new Findings(part);
            if (!ChecksQuery.namesIn(part.config()).isEmpty() && planFits(part, findings)) {
                CheckResults.read(worker, part.config()).stream()
                        .filter(check -> !check.isWarning())
                        .forEach(findings::onFailedCheck);
            }
            if (!findings.agree()) {
                failed.add(findings);
            }
        }
        return failed;
    }

    private Findings checkSource(DeployedPart source, Map<String, QueryTable> read) throws InterruptedException {
        var findings = new Findings(source);
        try (BoundedReader reader = worker.worker().committedReader()) {
            Optional<OpenSource> open = inputs.open(source);
            if (open.isEmpty()
                    || pipeline.all().stream()
                            .anyMatch(other -> !other.equals(source)
                                    && read.keySet().stream().anyMatch(other::writes))) {
                findings.note("its topics stand in for it, since "
                        + (open.isEmpty() ? "it can't be read again" : "others write them too"));
                return findings;
            }
            sources.awaitFirstRows(List.of(source));
            compareSource(findings, () -> {
                var ends = reader.ends(worker.worker().cluster().partitions(read::containsKey));
                var before =
                        new TopicSnapshot(reader, ends, worker.settings().jobs().stateDir(), pulse);
                return new SourceCheck(source, open.get(), read, before, findings);
            });
            if (!context.isLive() && findings.wrong() > 0) {
                findings.note("if the source has changed since the last run, a further run may be enough");
            }
            OpenSource.requireSentRowsVisible(worker, source.connector());
        } catch (KafkaException e) {
            findings.fail("it can't be read", e);
        }
        return findings;
    }

    /** A row that comes and goes between two polls gets no record, so a difference counts only if a second reading has it too. */
    private void compareSource(Findings findings, Supplier<SourceCheck> checks) throws InterruptedException {
        try (SourceCheck first = checks.get()) {
            first.compare(sources, row -> true);
            if (!first.hasDifferences() || findings.hasBacklog() || !context.isLive()) {
                first.report();
                return;
            }
            findings.restart();
            pulse.phase("second look, ");
            try (SourceCheck second = checks.get()) {
                second.compare(sources, first::differs);
                second.report();
            }
        } finally {
            pulse.phase("");
        }
    }

    private void read(List<SinkCheck> some, Function<SinkCheck, RowSides> sides, Consumer<SinkCheck> onOpened)
            throws InterruptedException {
        for (SinkCheck sink : some) {
            sink.open();
            sink.attempt(() -> onOpened.accept(sink));
        }
        inputs.read(some, (sink, record, row) -> sides.apply(sink).expected(row));
        some.forEach(sink -> sink.attempt(() -> sink.readTarget(sides.apply(sink), pulse)));
    }

    private void requireTables() {
        List<String> known = sinks.stream()
                .flatMap(sink -> sink.tables().stream())
                .distinct()
                .toList();
        for (String name : tables) {
            if (sinks.stream().noneMatch(sink -> sink.findings.hasFailed())
                    && known.stream().noneMatch(table -> SinkCheck.names(name, table))) {
                List<String> words = known.stream()
                        .flatMap(table -> Stream.of(table.split("\\.", -1)))
                        .toList();
                throw new PipelineException("no target has a table '" + name + "'" + Hints.didYouMean(name, words)
                        + ": leave out --table to see them all");
            }
        }
    }

    private void addNotes(SinkCheck sink) {
        for (DeployedPart part : pipeline.upstream(sink.part)) {
            if (part.type() == ConnectorType.JOB && sink.wantsRowsOf(part)) {
                Stream.concat(Stream.of(part), pipeline.upstream(part).stream())
                        .forEach(writer -> checkProgress(sink, writer));
            }
        }
        for (DeployedPart source : sink.findings.extra() > 0 ? inputs.sourcesOf(sink.part) : List.<DeployedPart>of()) {
            if (!Mirror.isEnabled(source.config())) {
                sink.findings.note(source.connector()
                        + " is no mirror, so rows that have left its source stay, and count as extra");
            }
        }
    }

    /** A target that equals a job's topic is right only as far as the parts before that topic have got. */
    private void checkProgress(SinkCheck sink, DeployedPart writer) {
        if (writer.type() == ConnectorType.JOB) {
            if (JobConfig.isQuery(writer.config())) {
                queries.put(writer.connector(), writer);
            } else {
                sink.findings.note(
                        "the result of " + writer.connector() + " is taken as it is, and not computed again");
            }
            sink.attempt(() -> gaps.of(writer).forEach(sink.findings::onOutdated));
        } else {
            Optional.ofNullable(parts.standstill(writer.connector()))
                    .ifPresent(state -> sink.findings.note(
                            writer.connector() + " is " + state + ", so the jobs may lack its latest rows"));
        }
    }

    /** Returns the sinks, and those of their sources that would not see a change at once. */
    List<String> partsToRestart() {
        return sinks.stream()
                .filter(sink -> !sink.findings.agree())
                .flatMap(sink -> Stream.concat(
                        Stream.of(sink.part),
                        inputs.sourcesOf(sink.part).stream().filter(sources::pauses)))
                .map(DeployedPart::connector)
                .distinct()
                .toList();
    }

    /**
     * Mends the differences of each sink that has no rows to come, which would undo the mended ones.
     *
     * @param first made before the sources have read their input again. A row without a key must have differed then too, or it may yet be sent, and double.
     */
    void repair(Suspension suspension, Repairs repairs, Inspection first) throws InterruptedException {
        pulse.phase("repair, ");
        for (SinkCheck sink : sinks) {
            if (sink.hasDifferences() && !sink.findings.hasBacklog()) {
                pulse.step("stopping " + sink.part.connector());
                context.onCancel(Cancellation.atNextStep(PARTLY_REPAIRED));
                try {
                    suspension.stop(List.of(sink.part.connector()));
                    repairs.mend(
                            sink,
                            row -> row.effect() != TargetRow.Effect.ADDS || first.differs(sink.part, row),
                            inputs,
                            pulse);
                } finally {
                    suspension.end();
                }
                context.onCancel(Cancellation.atOnce(PARTLY_REPAIRED));
            }
        }
    }

    private boolean differs(DeployedPart part, TargetRow row) {
        return sinks.stream()
                .anyMatch(sink -> sink.part.connector().equals(part.connector())
                        && sink.hasDifferences()
                        && sink.comparison().differs(row));
    }

    @Override
    public void close() {
        sinks.forEach(SinkCheck::close);
    }
}
