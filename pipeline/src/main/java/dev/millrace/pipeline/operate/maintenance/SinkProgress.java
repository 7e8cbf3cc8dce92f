package dev.millrace.pipeline.operate.maintenance;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.await.PartWatch;
import dev.millrace.pipeline.operate.await.PipelineWait;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.LogStatus.Phase;
import java.util.List;
import java.util.stream.Stream;

/** Tells how far a sink has got with the present rows of its sources. */
record SinkProgress(OperationContext context, String connector) {

    /** Returns whether the sink has written all rows that its mirrors had. */
    boolean awaitWritten() throws InterruptedException {
        DeployedPipeline pipeline = DeployedPipeline.of(context.worker(), connector);
        DeployedPart sink = pipeline.part(connector);
        List<DeployedPart> upstream = pipeline.upstream(sink);
        var parts = new PartWatch(context);
        if (!upstream.stream().allMatch(part -> parts.isHealthy(part.connector()) && !isLoading(part))) {
            return false;
        }
        if (!context.isLive()) {
            return true; // The run has processed all its input.
        }
        Stream<DeployedPart> jobs = upstream.stream().filter(part -> part.type() == ConnectorType.JOB);
        List<String> writers = upstream.stream().map(DeployedPart::connector).toList();
        try (var wait = new PipelineWait(context)) {
            for (DeployedPart reader : pipeline.inFlowOrder(Stream.concat(jobs, Stream.of(sink)))) {
                wait.awaitArrival(reader, writers);
            }
            return wait.warnings().isEmpty();
        }
    }

    private boolean isLoading(DeployedPart part) {
        if (!context.isLive() || !Mirror.isEnabled(part.config())) {
            return false;
        }
        RunningWorker worker = context.worker().worker();
        MirrorFigures mirror = worker.statuses().mirror(part.connector());
        return mirror == null
                || !mirror.allAre(Phase.FOLLOWING, Phase.COMPARED)
                || worker.startOrder().isBehind(part.connector());
    }
}
