package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.arrival.Backlog;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.pipeline.operate.await.PartWatch;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.position.Positions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Keeps a rewind from deleting the versions that a history has yet to read. */
final class UnreadVersions {

    private final OperationContext context;
    private final ConnectWorker worker;
    private final PartWatch parts;
    private final Suspension suspension;
    private final Set<String> topics;
    private final List<DeployedPart> histories;

    /** @param topics those that the rewind empties */
    UnreadVersions(OperationContext context, Suspension suspension, List<DeployedPart> sinks, Set<String> topics) {
        this.context = context;
        this.worker = context.worker();
        this.parts = new PartWatch(context);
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
            boolean isAtWork = context.isLive() && parts.isHealthy(sink.connector());
            if (!isAtWork && hasUnread(sink)) {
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
                    parts.pauseForCommit(sink);
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            suspension.end();
            throw e;
        }
    }

    private boolean hasUnread(DeployedPart sink) {
        Backlog backlog = parts.backlog(sink, topic -> topics.contains(topic) && sink.reads(topic));
        try (var probe = worker.worker().committedReader()) {
            return !backlog.isEmptyBefore(endsOfStates(sink, backlog.ends()), probe);
        }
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
                    : Math.min(end, announced.getOrDefault(partition, 0L)));
        }
        return ends;
    }
}
