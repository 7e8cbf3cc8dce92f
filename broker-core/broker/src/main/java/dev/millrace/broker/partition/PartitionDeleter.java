package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.partition.directory.DirectoryNames;
import dev.millrace.broker.partition.directory.LogDirectories;
import dev.millrace.broker.partition.directory.StrayDirectories;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the partitions of deleted topics, and delays new partitions of the same name until their files are out of the
 * way. As in Apache Kafka, the files stay under another name for file.delete.delay.ms. Any thread.
 */
final class PartitionDeleter {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionDeleter.class);

    private final LogDirectories directories;
    private final Executor diskPool;
    private final LogDirMoves moves;
    private final PartitionOpener opener;

    /** Running deletions, by directory name. */
    private final Map<String, CompletableFuture<Void>> deletions = new ConcurrentHashMap<>();

    /** Completes when the strays from before the start are out of the way, and the latest version is stored. */
    private volatile CompletableFuture<Void> straysRemoved = CompletableFuture.completedFuture(null);

    PartitionDeleter(LogDirectories directories, Executor diskPool, LogDirMoves moves, PartitionOpener opener) {
        this.directories = directories;
        this.diskPool = diskPool;
        this.moves = moves;
        this.opener = opener;
    }

    /**
     * @param keepRecords renames the directory instead, as that of a stray
     * @param done runs on any thread once the partition is deleted, or can't be deleted
     */
    void delete(Partition partition, boolean keepRecords, Runnable done) {
        String name = DirectoryNames.of(partition.id());
        CompletableFuture<Void> gone = new CompletableFuture<>();
        deletions.put(name, gone);
        partition
                .loop()
                .execute(() -> partition.retire(log -> moves.end(
                        partition,
                        true,
                        () -> diskPool.execute(() -> {
                            try {
                                delete(partition, log, keepRecords);
                            } finally {
                                deletions.remove(name, gone);
                                gone.complete(null);
                                done.run();
                            }
                        }))));
    }

    private void delete(Partition partition, @Nullable PartitionLog log, boolean keepRecords) {
        TopicIdPartition id = partition.id();
        LogDirectories.Place place = directories.remove(id);
        opener.onDeleted(id);
        if (place != null && directories.isOffline(place.disk())) {
            LOG.warn(
                    "can't delete the directory of a deleted topic, its log directory is offline directory={}",
                    place.description());
            return;
        }
        try {
            if (keepRecords) {
                if (log != null) {
                    Partitions.close(id, log, false);
                }
                if (place != null) {
                    LogDirectories.renameStray(place, id.topicId());
                }
            } else if (log != null) {
                log.delete(removal -> deleteLater(partition, removal));
                if (place != null) {
                    diskPool.execute(() -> syncRename(place));
                }
            } else if (place != null) {
                LogDirectories.delete(place);
            }
        } catch (IOException e) {
            LOG.error(
                    "can't delete the directory of a deleted topic partition={} error={}",
                    id.topicPartition(),
                    e.toString());
        }
    }

    private void deleteLater(Partition partition, Runnable removal) {
        long deleteAtMs = partition.loop().nowMs() + partition.config().log().fileDeleteDelayMs();
        partition.loop().schedule(deleteAtMs, () -> diskPool.execute(removal));
    }

    /** Makes the directory's new name durable, so that it is still recognized as deleted after a power failure. */
    private static void syncRename(LogDirectories.Place place) {
        try {
            place.disk().syncDirectory("");
        } catch (IOException e) {
            LOG.warn("a power failure may undo this deletion directory={} error={}", place.description(), e.toString());
        }
    }

    /** Call for the first image, and for each that moves a replica here, before its partitions are opened. Metadata loop only. */
    void remove(StrayDirectories strays, long version) {
        if (strays.needsDisks()) {
            CompletableFuture<Void> earlier = straysRemoved;
            CompletableFuture<Void> done = new CompletableFuture<>();
            straysRemoved = done;
            earlier.thenRun(() -> diskPool.execute(() -> {
                strays.remove(this::discard);
                strays.storeVersion(version);
                done.complete(null);
            }));
        }
    }

    /** Runs a task once the strays from before the start are out of the way. */
    void afterStrays(Runnable task) {
        straysRemoved.thenRun(task);
    }

    /** Runs a task once no stray or deleted partition of the same name is in the way. */
    void afterDeletion(TopicIdPartition id, Runnable task) {
        CompletableFuture<Void> deletion = deletions.get(DirectoryNames.of(id));
        if (deletion == null) {
            afterStrays(task);
        } else {
            deletion.thenRun(() -> afterStrays(task));
        }
    }

    /** Deletes a leftover directory from before the broker's start. */
    void discard(LogDirectories.Place place) {
        diskPool.execute(() -> {
            try {
                LogDirectories.delete(place);
            } catch (IOException e) {
                LOG.error("can't delete a directory directory={} error={}", place.description(), e.toString());
            }
        });
    }
}
