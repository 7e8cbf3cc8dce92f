package dev.millrace.broker.partition;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.Batches;
import dev.millrace.broker.log.LogContents;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.batch.TransactionalBatch;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** A partition of broker 1 on an in-memory disk, in virtual time. */
final class TestPartition implements PartitionListener {

    static final TopicIdPartition ID = new TopicIdPartition(new Uuid(1, 1), new TopicPartition("orders", 0));

    final ManualLoop loop = new ManualLoop(1_000_000);
    final ManualLoop diskPool = new ManualLoop();
    final SimulatedDisk disk;
    final List<String> notifications = new ArrayList<>();
    final List<PartitionLog> failedLogs = new ArrayList<>();
    final List<String> space = new ArrayList<>();
    final Partition partition;
    private final Map<String, String> configs;

    TestPartition(List<Integer> isr, Map<String, String> configs) {
        this(isr, configs, new SimulatedDisk(1));
    }

    private TestPartition(List<Integer> isr, Map<String, String> configs, SimulatedDisk disk) {
        this.disk = disk;
        this.configs = new HashMap<>(configs);
        partition = new Partition(
                ID, 1, loop, diskPool, this, image(0, isr), config(), new Traffic(null), new StorageListener() {
                    @Override
                    public void onFailure(Partition failed, PartitionLog log, Exception cause) {
                        failedLogs.add(log);
                    }

                    @Override
                    public void onLog(Partition opened, @Nullable PartitionLog log) {}

                    @Override
                    public void onFull(Partition full, Exception cause) {
                        space.add("full");
                    }

                    @Override
                    public void onSpace(Partition full) {
                        space.add("available");
                    }
                });
    }

    static TestPartition alone() throws IOException {
        return alone(Map.of());
    }

    static TestPartition alone(Map<String, String> configs) throws IOException {
        TestPartition led = new TestPartition(List.of(1), configs);
        led.open();
        return led;
    }

    /** Opens the partition again on the same disk, as after a crash. */
    TestPartition restarted(Map<String, String> newConfigs) throws IOException {
        TestPartition led = new TestPartition(List.of(1), newConfigs, disk);
        led.open();
        return led;
    }

    /** Returns the visible values by offset. */
    Map<Long, String> values() throws IOException {
        Map<Long, String> values = new HashMap<>();
        FetchedRecords records = read(0, IsolationLevel.READ_UNCOMMITTED);
        if (records.records() != null) {
            MemoryRecords.readableRecords(LogContents.bytes(records.records()))
                    .records()
                    .forEach(record -> values.put(
                            record.offset(),
                            StandardCharsets.UTF_8.decode(record.value()).toString()));
        }
        records.release();
        return values;
    }

    /** Opens the partition as a replica in a cluster. */
    RecordingCluster openInCluster() throws IOException {
        RecordingCluster cluster = new RecordingCluster();
        partition.join(cluster);
        open();
        return cluster;
    }

    void open() throws IOException {
        partition.onOpened(PartitionLog.open(disk, "orders-0", config().log(), loop.nowMs()));
    }

    PartitionConfig config() {
        return config(Map.of());
    }

    private PartitionConfig config(Map<String, String> ofBroker) {
        return PartitionConfig.of(configs, new BrokerConfigLayers(Map.of(), Map.of(), ofBroker), 86_400_000);
    }

    /** Switches off the verification of transactions. */
    void disableVerification() {
        partition.onImage(image(0, List.of(1)), config(Map.of("transaction.partition.verification.enable", "false")));
    }

    void fetchedBy(int follower, long offset) {
        partition.onFollowerFetch(new FollowerFetch(follower, 1, partition.leaderEpoch(), offset, 0));
    }

    static PartitionImage image(int leaderEpoch, List<Integer> isr) {
        return new PartitionImage(0, 1, leaderEpoch, leaderEpoch, List.of(1, 2, 3), isr);
    }

    RecordedCallback<AppendResult> append(int acks, String... values) {
        RecordedCallback<AppendResult> callback = new RecordedCallback<>();
        partition.writes().append(Batches.of(loop.nowMs(), values), (short) acks, 30_000, callback);
        return callback;
    }

    RecordedCallback<AppendResult> appendTransactional(long producerId, int sequence, String... values) {
        RecordedCallback<AppendResult> callback = new RecordedCallback<>();
        TransactionalBatch batch = new TransactionalBatch(producerId, (short) 0, sequence);
        if (partition.writes().needsVerification(batch, false)) {
            partition.writes().verified(partition.writes().awaitVerification(batch, false, new RecordedCallback<>()));
        }
        partition
                .writes()
                .append(
                        Batches.transactional(loop.nowMs(), producerId, (short) 0, sequence, values),
                        (short) -1,
                        30_000,
                        callback);
        return callback;
    }

    FetchedRecords read(long offset, IsolationLevel isolation) {
        return partition.reads().read(offset, 1 << 20, true, isolation, Partition.NO_EPOCH, Partition.NO_EPOCH);
    }

    /** Returns the offset after the last record that a read from {@code offset} returns. */
    long readableFrom(long offset, IsolationLevel isolation) {
        FetchedRecords records = read(offset, isolation);
        records.release();
        return records.records() == null ? -1 : records.records().nextOffset();
    }

    @Override
    public void onLeading(Partition led, int leaderEpoch) {
        notifications.add("leading " + leaderEpoch);
    }

    @Override
    public void onResigned(Partition led) {
        notifications.add("resigned");
    }

    @Override
    public void onHighWatermark(Partition led, long highWatermark) {
        notifications.add("high watermark " + highWatermark);
    }

    @Override
    public void onTransactionEnded(Partition led, long producerId, short producerEpoch, boolean committed) {
        notifications.add((committed ? "committed " : "aborted ") + producerId);
    }
}
