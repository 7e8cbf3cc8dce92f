package dev.millrace.pipeline.operate.await;

import dev.millrace.connect.arrival.Arrival;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.StartAfter;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.rows.contract.end.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the running parts of a pipeline, one after the other. The caller names each part after those that feed it. A paused or stopped
 * part ends its wait with a warning, and a failed one with a {@link PipelineException}. The operation's thread only.
 */
public final class PipelineWait implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PipelineWait.class);

    /** A file sink that has read all records for so many pauses, and has not committed them, keeps them in open files. The wait then has it finish those. */
    private static final int IDLE_PAUSES_MAX = 25;

    /**
     * After so many such pauses, about a minute, the wait ends with a warning. The sink may be unable to finish its files, as when a halted part outside the
     * operation owes it the rest of a table that it has to replace as a whole.
     */
    private static final int UNFINISHED_PAUSES_MAX = 600;

    /** A part may retry without end, and the wait for it keeps other operations out. A database's restart is shorter. */
    private static final long RETRYING_MS_MAX = 30_000;

    private final OperationContext context;
    private final ConnectWorker worker;
    private final ClusterAdmin cluster;
    private final PartWatch parts;
    private final BoundedReader probe;
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Map<String, Long> retryingSinceMs = new HashMap<>();

    public PipelineWait(OperationContext context) throws InterruptedException {
        context.onCancel(Cancellation.atOnce("only its wait has ended, and the parts catch up by themselves"));
        this.context = context;
        this.worker = context.worker();
        this.cluster = worker.worker().cluster();
        this.parts = new PartWatch(context);
        this.probe = worker.worker().committedReader();
    }

    /** Returns a line for each part whose wait has ended early, so that the result is incomplete. */
    public Set<String> warnings() {
        return warnings;
    }

    /** Waits for a condition that depends on a part. */
    public void awaitUntil(String connector, BooleanSupplier isDone) throws InterruptedException {
        while (runs(connector) && !isDone.getAsBoolean()) {
            parts.pause(connector);
        }
    }

    /**
     * Waits until a job or sink has processed the input that it has now.
     *
     * @param writers the connectors that have to run meanwhile. A sink that replaces a table commits none of the new rows before their writers have finished
     */
    public void awaitArrival(DeployedPart part, List<String> writers) throws InterruptedException {
        String name = part.connector();
        Subscriber reader = Objects.requireNonNull(part.reader());
        if (reader.isBlocked(cluster.topicsWithInternal())) {
            warnings.add(name + " waits for a missing topic");
            return;
        }
        if (part.config().containsKey(AbstractJobConnector.INPUT_FROM)) {
            awaitUntil(name, () -> !worker.worker().startOrder().isBehind(name));
        }
        var arrival = new Arrival(topic -> reader.isJob() && (!part.reads(topic) || part.writes(topic)), probe);
        boolean writesFiles = worker.worker().plugins().has(worker.config(name), Trait.FILES);
        int idle = 0;
        while (runs(name) && writers.stream().allMatch(this::runs) && !hasArrived(part, reader, arrival)) {
            StatusDetails details = parts.pauseForCommit(part);
            idle = writesFiles && details.current() && Objects.equals(details.lag(), 0L) ? idle + 1 : 0;
            if (idle == UNFINISHED_PAUSES_MAX) {
                warnings.add(name + " has not finished its files");
                return;
            } else if (idle > 0 && idle % IDLE_PAUSES_MAX == 0) {
                worker.writable().broadcast(new Broadcast.Commit(name, true));
            }
        }
    }

    /** Returns false also while the brokers don't answer. */
    private boolean hasArrived(DeployedPart part, Subscriber reader, Arrival arrival) {
        try {
            Set<String> assigned =
                    arrival.topics(cluster.assignment(reader.group()).topics(), cluster::topicsWithInternal);
            if (assigned.isEmpty()) {
                return cluster.topicsWithInternal().stream().noneMatch(part::reads);
            }
            // A job names the topics of its global tables too, but its group neither gets nor commits those.
            Set<String> global = new HashSet<>(reader.isJob() ? reader.topics() : Set.of());
            global.removeAll(cluster.committedTopics(reader.group()));
            return arrival.isComplete(parts.backlog(
                    part, topic -> assigned.contains(topic) || (reader.reads(topic) && !global.contains(topic))));
        } catch (RetriableException | org.apache.kafka.connect.errors.RetriableException e) {
            LOG.debug("A group's backlog is not known: group={} error={}", reader.group(), e.toString());
            return false;
        }
    }

    /** Returns whether a part runs, and also all parts that it waits for. Adds a warning if not. */
    public boolean runs(String name) {
        TargetState target = worker.targetState(name);
        if (target != TargetState.RUNNING) {
            warnings.add(name + " is " + target.name().toLowerCase(Locale.ROOT)
                    + ", so the result is complete only after millrace resume " + name);
            return false;
        }
        StatusDetails details = worker.views().measuredDetails(name);
        if (details.current() && details.parts().anyMatch(part -> part.state() == RunState.FAILED)) {
            throw new PipelineException(name + " has failed, so the result is not complete: millrace describe " + name
                    + " shows the cause");
        }
        if (retriesForLong(name, details.trouble())) {
            throw new PipelineException(name + " keeps retrying, so the result is not complete yet: millrace describe "
                    + name + " shows the cause");
        }
        Map<String, String> config = worker.config(name);
        List<String> awaited = new ArrayList<>(StartAfter.of(config));
        awaited.addAll(ConnectorDefinition.list(config.get(AbstractJobConnector.INPUT_FROM)));
        return worker.worker().startOrder().behind(awaited).stream().allMatch(this::runs);
    }

    /** Counts from this wait's first look, since the operation may have removed an older cause. */
    private boolean retriesForLong(String name, @Nullable Trouble trouble) {
        if (trouble == null || trouble.state() != Trouble.State.RETRYING) {
            retryingSinceMs.remove(name);
            return false;
        }
        long nowMs = context.clock().millis();
        return nowMs - retryingSinceMs.computeIfAbsent(name, first -> nowMs) > RETRYING_MS_MAX;
    }

    @Override
    public void close() {
        probe.close();
    }
}
