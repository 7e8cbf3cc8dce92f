package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.RemovedReplicas;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.directory.DirectoryNames;
import dev.millrace.broker.partition.directory.KafkaTakeover;
import dev.millrace.broker.partition.directory.LogDirFailureListener;
import dev.millrace.broker.partition.directory.LogDirectories;
import dev.millrace.broker.partition.directory.StrayDirectories;
import dev.millrace.broker.quota.ReplicationThrottle;
import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the partitions of this broker. Follows the cluster metadata: opens, configures and deletes logs, and assigns
 * partitions to loops. Any thread may read; the metadata loop applies changes.
 */
public final class Partitions implements ImageSubscriber {

    private static final Logger LOG = LoggerFactory.getLogger(Partitions.class);

    /**
     * Interval for checking the log directories. A directory that was deleted or made read-only causes no error on
     * files that are already open.
     */
    private static final long PROBE_INTERVAL_MS = 10_000;

    private static final long ISR_REVIEW_INTERVAL_MS = 500;

    /** A visit may read from the disk: retention needs the timestamps of segments. */
    private static final int VISITS_PER_STEP = 128;

    /** A clean shutdown creates five files for each log. After this time, small logs are only flushed. */
    static final long HURRY_AFTER_MS = 5_000;

    private final PartitionSettings settings;
    private final LogDirectories directories;
    private final List<Loop> loops;
    private final Executor diskPool;
    private final Map<String, Supplier<PartitionListener>> listeners = new HashMap<>();
    private final Map<Uuid, Partition[]> byTopic = new ConcurrentHashMap<>();
    private final Map<Uuid, Traffic> trafficByTopic = new ConcurrentHashMap<>();
    private final Traffic traffic = new Traffic(null);
    private final LogCleaner cleaner;
    private final LogDirMoves moves;
    private final PartitionOpener opener;
    private final PartitionDeleter deleter;
    private final ReplicationThrottle leaderThrottle = new ReplicationThrottle();
    private @Nullable ReplicaCluster cluster;
    private @Nullable RemovedReplicas removed;
    private StrayDirectories strays;
    private volatile boolean closeFailed;
    private boolean first = true;
    private volatile boolean closing;

    /**
     * @param logDirs one disk for each of log.dirs
     * @param loops each partition belongs to one of them
     * @param diskPool opens, closes and deletes logs
     */
    public Partitions(PartitionSettings settings, List<Disk> logDirs, List<Loop> loops, Executor diskPool) {
        this.settings = settings;
        this.directories = new LogDirectories(logDirs);
        this.loops = List.copyOf(loops);
        this.diskPool = diskPool;
        this.cleaner = new LogCleaner(settings.cleaner(), this.loops.get(0), diskPool, this::all);
        int movesMax = settings.movesMax() == 0 ? logDirs.size() : settings.movesMax();
        this.moves = new LogDirMoves(directories, new MoveScheduler(movesMax), cleaner, diskPool, this::failLogDir);
        this.opener = new PartitionOpener(directories, diskPool, this::all, moves);
        this.deleter = new PartitionDeleter(directories, diskPool, moves, opener);
        this.strays = new StrayDirectories(directories, settings.nodeId(), null, opener::failDirectory);
    }

    /** Makes the partitions replicas in a cluster. Call before {@link #start}. */
    public void join(ReplicaCluster newCluster, RemovedReplicas removedReplicas) {
        cluster = newCluster;
        removed = removedReplicas;
        strays = new StrayDirectories(directories, settings.nodeId(), removedReplicas, opener::failDirectory);
    }

    /** Limits the bytes that leaders send to throttled followers. */
    public ReplicationThrottle leaderThrottle() {
        return leaderThrottle;
    }

    /** Sets the listener for failures of log directories. Call before {@link #start}. */
    public void onLogDirFailure(LogDirFailureListener listener) {
        opener.setListener(listener);
    }

    /** Takes a log directory out of service. Any thread. */
    public void failLogDir(Disk disk, Throwable cause) {
        opener.failDirectory(disk, cause);
    }

    /** Sets the listener for the partitions of a topic. Call before {@link #start}. */
    public void listen(String topic, PartitionListener listener) {
        listen(topic, () -> listener);
    }

    /** As {@link #listen(String, PartitionListener)}, but asks for a listener only when a partition of the topic comes here. */
    public void listen(String topic, Supplier<PartitionListener> listener) {
        listeners.put(topic, listener);
    }

    /**
     * Scans the log directories and starts the periodic tasks. Call before the first image; blocks on the disk. Takes a
     * disk that can't be read out of service.
     */
    public void start() {
        for (Disk disk : directories.online()) {
            try {
                if (cluster != null) {
                    KafkaTakeover.maybeRun(disk);
                }
                directories.scan(disk).forEach(deleter::discard);
            } catch (IOException e) {
                opener.failDirectory(disk, e);
            }
        }
        directories.recoverMoves(opener::failDirectory).forEach(deleter::discard);
        strays.read();
        for (Loop loop : loops) {
            repeat(
                    loop,
                    settings.retentionCheckIntervalMs(),
                    partition -> partition.retention().retain());
            repeat(
                    loop,
                    settings.producerIdExpirationCheckIntervalMs(),
                    partition -> partition.retention().expireProducers());
            if (cluster != null) {
                repeat(
                        loop,
                        ISR_REVIEW_INTERVAL_MS,
                        partition -> partition.replication().review());
            }
        }
        scheduleProbe(loops.get(0));
        cleaner.start();
    }

    private void scheduleProbe(Loop loop) {
        loop.schedule(loop.nowMs() + PROBE_INTERVAL_MS, () -> {
            if (!closing) {
                diskPool.execute(opener::probe);
                scheduleProbe(loop);
            }
        });
    }

    /** Changes the settings of the log cleaner. Any thread. */
    public void clean(CleanerSettings newSettings) {
        cleaner.configure(newSettings);
    }

    /** The moves of partitions between log directories. */
    public LogDirMoves moves() {
        return moves;
    }

    /** Returns null if this broker does not have the partition. */
    public @Nullable Partition find(Uuid topicId, int partition) {
        Partition[] partitions = byTopic.get(topicId);
        return partitions == null || partition < 0 || partition >= partitions.length ? null : partitions[partition];
    }

    /** Returns all partitions of this broker. */
    public Collection<Partition> all() {
        List<Partition> all = new ArrayList<>();
        for (Partition[] partitions : byTopic.values()) {
            for (Partition partition : partitions) {
                if (partition != null) {
                    all.add(partition);
                }
            }
        }
        return all;
    }

    /** Returns the traffic of all topics but the internal ones, also of those that were deleted. */
    public Traffic traffic() {
        return traffic;
    }

    /** Returns null for an unknown topic, and for one of which this broker has had no replica. */
    public @Nullable Traffic trafficOf(@Nullable TopicImage topic) {
        return topic == null ? null : trafficByTopic.get(topic.id());
    }

    /** Returns the log directory of a partition by its path; null if it has none yet. */
    public @Nullable String logDirOf(TopicIdPartition id) {
        Disk disk = directories.diskOf(id);
        return disk == null ? null : disk.describe("");
    }

    /** Returns whether the partition is in a log directory of this broker that has failed (KIP-112). */
    public boolean isOffline(Uuid topicId, int partition) {
        Partition held = find(topicId, partition);
        return held != null && held.isOffline();
    }

    /** Returns the {@link #logDirs} that have failed. */
    public List<String> offlineLogDirs() {
        return directories.disks().stream()
                .filter(directories::isOffline)
                .map(disk -> disk.describe(""))
                .toList();
    }

    /** Returns the {@link #logDirs} that get no new partitions (KIP-1066). */
    public List<String> cordonedLogDirs() {
        return directories.disks().stream()
                .filter(directories::isCordoned)
                .map(disk -> disk.describe(""))
                .toList();
    }

    /** Returns one disk for each of log.dirs. */
    public List<Disk> disks() {
        return directories.disks();
    }

    /** Returns the paths of log.dirs. */
    public List<String> logDirs() {
        return directories.disks().stream().map(disk -> disk.describe("")).toList();
    }

    /**
     * Returns the disk space of each log directory by {@link #logDirs path}; unknown if the disk can't tell. May block
     * on a disk.
     */
    public Map<String, Disk.Space> spaces() {
        Map<String, Disk.Space> spaces = new LinkedHashMap<>();
        for (Disk disk : directories.online()) {
            Disk.Space space = Disk.Space.UNKNOWN;
            try {
                space = disk.space();
            } catch (IOException e) {
                LOG.warn("can't read the disk space logDir={} error={}", disk.describe(""), e.getMessage());
            }
            spaces.put(disk.describe(""), space);
        }
        return spaces;
    }

    @Override
    public void onImage(ImageChange change, Runnable ready) {
        Countdown countdown = new Countdown(ready);
        ClusterImage after = change.after();
        directories.cordon(settings.cordonedLogDirs().of(after, settings.nodeId()));
        if (first) {
            strays.select(after);
            deleter.remove(strays, after.version());
            countdown.acquire();
            deleter.afterStrays(countdown::release);
        } else if (cluster != null && movesReplicaHere(change)) {
            deleter.remove(strays, after.version());
        }
        if (first && cluster == null) {
            warnOfMissingPartitions(after);
        }
        BrokerConfigLayers brokerConfigs = BrokerConfigLayers.of(after, settings.nodeId(), settings.brokerConfigs());
        // Deletions come first: the same change may create another topic of the same name.
        change.changedTopics().stream().filter(id -> after.topic(id) == null).forEach(id -> delete(id, countdown));
        for (Uuid id : change.changedTopics()) {
            TopicImage topic = after.topic(id);
            if (topic != null) {
                update(topic, brokerConfigs, countdown);
            }
        }
        if (change.brokerConfigsChanged()) {
            for (Uuid id : byTopic.keySet()) {
                TopicImage topic = after.topic(id);
                if (topic != null && !change.changedTopics().contains(id)) {
                    update(topic, brokerConfigs, countdown);
                }
            }
        }
        if (first) {
            warnOfStrays(after);
            first = false;
        }
        countdown.release();
    }

    /** Returns whether this broker gets a replica of a partition that is not new, and so may have been here before. */
    private boolean movesReplicaHere(ImageChange change) {
        return change.changedTopics().stream()
                .flatMap(id -> Stream.ofNullable(change.after().topic(id)))
                .anyMatch(topic -> topic.partitions().stream()
                        .anyMatch(partition -> partition.partitionEpoch() > 0
                                && partition.replicas().contains(settings.nodeId())
                                && find(topic.id(), partition.partition()) == null));
    }

    /**
     * Warns about a standalone node's directories without a known topic. They stay, because the metadata may have been lost instead.
     */
    private void warnOfStrays(ClusterImage image) {
        List<String> unknown = directories.strays((name, partition) -> {
            TopicImage topic = image.topic(name);
            return topic != null && find(topic.id(), partition) != null;
        });
        if (!unknown.isEmpty()) {
            LOG.warn(
                    "found directories of topics that the metadata lacks, as after the restore of an older backup;"
                            + " restore metadata that has them, or delete them directories={}",
                    unknown);
        }
    }

    /** Warns about partitions that should exist but were not found; they start empty. */
    private void warnOfMissingPartitions(ClusterImage image) {
        List<String> missing = new ArrayList<>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                TopicIdPartition id = id(topic, partition);
                if (partition.replicas().contains(settings.nodeId()) && !directories.isKnown(id)) {
                    missing.add(DirectoryNames.of(id));
                }
            }
        }
        if (!missing.isEmpty() && directories.allOnline()) {
            LOG.warn(
                    "partitions were not found in log.dirs and start empty; if they had records, restore their directories"
                            + " before anything is written, and restart the broker logDirs={} partitions={}",
                    logDirs(),
                    missing);
        }
    }

    private static TopicIdPartition id(TopicImage topic, PartitionImage image) {
        return new TopicIdPartition(topic.id(), new TopicPartition(topic.name(), image.partition()));
    }

    private void update(TopicImage topic, BrokerConfigLayers brokerConfigs, Countdown countdown) {
        PartitionConfig config = PartitionConfig.of(topic.configs(), brokerConfigs, settings.producerIdExpirationMs());
        @Nullable Partition[] before = byTopic.getOrDefault(topic.id(), new Partition[0]);
        @Nullable Partition[] after = new @Nullable Partition[topic.partitions().size()];
        List<Partition> created = new ArrayList<>();
        for (PartitionImage image : topic.partitions()) {
            int number = image.partition();
            Partition existing = number < before.length ? before[number] : null;
            if (existing != null && !image.replicas().contains(settings.nodeId())) {
                delete(existing, countdown);
            } else if (existing != null) {
                after[number] = existing;
                countdown.acquire();
                existing.loop().execute(() -> {
                    existing.onImage(image, config);
                    countdown.release();
                });
            } else if (image.replicas().contains(settings.nodeId())) {
                Partition partition = create(topic, image, config);
                if (cluster != null) {
                    partition.join(cluster);
                }
                after[number] = partition;
                created.add(partition);
                moves.onCreated(partition);
            }
        }
        // Only metadata from another history has fewer partitions.
        for (int number = after.length; number < before.length; number++) {
            Partition surplus = before[number];
            if (surplus != null) {
                delete(surplus, countdown);
            }
        }
        byTopic.put(topic.id(), after);
        boolean isNew = !first;
        for (Partition partition : created) {
            countdown.acquire();
            Runnable open = () -> opener.open(partition, config, isNew, countdown::release);
            deleter.afterDeletion(partition.id(), () -> diskPool.execute(open));
        }
    }

    private Partition create(TopicImage topic, PartitionImage image, PartitionConfig config) {
        TopicIdPartition id = id(topic, image);
        return new Partition(
                id,
                settings.nodeId(),
                loopOf(id),
                diskPool,
                listeners
                        .getOrDefault(topic.name(), () -> PartitionListener.NONE)
                        .get(),
                image,
                config,
                trafficByTopic.computeIfAbsent(topic.id(), key -> new Traffic(topic.isInternal() ? null : traffic)),
                opener.events(config));
    }

    private Loop loopOf(TopicIdPartition id) {
        // Spread the partitions of a topic over the loops, whatever its id hashes to.
        return loops.get(Math.floorMod(id.topicId().hashCode() + id.partition(), loops.size()));
    }

    /** Returns whether the log is flushed. */
    static boolean close(TopicIdPartition id, PartitionLog log, boolean hurried) {
        try {
            log.close(hurried);
            return true;
        } catch (IOException e) {
            LOG.error("can't close the log partition={} error={}", id.topicPartition(), e.toString());
            return false;
        }
    }

    private void delete(Uuid topicId, Countdown countdown) {
        trafficByTopic.remove(topicId);
        Partition[] partitions = byTopic.remove(topicId);
        if (partitions == null) {
            return;
        }
        for (Partition partition : partitions) {
            if (partition != null) {
                delete(partition, countdown);
            }
        }
    }

    private void delete(Partition partition, Countdown countdown) {
        countdown.acquire();
        boolean unexplained = removed != null && !removed.wasRemovedAfter(partition.id(), -1);
        deleter.delete(partition, unexplained, countdown::release);
    }

    /** Runs a task regularly for every partition of the loop. */
    private void repeat(Loop loop, long intervalMs, Consumer<Partition> task) {
        loop.schedule(loop.nowMs() + intervalMs, () -> {
            if (!closing) {
                visit(loop, all().iterator(), task, () -> repeat(loop, intervalMs, task));
            }
        });
    }

    /** Visits the partitions of the loop in steps, between which it serves requests. */
    @SuppressWarnings("ReferenceEquality")
    private void visit(Loop loop, Iterator<Partition> remaining, Consumer<Partition> task, Runnable done) {
        for (int visited = 0; visited < VISITS_PER_STEP && remaining.hasNext(); ) {
            Partition partition = remaining.next();
            if (partition.loop() == loop) {
                task.accept(partition);
                visited++;
            }
        }
        if (remaining.hasNext()) {
            loop.execute(() -> visit(loop, remaining, task, done));
        } else {
            done.run();
        }
    }

    /**
     * Takes all partitions out of service and closes their logs in parallel.
     *
     * @param closed runs on any thread once all logs are closed
     */
    public void close(Runnable closed) {
        closing = true;
        cleaner.stop();
        Countdown countdown = new Countdown(closed);
        Deadline hurry = Deadline.after(loops.get(0).nowMs(), HURRY_AFTER_MS);
        for (Partition partition : all()) {
            countdown.acquire();
            partition
                    .loop()
                    .execute(() -> partition.retire(log -> moves.end(partition, false, () -> {
                        if (log == null) {
                            closeFailed = true;
                            countdown.release();
                        } else {
                            diskPool.execute(() -> {
                                boolean hurried =
                                        hurry.hasPassed(partition.loop().nowMs());
                                if (!close(partition.id(), log, hurried)) {
                                    closeFailed = true;
                                }
                                countdown.release();
                            });
                        }
                    })));
        }
        byTopic.clear();
        countdown.release();
    }

    /** Returns whether {@link #close(Runnable)} has flushed the log of every partition. */
    public boolean closedCleanly() {
        return !closeFailed;
    }

    /** Runs a task when every acquisition was released. Starts with one acquisition. */
    private static final class Countdown {
        private final AtomicInteger outstanding = new AtomicInteger(1);
        private final Runnable done;

        Countdown(Runnable done) {
            this.done = done;
        }

        void acquire() {
            outstanding.incrementAndGet();
        }

        void release() {
            if (outstanding.decrementAndGet() == 0) {
                done.run();
            }
        }
    }
}
