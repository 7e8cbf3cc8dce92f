package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.DiskFile;
import dev.millrace.broker.partition.directory.DiskFullReporter;
import dev.millrace.broker.partition.directory.LogDirFailureListener;
import dev.millrace.broker.partition.directory.LogDirectories;
import dev.millrace.broker.partition.directory.StorageFault;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens logs and handles their failures. A log that failed on its own is reopened after a delay. A failed log directory
 * goes offline with all its partitions, while the other directories stay in service (KIP-112). Any thread; logs are
 * opened on the disk pool.
 */
final class PartitionOpener {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionOpener.class);

    private static final long REOPEN_DELAY_MS_MIN = 1_000;
    private static final long REOPEN_DELAY_MS_MAX = 30_000;

    /** A file that is written regularly to check that the directory is writable. */
    private static final String PROBE = ".millrace-probe";

    private final LogDirectories directories;
    private final Executor diskPool;
    private final Supplier<Collection<Partition>> partitions;
    private final LogDirMoves moves;
    private final DiskFullReporter diskFullReporter = new DiskFullReporter();
    private volatile LogDirFailureListener listener = LogDirFailureListener.NONE;

    PartitionOpener(
            LogDirectories directories,
            Executor diskPool,
            Supplier<Collection<Partition>> partitions,
            LogDirMoves moves) {
        this.directories = directories;
        this.diskPool = diskPool;
        this.partitions = partitions;
        this.moves = moves;
    }

    void setListener(LogDirFailureListener newListener) {
        listener = newListener;
    }

    /** Returns the handler for a partition's storage events. */
    StorageListener events(PartitionConfig config) {
        return new StorageListener() {
            @Override
            public void onFailure(Partition partition, PartitionLog failedLog, Exception cause) {
                PartitionOpener.this.onFailure(partition, failedLog, config, cause);
            }

            @Override
            public void onLog(Partition partition, @Nullable PartitionLog log) {
                moves.onLog(partition, log);
            }

            @Override
            public void onFull(Partition partition, Exception cause) {
                diskFullReporter.onFull(
                        partition.id().topicPartition(),
                        String.valueOf(cause.getMessage()),
                        partition.loop().nowMs());
            }

            @Override
            public void onSpace(Partition partition) {
                diskFullReporter.onSpace(partition.id().topicPartition());
            }
        };
    }

    void onDeleted(TopicIdPartition id) {
        diskFullReporter.onSpace(id.topicPartition());
    }

    /**
     * Opens the log of a partition and passes it to the partition's loop. Disk pool only.
     *
     * @param isNew whether the partition was created since the broker started
     * @param ready runs once the partition is in service or has failed for now
     */
    void open(Partition partition, PartitionConfig config, boolean isNew, Runnable ready) {
        open(partition, config, isNew, ready, REOPEN_DELAY_MS_MIN);
    }

    private void open(Partition partition, PartitionConfig config, boolean isNew, Runnable ready, long retryDelayMs) {
        boolean isFound = directories.isKnown(partition.id());
        LogDirectories.Place place = null;
        PartitionLog log;
        try {
            place = directories.locate(partition.id(), isNew);
            LogDirectories.prepare(place, partition.id());
            log = PartitionLog.open(
                    place.disk(),
                    place.directory(),
                    config.log(),
                    partition.loop().nowMs());
        } catch (IOException | RuntimeException e) {
            boolean offline = isOfflineAfter(partition.id(), place, isFound, e);
            partition.loop().execute(() -> {
                partition.onOpenFailed(offline);
                ready.run();
                if (!offline) {
                    scheduleOpen(partition, config, isNew, retryDelayMs);
                }
            });
            return;
        }
        partition.loop().execute(() -> {
            partition.onOpened(log);
            ready.run();
        });
    }

    /**
     * Returns whether a retry is pointless because the directory is offline. A new partition can use another directory.
     */
    private boolean isOfflineAfter(
            TopicIdPartition id, LogDirectories.@Nullable Place place, boolean isFound, Exception cause) {
        if (place == null) {
            LOG.error("partition offline partition={} reason={}", id.topicPartition(), cause.getMessage());
            return true;
        }
        if (!isFound) {
            directories.remove(id);
        }
        if (StorageFault.of(cause) == StorageFault.DIRECTORY) {
            failDirectory(place.disk(), cause);
            return isFound || directories.online().isEmpty();
        }
        LOG.error("can't open the partition partition={} error={}", id.topicPartition(), cause.toString());
        LOG.debug("can't open the partition partition={}", id.topicPartition(), cause);
        return false;
    }

    private void scheduleOpen(Partition partition, PartitionConfig config, boolean isNew, long delayMs) {
        Loop loop = partition.loop();
        loop.schedule(loop.nowMs() + delayMs, () -> {
            if (partition.startReopening()) {
                diskPool.execute(
                        () -> open(partition, config, isNew, () -> {}, Math.min(2 * delayMs, REOPEN_DELAY_MS_MAX)));
            }
        });
    }

    private void onFailure(Partition partition, PartitionLog failedLog, PartitionConfig config, Exception cause) {
        Disk disk = directories.diskOf(partition.id());
        if (StorageFault.of(cause) == StorageFault.DIRECTORY && disk != null) {
            diskPool.execute(failedLog::abandon);
            failDirectory(disk, cause);
            return;
        }
        LOG.error(
                "partition out of service, reopening its log partition={} error={}",
                partition.id().topicPartition(),
                cause.toString());
        diskPool.execute(() -> {
            Partitions.close(partition.id(), failedLog, false);
            partition.loop().execute(() -> scheduleOpen(partition, config, false, REOPEN_DELAY_MS_MIN));
        });
    }

    /** Takes a log directory and all its partitions offline. */
    void failDirectory(Disk disk, Throwable cause) {
        if (!directories.takeOffline(disk)) {
            return;
        }
        List<String> online =
                directories.online().stream().map(one -> one.describe("")).toList();
        LOG.error(
                "log directory offline, its partitions answer KAFKA_STORAGE_ERROR; repair or replace its disk, then restart"
                        + " the broker logDir={} error={} online={}",
                disk.describe(""),
                cause.toString(),
                online);
        LOG.debug("log directory offline logDir={}", disk.describe(""), cause);
        for (Partition partition : partitions.get()) {
            if (disk.equals(directories.diskOf(partition.id()))) {
                partition.loop().execute(partition::onDirectoryFailed);
            }
        }
        moves.onDirectoryFailed(disk);
        listener.onFailure(disk.describe(""), online);
    }

    /** Checks that every log directory still exists and is writable. Blocks on the disks. */
    void probe() {
        for (Disk disk : directories.online()) {
            try (DiskFile file = disk.open(PROBE, true)) {
                file.write(ByteBuffer.wrap(new byte[] {1}), 0);
            } catch (IOException e) {
                if (StorageFault.of(e) == StorageFault.DIRECTORY) {
                    failDirectory(disk, e);
                }
            }
        }
    }
}
