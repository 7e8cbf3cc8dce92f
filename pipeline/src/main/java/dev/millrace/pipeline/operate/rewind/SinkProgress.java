package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.LogStatus.Phase;
import java.util.List;
import java.util.Set;

/** Tells how far a sink has got with the present rows of its sources. */
record SinkProgress(OperationContext context, String connector) {

    /** Returns whether the sink has written all rows that its mirrors had. */
    boolean awaitWritten() throws InterruptedException {
        DeployedPipeline pipeline = DeployedPipeline.of(context.worker(), connector);
        DeployedPart sink = pipeline.part(connector);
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

    /** Returns whether the sink runs without trouble. */
    boolean isRunning() {
        return works(connector);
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
}
