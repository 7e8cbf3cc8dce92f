package dev.millrace.connect.worker.storage;

import dev.millrace.connect.position.Announcer;
import dev.millrace.connect.position.MirrorPositions;
import dev.millrace.connect.position.PositionRecord.Announcement;
import dev.millrace.rows.Lasting;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces the ends of the topics whose mirror or job has halted between two positions. Readers would otherwise wait for good for the
 * records that other producers write there. One worker of the group does this, on a thread of its own.
 */
public final class RestingWriters implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RestingWriters.class);

    private final WorkerStorage storage;
    private final ClusterAdmin cluster;
    private final BooleanSupplier isFirstWorker;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        var daemon = new Thread(null, work, "resting-writers", 0, false);
        daemon.setDaemon(true);
        return daemon;
    });

    private Set<String> restedBefore = Set.of();

    public RestingWriters(WorkerStorage storage, ClusterAdmin cluster, BooleanSupplier isFirstWorker) {
        this.storage = storage;
        this.cluster = cluster;
        this.isFirstWorker = isFirstWorker;
    }

    public void start() {
        PositionStore store = storage.positions();
        if (store != null) {
            var unused = thread.scheduleWithFixedDelay(
                    new Lasting(() -> look(store)),
                    MirrorPositions.LOOKUP_MS,
                    MirrorPositions.LOOKUP_MS,
                    TimeUnit.MILLISECONDS);
        }
    }

    /** Leaves out the writers that have just halted, since their tasks may be in their last commit. */
    private void look(PositionStore store) {
        try {
            Map<String, Set<String>> resting = isFirstWorker.getAsBoolean() ? restingIn(store) : Map.of();
            Set<String> before = restedBefore;
            restedBefore = resting.keySet();
            resting.forEach((writer, topics) -> {
                if (before.contains(writer)) {
                    announce(store, writer, topics);
                }
            });
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                LOG.warn("The topics of halted parts are not looked up, will try again: error={}", e.toString());
            }
        }
    }

    private static Map<String, Set<String>> restingIn(PositionStore store) {
        synchronized (store) {
            return store.image.restingWriters();
        }
    }

    private void announce(PositionStore store, String writer, Set<String> topics) {
        Map<TopicPartition, Long> ends = cluster.stableEnds(cluster.existingPartitions(cluster.describable(topics)));
        storage.log().readToEndNow(store.topic); // The writer may have gone on before the lookup.
        Optional<Announcement> made;
        synchronized (store) {
            made = Announcer.whileResting(store.image, writer, ends);
        }
        made.ifPresent(record -> store.write(writer, record));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
