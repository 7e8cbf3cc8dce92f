package dev.millrace.pipeline.operate.await;

import dev.millrace.connect.arrival.Backlog;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.streams.process.progress.OffsetMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the states and backlogs of deployed parts, and pauses an operation that waits for them. The operation's thread only. */
public final class PartWatch {

    private static final long PAUSE_MS = 100;

    /** A sink that never rests commits only once a minute by itself. */
    private static final long COMMIT_REQUEST_MS = 2_000;

    private final OperationContext context;
    private final RunningWorker worker;
    private final Map<String, Long> nextCommitRequestMs = new HashMap<>();

    public PartWatch(OperationContext context) {
        this.context = context;
        this.worker = context.worker().worker();
    }

    /** Returns why a part passes no records, such as {@code paused}; null if it works, or waits for an answer. */
    public @Nullable String standstill(String connector) {
        ConnectorPlan plan = worker.storage().plan().image().connector(connector);
        if (plan == null || plan.target() != TargetState.RUNNING) {
            return plan == null ? "deleted" : plan.target().name().toLowerCase(Locale.ROOT);
        }
        Trouble trouble = context.isLive() ? worker.statuses().trouble(plan) : null;
        return trouble == null || trouble.state() == Trouble.State.STALLED ? null : trouble.stateAndTime();
    }

    /** Returns whether a part runs without any trouble. */
    public boolean isHealthy(String connector) {
        ConnectorPlan plan = worker.storage().plan().image().connector(connector);
        return plan != null
                && plan.target() == TargetState.RUNNING
                && worker.statuses().trouble(plan) == null;
    }

    /** Returns the backlog of a job or sink in the selected topics. */
    public Backlog backlog(DeployedPart reader, Predicate<String> selected) {
        List<String> topics =
                worker.cluster().topicsWithInternal().stream().filter(selected).toList();
        return worker.cluster().backlog(Objects.requireNonNull(reader.group()), topics, OffsetMetadata::holdsResults);
    }

    /** Asks a job or sink to commit, so that its backlog shows its progress, and then {@linkplain #pause pauses}. */
    public StatusDetails pauseForCommit(DeployedPart reader) throws InterruptedException {
        String name = reader.connector();
        long nowMs = context.clock().millis();
        if (reader.type() == ConnectorType.JOB) {
            context.worker().views().jobTasks(name).forEach(AbstractJobTask::requestCommit);
        } else if (nowMs >= nextCommitRequestMs.getOrDefault(name, nowMs)) {
            nextCommitRequestMs.put(name, nowMs + COMMIT_REQUEST_MS);
            context.worker().writable().broadcast(new Broadcast.Commit(name, false));
        }
        return pause(name);
    }

    /** Shows the progress of a part, and waits a moment. Returns the status that it has shown. */
    public StatusDetails pause(String connector) throws InterruptedException {
        StatusDetails details = context.worker().views().measuredDetails(connector);
        Long lag = details.lag();
        context.progress("waiting for " + connector + ": " + Plural.of(details.records(), "record")
                + (lag == null || lag == 0 ? "" : ", " + Plural.of(lag, "offset") + " left")
                + (details.trouble() == null ? "" : ", " + details.trouble().stateAndTime()));
        TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        return details;
    }
}
