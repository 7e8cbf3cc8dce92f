package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.StartAfter;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.end.Backlog;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.rows.contract.end.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Waits until the sources have read their input, and then until each further part has passed the records that it has by then. */
final class CatchUp {

    private static final long PAUSE_MS = 100;

    /** A sink that never rests commits only once a minute by itself. */
    private static final int PAUSES_PER_COMMIT = 30;

    /** A file sink that has read all records for so many pauses, and has not committed them, keeps them in open files. */
    private static final int IDLE_PAUSES_MAX = 25;

    /** A part may retry without end, and the wait for it keeps other operations out. A database's restart is shorter. */
    private static final long RETRYING_MS_MAX = 30_000;

    private static final String GOES_ON = "only its wait has ended, and the parts catch up by themselves";

    private final OperationContext context;
    private final ConnectWorker worker;
    private final Suspension suspension;
    private final Backlog backlog;
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Map<String, Long> retryingSinceMs = new HashMap<>();

    private CatchUp(OperationContext context, Suspension suspension, Backlog backlog) {
        this.context = context;
        this.worker = context.worker();
        this.suspension = suspension;
        this.backlog = backlog;
    }

    /** Returns a line for each part that does not run. */
    static Set<String> await(OperationContext context, Suspension suspension, Extent extent)
            throws InterruptedException {
        if (!context.isLive()) {
            context.runToEnd();
            return Set.of();
        }
        context.onCancel(Cancellation.atOnce(GOES_ON));
        RunningWorker worker = context.worker().worker();
        try (var probe = worker.committedReader()) {
            var catchUp = new CatchUp(context, suspension, new Backlog(worker.admin(), probe));
            for (SourceReset source : extent.sources()) {
                String name = source.source().connector();
                while (catchUp.runs(name) && !source.isRead(context.worker())) {
                    catchUp.pause(name);
                }
            }
            for (DeployedPart reader : extent.readers()) {
                catchUp.await(reader);
            }
            for (DeployedPart sink : extent.sinks()) {
                catchUp.awaitReplacement(sink, extent);
            }
            return catchUp.warnings;
        }
    }

    /** A job's input may never rest, and its records may pass each of its repartition topics in turn. */
    private void await(DeployedPart part) throws InterruptedException {
        String name = part.connector();
        Subscriber reader = Objects.requireNonNull(part.reader());
        if (reader.isBlocked(backlog.topics())) {
            warnings.add(name + " waits for a missing topic");
            return;
        }
        while (runs(name)
                && part.config().containsKey(AbstractJobConnector.INPUT_FROM)
                && !worker.worker().startOrder().behind(List.of(name)).isEmpty()) {
            pause(name);
        }
        Map<TopicPartition, Long> passed = Map.of();
        int round = 0;
        long repartitions = 0;
        while (round <= repartitions && runs(name)) {
            Map<TopicPartition, Long> ends = backlog.ends(reader);
            if (ends == null) {
                pause(name);
            } else if (ends.equals(passed)) {
                return;
            } else {
                awaitCommit(name, reader, ends);
                passed = ends;
                repartitions = ends.keySet().stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .filter(topic -> reader.isJob() && !part.reads(topic))
                        .count();
                round++;
            }
        }
    }

    /** No offset shows that an empty result has replaced the old rows. */
    private void awaitReplacement(DeployedPart sink, Extent extent) throws InterruptedException {
        List<String> topics = extent.topics().stream().filter(sink::reads).toList();
        try (OldRows rows = topics.isEmpty() ? null : OldRows.open(worker, sink.connector(), sink.config(), warnings)) {
            while (rows != null
                    && warnings.isEmpty()
                    && rows.isReplacing(topics)
                    && extent.connectors().stream().allMatch(this::runs)) {
                pause(sink.connector());
            }
        }
    }

    private void awaitCommit(String name, Subscriber reader, Map<TopicPartition, Long> ends)
            throws InterruptedException {
        boolean writesFiles = worker.worker().plugins().has(worker.config(name), Trait.FILES);
        int idle = 0;
        for (long pauses = 1; runs(name) && !backlog.hasPassed(reader, ends); pauses++) {
            if (!reader.isJob() && pauses % PAUSES_PER_COMMIT == 0) {
                worker.writable().broadcast(new Broadcast.Commit(name));
            }
            worker.views().jobTasks(name).forEach(AbstractJobTask::requestCommit);
            StatusDetails details = pause(name);
            idle = writesFiles && details.current() && details.trouble() == null && Objects.equals(details.lag(), 0L)
                    ? idle + 1
                    : 0;
            if (idle == IDLE_PAUSES_MAX) {
                // A stop finishes the files, after the last commit.
                suspension.restart(List.of(name), context, GOES_ON);
                return;
            }
        }
    }

    /** Returns whether a part runs, and all that it waits for. */
    private boolean runs(String name) {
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

    /** Counts from this wait's first look, since the rewind may have removed an older cause. */
    private boolean retriesForLong(String name, @Nullable Trouble trouble) {
        if (trouble == null || trouble.state() != Trouble.State.RETRYING) {
            retryingSinceMs.remove(name);
            return false;
        }
        long nowMs = context.clock().millis();
        return nowMs - retryingSinceMs.computeIfAbsent(name, first -> nowMs) > RETRYING_MS_MAX;
    }

    private StatusDetails pause(String name) throws InterruptedException {
        StatusDetails details = worker.views().measuredDetails(name);
        Long lag = details.lag();
        context.progress("waiting for " + name + ": " + Plural.of(details.records(), "record")
                + (lag == null || lag == 0 ? "" : ", " + Plural.of(lag, "offset") + " left")
                + (details.trouble() == null ? "" : ", " + details.trouble().stateAndTime()));
        TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        return details;
    }
}
