package dev.millrace.operations.offsets;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.rest.CallerOffsets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deployment.Deployments;
import dev.millrace.pipeline.job.JobConfig;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reaches a connector's offsets on the worker of this process, with the rights of a caller. */
public final class WorkerOffsets implements OffsetAccess {
    private final ConnectWorker worker;
    private final Deployments deployments;
    private final String name;
    private final CallerOffsets offsets;
    private final boolean sink;

    /** Refuses a missing connector and a job. */
    public WorkerOffsets(HttpRole role, ConnectWorker worker, Deployments deployments, String name) {
        worker.catchUp();
        if (JobConfig.isJob(worker.config(name))) {
            throw RequestRefusedException.badRequest(AbstractJobConnector.offsetsRefusal(name));
        }
        this.worker = worker;
        this.deployments = deployments;
        this.name = name;
        this.offsets = new CallerOffsets(role, worker, deployments, name);
        this.sink = worker.connector(name).type() == ConnectorType.SINK;
    }

    /** Returns the offsets before a change; for null, before the last one. */
    public OffsetTarget before(@Nullable Integer change) {
        return OffsetTarget.saved(name, OffsetDocument.of(offsets.history().offsets()), change);
    }

    @Override
    public Positions read(@Nullable Long timeMs) {
        return Positions.of(
                sink,
                OffsetEntry.in(OffsetDocument.of(offsets.read()), sink),
                sink ? deployments.partitions(name, timeMs) : null);
    }

    @Override
    public TargetState state() {
        return worker.targetState(name);
    }

    @Override
    public void stop(TargetState state) {
        if (state != TargetState.STOPPED) {
            worker.setTargetState(name, TargetState.STOPPED);
        }
        worker.awaitStopped(name);
    }

    @Override
    public void restore(TargetState state) {
        if (state != TargetState.STOPPED) {
            worker.setTargetState(name, state);
        }
    }

    @Override
    public Integer save(List<OffsetEntry> entries) {
        return offsets.save(ofWorker(entries).offsets()).number();
    }

    @Override
    public void forget(int number) {
        deployments.forgetOffsets(name, number);
    }

    @Override
    public String write(List<OffsetEntry> entries) {
        return offsets.alter(ofWorker(entries));
    }

    @Override
    public boolean isAnswer(RuntimeException failure) {
        return !(failure instanceof RequestRefusedException refused && refused.status() > 500);
    }

    private static ConnectorOffsets ofWorker(List<OffsetEntry> offsets) {
        return OffsetDocument.as(Map.of("offsets", offsets), ConnectorOffsets.class);
    }
}
