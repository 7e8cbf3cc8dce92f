package dev.millrace.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.Batches;
import dev.millrace.broker.metadata.ClusterMetadata;
import dev.millrace.broker.metadata.MetadataEntry;
import dev.millrace.broker.metadata.config.CordonedLogDirs;
import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.RemovedReplicas;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.ManualMetadataLog;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/** The partitions of a broker in virtual time, with two loops and the log directories /first and /second. */
public abstract class PartitionsTestBase {

    public static final Uuid ORDERS = new Uuid(1, 1);
    public static final Uuid USERS = new Uuid(1, 2);

    final ManualLoop loop = new ManualLoop(1_000_000);
    final ManualLoop otherLoop = new ManualLoop(1_000_000);
    final ManualLoop diskPool = new ManualLoop();
    public final SimulatedDisk disk = new SimulatedDisk(1, "/first");
    public final SimulatedDisk otherDisk = new SimulatedDisk(2, "/second");

    /** Notifications since the last check. */
    final List<String> notifications = new ArrayList<>();

    /** Each failed log directory, and how many are left. */
    final List<String> failures = new ArrayList<>();

    private long version;
    ManualMetadataLog log;
    public Partitions partitions;

    /** Makes the next start one in a cluster. */
    public RemovedReplicas removed;

    /** Whether the next changes stand for snapshots. */
    public boolean fromSnapshot;

    /** Starts a broker on the contents of the disks and the given metadata log. */
    public void start(MetadataEntry... entries) throws IOException {
        log = new ManualMetadataLog().given(entries);
        version = entries.length;
        ClusterMetadata metadata = new ClusterMetadata(
                new ManualLoop(),
                log,
                new Controller(ClusterImage.empty("c"), ControllerSettings.DEFAULT, Uuid::randomUuid));
        partitions = new Partitions(
                new PartitionSettings(
                        1,
                        1000,
                        86_400_000,
                        600_000,
                        PartitionDefaults.CLEANER,
                        0,
                        Map.of(),
                        new CordonedLogDirs(Map.of("/first", "/first", "/second", "/second"), "")),
                List.of(disk, otherDisk),
                List.of(loop, otherLoop),
                diskPool);
        partitions.onLogDirFailure((logDir, online) -> failures.add(logDir + ", " + online.size() + " left"));
        partitions.listen("orders", new RecordingListener());
        metadata.subscribe((change, ready) -> {
            if (removed != null && !fromSnapshot) {
                removed.add(change);
            }
            partitions.onImage(change, () -> {
                notifications.add("ready");
                ready.run();
            });
        });
        if (removed != null) {
            partitions.join(new RecordingCluster(), removed);
        }
        partitions.start();
        metadata.start(() -> {});
        settle();
        notifications.clear();
    }

    /** Kills the process and starts another one. */
    public void restart(MetadataEvent... known) throws IOException {
        restartOn(new MetadataEntry(0, 0, List.of(known)));
    }

    public void restartOn(MetadataEntry... entries) throws IOException {
        disk.killProcess();
        otherDisk.killProcess();
        partitions.close(() -> {});
        settle();
        failures.clear();
        start(entries);
    }

    private final class RecordingListener implements PartitionListener {
        @Override
        public void onLeading(Partition partition, int leaderEpoch) {
            notifications.add("leading " + partition.id().partition());
        }

        @Override
        public void onResigned(Partition partition) {
            notifications.add("resigned " + partition.id().partition());
        }

        @Override
        public void onHighWatermark(Partition partition, long highWatermark) {}

        @Override
        public void onTransactionEnded(Partition partition, long producerId, short epoch, boolean committed) {}
    }

    void settle() {
        do {
            diskPool.runAll();
            loop.runAll();
            otherLoop.runAll();
        } while (diskPool.hasTasks() || loop.hasTasks());
    }

    public void advance(long ms) {
        loop.advance(ms);
        otherLoop.advance(ms);
        settle();
    }

    MetadataEntry entry(MetadataEvent... events) {
        return new MetadataEntry(0, version++, List.of(events));
    }

    public void happens(MetadataEvent... events) {
        log.commit(entry(events));
        settle();
    }

    public static MetadataEvent[] topic(String name, Uuid id, int count) {
        List<MetadataEvent> events = new ArrayList<>();
        events.add(new MetadataEvent.TopicCreated(name, id));
        for (int partition = 0; partition < count; partition++) {
            events.add(added(id, partition));
        }
        return events.toArray(new MetadataEvent[0]);
    }

    public static MetadataEvent added(Uuid id, int partition) {
        return new MetadataEvent.PartitionAdded(id, new PartitionImage(partition, 1, 0, 0, List.of(1), List.of(1)));
    }

    static MetadataEvent config(String topic, String name, String value) {
        return new MetadataEvent.ConfigChanged(new ConfigResource(ConfigResource.Type.TOPIC, topic), name, value);
    }

    public static MetadataEvent cordon(String logDirs) {
        return new MetadataEvent.ConfigChanged(
                new ConfigResource(ConfigResource.Type.BROKER, "1"), "cordoned.log.dirs", logDirs);
    }

    public Partition partition(Uuid topic, int number) {
        Partition partition = partitions.find(topic, number);
        assertThat(partition).isNotNull();
        return partition;
    }

    public RecordedCallback<AppendResult> append(Uuid topic, int number, String value) {
        RecordedCallback<AppendResult> callback = new RecordedCallback<>();
        partition(topic, number).writes().append(Batches.of(loop.nowMs(), value), (short) -1, 60_000, callback);
        settle();
        return callback;
    }
}
