package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.verify.OpenSink;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.contract.LogStatus.Phase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.DataException;

/**
 * Deletes a sink's {@link FormerRows} that have not come again, once the pipeline has caught up. It stops no part.
 *
 * <p>Installations of one pipeline may share a target, such as one for each shop. Their {@link InputIdentity} may differ, but one URL
 * can also name a database on each machine. Such shops may have most products in common, but not their orders. So if most former rows of
 * one table are missing, all tables keep theirs. That also guards against an emptied source.
 *
 * @param out takes a line for each table that has lost or kept former rows
 */
record Sweep(OperationContext context, String connector, Consumer<String> out) {

    void run() throws InterruptedException {
        ConnectWorker worker = context.worker();
        if (!works(connector)) {
            return;
        }
        try (OpenSink sink = OpenSink.of(worker.worker(), connector, worker.config(connector))
                        .orElseThrow();
                ContextClassLoader ignored = sink.enter()) {
            DeployedPipeline pipeline = DeployedPipeline.of(worker, connector);
            DeployedPart part = pipeline.all().stream()
                    .filter(each -> each.connector().equals(connector))
                    .findFirst()
                    .orElseThrow();
            var input = InputIdentity.of(worker.worker(), part, pipeline.upstream(part));
            sink.target().noteInput(input.topicIds(), input.checksum());
            if (!sink.target().formerRows().isEmpty() && awaitInput(pipeline, part)) {
                sweep(sink, DeployedPipeline.of(worker, connector), input); // The wait may have added topics.
            }
        }
    }

    private void sweep(OpenSink sink, DeployedPipeline pipeline, InputIdentity input) {
        var topics = MirroredTopics.of(context.worker(), pipeline);
        List<FormerRows> mirrored = new ArrayList<>();
        List<FormerRows> missing = new ArrayList<>();
        Map<FormerRows, String> staying = new LinkedHashMap<>();
        for (FormerRows rows : sink.target().formerRows()) {
            if (topics.tablesOf(rows.topic()).isEmpty()) {
                staying.put(rows, "they do not come only from mirrors that see all rows");
                continue;
            }
            if (rows.hasOtherInput(input.checksum())) {
                staying.put(rows, "they were read with another address, filter or query");
                continue;
            }
            mirrored.add(rows);
            keepPresentRows(sink, rows).ifPresent(reason -> staying.put(rows, reason));
            // A restored topic has its old id, which proves that the rows are its own.
            if (rows.areMostlyMissing() && !input.topicIds().contains(rows.topicId())) {
                missing.add(rows);
            }
        }
        // One change can replace all rows of a view, so its tables decide for it.
        Optional<FormerRows> foreign = missing.stream()
                .filter(rows -> !topics.isViewOf(rows.topic(), mirrored))
                .findFirst();
        if (foreign.isPresent()) {
            out.accept("warning: " + connector + " keeps the rows of an earlier run or server, since most of those in "
                    + foreign.get().table() + " have not come again: unless they are of another source,"
                    + " remove them with millrace verify --repair");
            // The evidence goes last, so that a sweep after a kill decides the same.
            Stream.concat(staying.keySet().stream(), mirrored.stream())
                    .sorted(Comparator.comparing(foreign.get()::equals))
                    .forEach(FormerRows::forget);
        } else {
            mirrored.removeAll(staying.keySet());
            removeAll(mirrored);
            staying.forEach(this::giveUp);
        }
    }

    private void removeAll(List<FormerRows> tables) {
        Map<FormerRows, String> staying = new LinkedHashMap<>();
        tables.forEach(rows -> remove(rows, staying));
        // With foreign keys, each pass may free the rows of further tables.
        for (int before = Integer.MAX_VALUE; staying.size() < before; ) {
            before = staying.size();
            List.copyOf(staying.keySet()).forEach(rows -> remove(rows, staying));
        }
        staying.forEach(this::giveUp);
    }

    /** Returns whether the sink has written all rows that its mirrors had. */
    private boolean awaitInput(DeployedPipeline pipeline, DeployedPart sink) throws InterruptedException {
        List<DeployedPart> upstream = pipeline.upstream(sink);
        if (!upstream.stream().allMatch(part -> works(part.connector()) && !isLoading(part))) {
            return false;
        }
        List<DeployedPart> jobs = upstream.stream()
                .filter(part -> part.type() == ConnectorType.JOB)
                .toList();
        var extent = new Extent(pipeline, List.of(), jobs, List.of(sink), Set.of());
        return CatchUp.await(context, new Suspension(context.worker(), "reload " + pipeline.name()), extent)
                .isEmpty();
    }

    private boolean works(String part) {
        RunningWorker worker = context.worker().worker();
        ConnectorPlan plan = worker.storage().plan().image().connector(part);
        return plan != null
                && plan.target() == TargetState.RUNNING
                && worker.statuses().trouble(plan) == null;
    }

    private boolean isLoading(DeployedPart part) {
        if (!context.isLive() || !Mirror.isEnabled(part.config())) {
            return false;
        }
        RunningWorker worker = context.worker().worker();
        MirrorFigures mirror = worker.statuses().mirror(part.connector());
        return mirror == null
                || !mirror.allAre(Phase.FOLLOWING, Phase.COMPARED)
                || !worker.startOrder().behind(List.of(part.connector())).isEmpty();
    }

    /** Exempts the rows that the topic has. Returns a reason if the others must stay too. */
    private static Optional<String> keepPresentRows(OpenSink sink, FormerRows rows) {
        Set<String> tables = new HashSet<>();
        var hasBadRecord = new AtomicBoolean();
        try (var reader = sink.newReader()) {
            reader.forEach(rows.topic(), record -> {
                try {
                    Optional.ofNullable(sink.delivered(record))
                            .map(sink.target()::expect)
                            .ifPresent(row -> {
                                rows.keep(row);
                                tables.add(row.layout().table());
                            });
                } catch (DataException e) {
                    hasBadRecord.set(true); // Its key is unknown, so any former row may be its last good version.
                }
            });
        }
        if (hasBadRecord.get()) {
            return Optional.of("some of its records were set aside");
        }
        if (tables.isEmpty()) { // A tombstone shows where the rows of an empty topic would go.
            Optional.ofNullable(sink.delivered(new ConsumerRecord<>(rows.topic(), 0, 0, null, null)))
                    .map(sink.target()::table)
                    .ifPresent(tables::add);
        }
        return tables.contains(rows.table()) ? Optional.empty() : Optional.of("the sink does not write it any more");
    }

    private void remove(FormerRows rows, Map<FormerRows, String> staying) {
        FormerRows.Removal removal = rows.remove();
        if (removal.rows() > 0) {
            out.accept("deleted " + Plural.of(removal.rows(), "row") + " of an earlier run or server from "
                    + rows.table());
        }
        if (removal.reasonToStay() == null) {
            staying.remove(rows);
            rows.forget();
        } else {
            staying.put(rows, removal.reasonToStay());
        }
    }

    private void giveUp(FormerRows rows, String reason) {
        out.accept("warning: " + rows.table() + " may keep rows of an earlier run or server, since " + reason
                + ": millrace verify finds them, and --repair removes them, with those of other writers");
        rows.forget();
    }
}
