package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.client.DeclaredTopics;
import dev.millrace.connect.worker.client.TopicScan;
import dev.millrace.connect.worker.verify.OpenSink;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.FormerRows;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.DataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a sink's {@link FormerRows} that have not come again. Only the topics of mirrors, and of queries over them, have all rows of their
 * tables, and only after their parts have caught up. No part is stopped, so a kill leaves nothing to finish.
 *
 * @param out takes a line for each table that has lost or kept former rows
 */
record Sweep(OperationContext context, String connector, Consumer<String> out) {

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);

    void run() throws InterruptedException {
        ConnectWorker worker = context.worker();
        if (!works(connector)) {
            return;
        }
        try (OpenSink sink = OpenSink.of(worker.worker(), connector, worker.config(connector))
                        .orElseThrow();
                ContextClassLoader ignored = sink.enter()) {
            List<FormerRows> former = sink.target().formerRows();
            if (!former.isEmpty()) {
                sweep(sink, former, DeployedPipeline.of(worker, connector));
            }
        }
    }

    private void sweep(OpenSink sink, List<FormerRows> former, DeployedPipeline pipeline) throws InterruptedException {
        if (!awaitInput(pipeline)) {
            return;
        }
        Set<String> cut = new DeclaredTopics(context.worker().worker().admin())
                .withoutBeginning(topic -> pipeline.parts().stream().anyMatch(part -> part.reads(topic)));
        Map<FormerRows, String> staying = new LinkedHashMap<>();
        for (FormerRows rows : former) {
            if (isMirrored(pipeline, rows.topic(), cut)) {
                keepPresentRows(sink, rows);
                remove(rows, staying);
            } else {
                giveUp(rows, "they do not come from mirrors alone");
            }
        }
        // A foreign key lets a row go only after those of another table.
        for (int before = Integer.MAX_VALUE; staying.size() < before; ) {
            before = staying.size();
            List.copyOf(staying.keySet()).forEach(rows -> remove(rows, staying));
        }
        staying.forEach(this::giveUp);
    }

    /** Returns whether the sink has written all rows that its mirrors had. */
    private boolean awaitInput(DeployedPipeline pipeline) throws InterruptedException {
        DeployedPart sink = pipeline.all().stream()
                .filter(part -> part.connector().equals(connector))
                .findFirst()
                .orElseThrow();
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
                || !Set.of("following", "compared").containsAll(mirror.phases().values())
                || !worker.startOrder().behind(List.of(part.connector())).isEmpty();
    }

    /** @param excluded the topics that have lost their beginning, and those on the way here */
    private static boolean isMirrored(DeployedPipeline pipeline, String topic, Set<String> excluded) {
        Set<String> further = new HashSet<>(excluded);
        List<DeployedPart> writers =
                pipeline.all().stream().filter(part -> part.writes(topic)).toList();
        if (!further.add(topic) || writers.size() != 1) {
            return false;
        }
        DeployedPart writer = writers.get(0);
        if (!JobConfig.isQuery(writer.config())) {
            return Mirror.isEnabled(writer.config());
        }
        return writer.hasKnownTopics()
                && writer.wiring().inputs().stream()
                        .filter(input -> !writer.writes(input))
                        .allMatch(input -> isMirrored(pipeline, input, further));
    }

    private static void keepPresentRows(OpenSink sink, FormerRows rows) {
        try (var reader = sink.newReader()) {
            TopicScan.read(reader, TopicScan.partitions(reader, rows.topic()), record -> {
                try {
                    Optional.ofNullable(sink.delivered(record))
                            .map(sink.target()::expect)
                            .ifPresent(rows::keep);
                } catch (DataException e) {
                    LOG.debug("A bad record has no row: topic={} offset={}", record.topic(), record.offset());
                }
                return true;
            });
        }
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
                + ": millrace verify finds them, and --repair removes them");
        rows.forget();
    }
}
