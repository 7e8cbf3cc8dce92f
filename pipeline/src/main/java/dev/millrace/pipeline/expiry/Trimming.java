package dev.millrace.pipeline.expiry;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.task.ConnectorOrders;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Subscriber;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the topics of a copy: one source and one sink, on a broker of their own. Once the topics exceed the bound, the records that the sink
 * has committed are deleted, and the source waits while more than the bound is unread. A smaller copy keeps all its records.
 *
 * <p>The source waits for the sink's reading, and not for its commits. A sink may commit only after further records, as for an open file or
 * a row's parent. Not thread-safe.
 */
public final class Trimming {

    private static final Logger LOG = LoggerFactory.getLogger(Trimming.class);

    /** Tests choose less. */
    private static final long BYTES_MAX = Long.getLong("millrace.copy.bytes.max", 256 << 20);

    /**
     * The settings of the broker. It frees whole segments only, and an emptied log's last segment at its next check. Rows that will be deleted
     * need no compaction.
     */
    public static final List<String> BROKER_SETTINGS = List.of(
            "log.segment.bytes=" + BYTES_MAX / 16,
            "log.segment.delete.delay.ms=0",
            "log.retention.check.interval.ms=2000",
            "log.cleaner.min.compaction.lag.ms=3600000");

    /** The topics that the sink reads. Each method may throw a {@link KafkaException}. */
    interface Topics {

        /** Returns the size of each partition that is not empty. */
        Map<TopicPartition, Long> bytes();

        Map<TopicPartition, Offsets> offsets(Set<TopicPartition> partitions);

        void delete(Map<TopicPartition, RecordsToDelete> arrived);
    }

    /** The ends of a partition, and the sink's offsets in it. Those are not above the start while they are unknown. */
    record Offsets(long start, long committed, long position, long end) {}

    private final Topics topics;
    private final ConnectorOrders ofSource;
    private final long bytesMax;
    private final @Nullable Runnable beforeLoss;

    private boolean deletesRead;

    Trimming(Topics topics, ConnectorOrders ofSource, long bytesMax, @Nullable Runnable beforeLoss) {
        this.topics = topics;
        this.ofSource = ofSource;
        this.bytesMax = bytesMax;
        this.beforeLoss = beforeLoss;
    }

    /**
     * Call it between the rollout and the start of the parts.
     *
     * @param beforeLoss lets the records go once the sink has read them, and runs before that first happens; null to wait for its commits
     */
    public static Trimming of(RunningWorker worker, Graph copy, @Nullable Runnable beforeLoss) {
        Subscriber sink = copy.subscribers().get(0);
        ConnectorLedger ofSource =
                worker.ledger(copy.of(Account.Kind.SOURCE).get(0).connector());
        ConnectorLedger ofSink = worker.ledger(copy.connector(sink));
        ofSink.orders()
                .refuseLoss(
                        "it lacks rows that were copied before, and a large copy does not keep them: read them again with --fresh");
        return new Trimming(new CopyTopics(worker, sink, ofSink), ofSource.orders(), BYTES_MAX, beforeLoss);
    }

    /** Looks once at the topics. A failure keeps the records, and leaves the source as it is. */
    public void step() {
        try {
            Map<TopicPartition, Long> bytes = topics.bytes();
            ofSource.holdBack(
                    bytes.values().stream().mapToLong(Long::longValue).sum() > bytesMax && trim(bytes) > bytesMax);
        } catch (KafkaException e) {
            LOG.warn("The copy's topics are not trimmed, will try again: error={}", e.getMessage());
        }
    }

    /** Deletes the records that have arrived, and returns an estimate of the unread bytes. */
    private long trim(Map<TopicPartition, Long> bytes) {
        Map<TopicPartition, Offsets> offsets = topics.offsets(bytes.keySet());
        if (beforeLoss != null && !deletesRead) {
            beforeLoss.run();
            deletesRead = true;
        }
        Map<TopicPartition, RecordsToDelete> arrived = new HashMap<>();
        double unread = 0;
        for (Map.Entry<TopicPartition, Long> size : bytes.entrySet()) {
            TopicPartition partition = size.getKey();
            Offsets log = requireNonNull(offsets.get(partition));
            long written = Math.max(log.start(), log.committed());
            long read = Math.max(written, log.position());
            long kept = deletesRead ? read : written;
            if (kept > log.start()) {
                arrived.put(partition, RecordsToDelete.beforeOffset(kept));
            }
            unread += read < log.end() ? (double) size.getValue() * (log.end() - read) / (log.end() - log.start()) : 0;
        }
        topics.delete(arrived);
        return (long) unread;
    }
}
