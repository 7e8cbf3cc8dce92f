package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.config.QuorumSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.HeapFeature;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.statemachine.Loop;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.image.loader.MetadataBatchLoader;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.image.writer.RaftSnapshotWriter;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.SupportedConfigChecker;
import org.apache.kafka.metadata.VersionRange;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.fault.FaultHandler;
import org.apache.kafka.server.fault.FaultHandlerException;
import org.apache.kafka.snapshot.SnapshotReader;
import org.apache.kafka.snapshot.SnapshotWriter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the committed records of the quorum into images, and writes snapshots of them. Works on the metadata loop. */
public final class ImageLoader {
    private static final Logger LOG = LoggerFactory.getLogger(ImageLoader.class);
    private static final int SNAPSHOT_BATCH_RECORDS = 1024;

    /** Gets each image on the metadata loop. */
    public interface Listener {
        void onChange(ImageChange change, boolean fromSnapshot);
    }

    private record Waiter(long offset, Runnable task) {}

    private final RaftNode raft;
    private final QuorumSettings settings;
    private final Loop loop;
    private final Executor diskPool;
    private final Listener listener;
    private final MetadataBatchLoader batches;
    private final List<Waiter> waiters = new ArrayList<>();
    private volatile @Nullable Runnable onCaughtUp;
    private volatile MetadataImage loaded = MetadataImage.EMPTY;
    private ClusterImage converted;
    private long bytesSinceSnapshot;
    private long snapshotAtMs;
    private volatile boolean writingSnapshot;
    private boolean failed;

    public ImageLoader(RaftNode raft, QuorumSettings settings, Loop loop, Executor diskPool, Listener listener) {
        this.raft = raft;
        this.settings = settings;
        this.loop = loop;
        this.diskPool = diskPool;
        this.listener = listener;
        this.converted = ClusterImage.empty(raft.member().clusterId());
        this.snapshotAtMs = loop.nowMs();
        FaultHandler rethrow = (message, cause) -> {
            throw new FaultHandlerException(message, cause);
        };
        this.batches = new MetadataBatchLoader(
                new LogContext(),
                raft.time(),
                rethrow,
                (delta, image, manifest) -> {
                    publish(image, false);
                    maybeSnapshot(image, manifest.numBytes());
                },
                SupportedConfigChecker.TRUE);
        raft.client().register(new Commits());
    }

    /** Returns the registered controllers that have the listener. Any thread. */
    public List<Node> controllers(String listenerName) {
        return loaded.cluster().controllers().values().stream()
                .flatMap(controller -> controller.node(listenerName).stream())
                .toList();
    }

    /** Returns the heap with which a broker has registered, if any. Any thread. */
    public OptionalLong heapBytesOf(int brokerId) {
        BrokerRegistration broker = loaded.cluster().broker(brokerId);
        VersionRange heap = broker == null ? null : broker.supportedFeatures().get(HeapFeature.NAME);
        return heap == null ? OptionalLong.empty() : OptionalLong.of(HeapFeature.bytesOf(heap.max()));
    }

    /** Runs the task on the loop once an image has reached the first high watermark that this node learns. Call before the quorum starts. */
    public void whenCaughtUp(Runnable task) {
        onCaughtUp = task;
    }

    /** Completes on the loop once an image has everything that this node knows to be committed now. Any thread. */
    public CompletableFuture<Void> whenCommittedIsLoaded() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        raft.environment().loop().execute(() -> awaitHighWatermark(() -> done.complete(null)));
        return done;
    }

    /** Quorum loop only. */
    private void awaitHighWatermark(Runnable task) {
        Waiter waiter = new Waiter(raft.client().highWatermark().orElse(0) - 1, task);
        loop.execute(() -> {
            waiters.add(waiter);
            releaseWaiters();
        });
    }

    private void releaseWaiters() {
        List<Waiter> due = waiters.stream()
                .filter(waiter -> waiter.offset() <= loaded.offset())
                .toList();
        waiters.removeAll(due);
        due.forEach(waiter -> waiter.task().run());
    }

    private void publish(MetadataImage image, boolean fromSnapshot) {
        ImageChange change = new ImageConversion(loaded, image, converted)
                .build(raft.client().kraftVersion());
        loaded = image;
        converted = change.after();
        raft.keepLog(image.cluster().brokers().values().stream().anyMatch(BrokerRegistration::fenced));
        listener.onChange(change, fromSnapshot);
        releaseWaiters();
    }

    private void maybeSnapshot(MetadataImage image, long newBytes) {
        bytesSinceSnapshot += newBytes;
        boolean due = bytesSinceSnapshot >= settings.snapshotBytes()
                || (settings.snapshotIntervalMs() > 0 && loop.nowMs() - snapshotAtMs >= settings.snapshotIntervalMs());
        if (due
                && !writingSnapshot
                && image.provenance().isOffsetBatchAligned()
                && image.features().metadataVersion().isPresent()) {
            writingSnapshot = true;
            bytesSinceSnapshot = 0;
            snapshotAtMs = loop.nowMs();
            diskPool.execute(() -> writeSnapshot(image));
        }
    }

    private void writeSnapshot(MetadataImage image) {
        try {
            raft.client()
                    .createSnapshot(
                            image.provenance().snapshotId(), image.provenance().lastContainedLogTimeMs())
                    .ifPresent(file -> write(image, file));
        } catch (RuntimeException e) {
            LOG.error(
                    "can't write a snapshot of the metadata; its log grows until the next one offset={}",
                    image.offset(),
                    e);
        } finally {
            writingSnapshot = false;
        }
    }

    private static void write(MetadataImage image, SnapshotWriter<ApiMessageAndVersion> file) {
        try (RaftSnapshotWriter writer = new RaftSnapshotWriter(file, SNAPSHOT_BATCH_RECORDS)) {
            image.write(
                    writer,
                    new ImageWriterOptions.Builder(image.features().metadataVersionOrThrow())
                            .setEligibleLeaderReplicasEnabled(image.features().isElrEnabled())
                            .build());
            writer.close(true);
        }
    }

    /** Called on the quorum loop. kafka-raft delivers nothing more until a reader is closed. */
    private final class Commits implements RaftClient.Listener<ApiMessageAndVersion> {
        @Override
        public void handleCommit(org.apache.kafka.raft.BatchReader<ApiMessageAndVersion> reader) {
            Runnable first = onCaughtUp;
            if (first != null) {
                onCaughtUp = null;
                awaitHighWatermark(first);
            }
            load(reader::close, () -> loadBatches(reader));
        }

        /** Publishes an image before each record that may remove a replica, so that a broker sees the replica and then its removal. */
        private void loadBatches(Iterator<Batch<ApiMessageAndVersion>> reader) {
            for (boolean first = true; reader.hasNext(); first = false) {
                Batch<ApiMessageAndVersion> batch = reader.next();
                if (!first && batch.records().stream().anyMatch(Commits::mayRemoveReplica)) {
                    batches.maybeFlushBatches(LeaderAndEpoch.UNKNOWN, true);
                }
                batches.loadBatch(batch, LeaderAndEpoch.UNKNOWN);
            }
            batches.maybeFlushBatches(LeaderAndEpoch.UNKNOWN, true);
        }

        private static boolean mayRemoveReplica(ApiMessageAndVersion record) {
            return record.message() instanceof RemoveTopicRecord
                    || (record.message() instanceof PartitionChangeRecord change && change.replicas() != null);
        }

        @Override
        public void handleLoadSnapshot(SnapshotReader<ApiMessageAndVersion> reader) {
            load(reader::close, () -> {
                MetadataDelta delta = new MetadataDelta.Builder()
                        .setImage(MetadataImage.EMPTY)
                        .build();
                reader.forEachRemaining(batch -> batch.forEach(record -> delta.replay(record.message())));
                MetadataImage image = delta.apply(new MetadataProvenance(
                        reader.lastContainedLogOffset(),
                        reader.lastContainedLogEpoch(),
                        reader.lastContainedLogTimestamp(),
                        true));
                batches.resetToImage(image);
                publish(image, true);
            });
        }

        @Override
        public void handleLoadBootstrap(SnapshotReader<ApiMessageAndVersion> reader) {
            reader.close();
        }

        private void load(Runnable closeReader, Runnable work) {
            loop.execute(() -> {
                try {
                    if (!failed) {
                        work.run();
                        closeReader.run();
                    }
                } catch (RuntimeException e) {
                    failed = true;
                    raft.fail("the metadata can't be applied", e);
                }
            });
        }
    }
}
