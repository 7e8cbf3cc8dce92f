package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.Clients;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.position.Positions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.TopicPartition;

/** Keeps a rewind from deleting the versions that a history has yet to read. */
final class UnreadVersions {

    private static final long PAUSE_MS = 500;

    private final OperationContext context;
    private final ConnectWorker worker;
    private final Suspension suspension;
    private final Set<String> topics;
    private final List<DeployedPart> histories;

    /** @param topics those that the rewind empties */
    UnreadVersions(OperationContext context, Suspension suspension, List<DeployedPart> sinks, Set<String> topics) {
        this.context = context;
        this.worker = context.worker();
        this.suspension = suspension;
        this.topics = topics;
        // An earlier attempt has stopped a sink only after this wait.
        this.histories = sinks.stream()
                .filter(sink -> History.isEnabled(sink.config())
                        && !suspension.connectors().contains(sink.connector()))
                .toList();
    }

    /** @throws PipelineException if a history has unread versions, and is not at work */
    void requireReaders() {
        for (DeployedPart sink : histories) {
            if (!isAtWork(sink.connector()) && hasUnread(sink)) {
                throw new PipelineException("the history of " + sink.connector()
                        + " would lose the versions that it has not read: let it catch up first");
            }
        }
    }

    /** Stops the writers, and waits until the histories have all their versions. After a failure, the writers run again. */
    void await(List<DeployedPart> writers) throws InterruptedException {
        if (histories.isEmpty()) {
            return;
        }
        context.onCancel(Cancellation.atNextStep("nothing has changed"));
        try {
            suspension.stop(writers.stream().map(DeployedPart::connector).toList());
            for (DeployedPart sink : histories) {
                while (hasUnread(sink)) {
                    requireReaders();
                    context.progress(
                            "waiting until the history of " + sink.connector() + " has committed all versions");
                    worker.writable().broadcast(new Broadcast.Commit(sink.connector()));
                    TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            suspension.end();
            throw e;
        }
    }

    private boolean isAtWork(String sink) {
        return context.isLive()
                && worker.targetState(sink) == TargetState.RUNNING
                && worker.views().measuredDetails(sink).trouble() == null;
    }

    private boolean hasUnread(DeployedPart sink) {
        Map<TopicPartition, Long> committed = worker.worker()
                .cluster()
                .committed(Clients.sinkGroup(sink.connector(), worker.config(sink.connector())));
        var found = new AtomicBoolean();
        try (var reader = worker.worker().committedReader()) {
            List<TopicPartition> partitions = topics.stream()
                    .filter(sink::reads)
                    .flatMap(topic -> reader.partitions(topic).stream())
                    .toList();
            endsOfStates(sink, reader.ends(partitions))
                    .forEach((partition, end) ->
                            reader.read(partition, committed.getOrDefault(partition, 0L), first -> {
                                found.compareAndSet(false, first.offset() < end);
                                return false;
                            }));
        }
        return found.get();
    }

    /** Leaves out the records of an unfinished step. They are no state of their table, and no sink reads them. */
    private Map<TopicPartition, Long> endsOfStates(DeployedPart sink, Map<TopicPartition, Long> logEnds) {
        Map<TopicPartition, Long> ends = new HashMap<>(logEnds);
        Positions positions =
                worker.writable().positionsOf(sink.connector(), worker.worker().admin());
        if (positions != null) {
            positions.sync();
            Map<TopicPartition, Long> announced = positions.announced(topics);
            ends.replaceAll((partition, end) -> positions.kindOf(partition.topic()) == Positions.Kind.PLAIN
                    ? end
                    : announced.getOrDefault(partition, 0L));
        }
        return ends;
    }
}
