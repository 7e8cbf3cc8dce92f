package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.partition.directory.DirectoryNames;
import dev.millrace.broker.partition.directory.LogDirectories;
import dev.millrace.broker.partition.directory.LogDirectories.Place;
import dev.millrace.broker.partition.directory.StorageFault;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.LogDirNotFoundException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the moves of partitions between log directories (KIP-113). A move starts and ends on its partition's loop, and
 * so do the methods here, unless they say otherwise.
 */
public final class LogDirMoves {

    private static final Logger LOG = LoggerFactory.getLogger(LogDirMoves.class);

    private final LogDirectories directories;
    private final Executor diskPool;
    private final MoveScheduler scheduler;
    private final LogDirMove.Environment environment;
    private final Map<TopicIdPartition, LogDirMove> moves = new ConcurrentHashMap<>();
    private final AtomicLong started = new AtomicLong();

    /** Describes a future replica, for DescribeLogDirs. */
    public record Description(String logDir, long sizeInBytes, long offsetLag) {}

    LogDirMoves(
            LogDirectories directories,
            MoveScheduler scheduler,
            LogCleaner cleaner,
            Executor diskPool,
            BiConsumer<Disk, Throwable> failDirectory) {
        this.directories = directories;
        this.scheduler = scheduler;
        this.diskPool = diskPool;
        this.environment = new LogDirMove.Environment() {
            @Override
            public MoveScheduler scheduler() {
                return scheduler;
            }

            @Override
            public void pauseCleaning(Partition partition, Runnable quiet) {
                cleaner.pause(partition, quiet);
            }

            @Override
            public void onEnded(LogDirMove move) {
                cleaner.resume(move.partition());
                directories.endMove(move.partition().id());
                moves.remove(move.partition().id(), move);
            }

            @Override
            public void onSwapped(LogDirMove move) {
                directories.onMoved(move.partition().id());
            }

            @Override
            public void failDirectory(Disk disk, Throwable cause) {
                failDirectory.accept(disk, cause);
            }
        };
    }

    /** Limits the rate of all moves together: replica.alter.log.dirs.io.max.bytes.per.second. Any thread. */
    public void limit(long bytesPerSecond) {
        scheduler.configure(bytesPerSecond);
    }

    /**
     * Sets the log directory for a partition that does not exist yet. Any thread.
     *
     * @throws org.apache.kafka.common.errors.ApiException when the directory can't be used: INVALID_TOPIC_EXCEPTION,
     *     LOG_DIR_NOT_FOUND, KAFKA_STORAGE_ERROR, INVALID_REPLICA_ASSIGNMENT
     */
    public void setPreferredLogDir(String logDir, String topic, int partition) {
        if (DirectoryNames.isTooLongToMove(topic, partition)) {
            throw new InvalidTopicException("The topic name is too long: " + topic);
        }
        directories.setPreferred(topic, partition, open(logDir));
    }

    private Disk open(String logDir) {
        Disk disk = directories.named(logDir);
        if (disk == null) {
            throw new LogDirNotFoundException("The log directory " + logDir + " is not one of log.dirs.");
        }
        if (directories.isOffline(disk)) {
            throw new KafkaStorageException("The log directory " + logDir + " is offline.");
        }
        if (directories.isCordoned(disk)) {
            throw new InvalidReplicaAssignmentException("The log directory " + logDir + " is cordoned.");
        }
        return disk;
    }

    /**
     * Moves a partition to a log directory. Does nothing if it is already there; cancels a running move to another
     * directory first. Any thread.
     *
     * @param callback answered once the move is durable or nothing is left to do
     */
    public void move(Partition partition, String logDir, ResponseCallback<Boolean> callback) {
        partition.loop().execute(() -> {
            LogDirMove running = moves.get(partition.id());
            Disk target = directories.named(logDir);
            if (partition.isOffline() || target == null || directories.isOffline(target)) {
                callback.fail(new KafkaStorageException("The partition's log directory or " + logDir + " is offline."));
            } else if (running != null && running.isEnded()) {
                running.end(false, () -> move(partition, logDir, callback));
            } else if (running != null && !running.target().equals(target)) {
                LOG.info("move cancelled partition={}", partition.id().topicPartition());
                running.end(true, () -> move(partition, logDir, callback));
            } else if (running != null || target.equals(directories.diskOf(partition.id()))) {
                callback.answer(true);
            } else {
                begin(partition, target, callback);
            }
        });
    }

    private void begin(Partition partition, Disk target, ResponseCallback<Boolean> callback) {
        TopicIdPartition id = partition.id();
        PartitionLog log = partition.openLog();
        Disk source = directories.diskOf(id);
        if (log == null || source == null) {
            callback.fail(new ReplicaNotAvailableException("The log of " + id.topicPartition() + " is not open."));
            return;
        }
        if (!directories.allOnline()) {
            // The offline directory may hold another future replica of the partition.
            callback.fail(
                    new KafkaStorageException(id.topicPartition() + " can't move while one of log.dirs is offline."));
            return;
        }
        String name =
                DirectoryNames.future(DirectoryNames.of(id), partition.loop().nowMs(), started.getAndIncrement());
        Place place = new Place(target, name);
        LogDirMove move = new LogDirMove(partition, place, source, environment, diskPool);
        moves.put(id, move);
        directories.beginMove(id, place);
        move.begin(log, error -> {
            if (error != null) {
                onCreateFailed(move, error, callback);
                return;
            }
            LOG.info(
                    "moving partition partition={} from={} to={}",
                    id.topicPartition(),
                    source.describe(""),
                    target.describe(""));
            callback.answer(true);
        });
    }

    private void onCreateFailed(LogDirMove move, IOException cause, ResponseCallback<Boolean> callback) {
        if (StorageFault.of(cause) == StorageFault.DIRECTORY) {
            environment.failDirectory(move.target(), cause);
        }
        move.end(true, () -> callback.fail(new KafkaStorageException("Can't create the future replica: " + cause)));
    }

    /** Continues a move that was running when the broker stopped. Metadata loop only. */
    void onCreated(Partition partition) {
        Place place = directories.futureOf(partition.id());
        Disk source = directories.diskOf(partition.id());
        if (place != null && source != null && !directories.isOffline(source)) {
            LogDirMove move = new LogDirMove(partition, place, source, environment, diskPool);
            moves.put(partition.id(), move);
            partition.loop().execute(move::resume);
        }
    }

    /** As {@link StorageListener#onLog}. */
    void onLog(Partition partition, @Nullable PartitionLog log) {
        LogDirMove move = moves.get(partition.id());
        if (move != null) {
            move.onLog(log);
        }
    }

    /** Abandons all moves to a failed disk. Any thread. */
    void onDirectoryFailed(Disk disk) {
        for (LogDirMove move : moves.values()) {
            if (move.target().equals(disk)) {
                move.partition().loop().execute(move::abandon);
            }
        }
    }

    /**
     * Ends the move of a partition that closes.
     *
     * @param delete whether the partition is being deleted
     * @param then runs on the loop once the move has ended, or immediately if there is none
     */
    void end(Partition partition, boolean delete, Runnable then) {
        LogDirMove move = moves.get(partition.id());
        if (move == null) {
            then.run();
        } else {
            move.end(delete, then);
        }
    }

    /** Returns the future replica of a partition; null if it is not moving. Any thread. */
    public @Nullable Description describe(TopicIdPartition id) {
        LogDirMove move = moves.get(id);
        return move == null || move.isEnded()
                ? null
                : new Description(move.target().describe(""), move.sizeInBytes(), move.lag());
    }
}
