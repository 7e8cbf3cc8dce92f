package dev.millrace.connect.whole;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Holds the records of the partitions that are delivered in steps, and releases them up to given ends. Task's thread only. */
final class SteppedLanes {
    private final Map<TopicPartition, Lane> lanes = new LinkedHashMap<>();
    private final WholeTransactions.Input input;
    private final HeldMemory memory;
    private final Corrections corrections;
    private final Consumer<String> onChanges;

    /** @param onChanges takes each topic that has a mirror's changes */
    SteppedLanes(
            WholeTransactions.Input input, HeldMemory memory, Corrections corrections, Consumer<String> onChanges) {
        this.input = input;
        this.memory = memory;
        this.corrections = corrections;
        this.onChanges = onChanges;
    }

    /** Takes the lanes of stepped topics from the plain ones, and gives the others back. Returns whether any has moved. */
    boolean exchange(Map<TopicPartition, Lane> plain, Predicate<String> isStepped) {
        boolean hasMoved = false;
        for (Lane lane :
                Stream.concat(plain.values().stream(), lanes.values().stream()).toList()) {
            boolean steps = isStepped.test(lane.partition.topic());
            if ((steps ? plain : lanes).remove(lane.partition) != null) {
                (steps ? lanes : plain).put(lane.partition, lane);
                hasMoved = true;
            }
        }
        return hasMoved;
    }

    Set<TopicPartition> partitions() {
        return lanes.keySet();
    }

    @Nullable
    Lane get(TopicPartition partition) {
        return lanes.get(partition);
    }

    void onSeek(TopicPartition partition) {
        lanes.replace(partition, new Lane(partition));
    }

    long bytes() {
        return lanes.values().stream().mapToLong(lane -> lane.bytes).sum();
    }

    boolean isHolding() {
        return lanes.values().stream().anyMatch(lane -> lane.firstOffset() >= 0);
    }

    /** Takes the polled records of these lanes, and returns the others. Those before the ends go straight into the batch if none is held. */
    ConsumerRecords<byte[], byte[]> take(
            ConsumerRecords<byte[], byte[]> polled,
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> others = new LinkedHashMap<>();
        for (TopicPartition partition : polled.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> records = polled.records(partition);
            Lane lane = lanes.get(partition);
            if (lane == null) {
                others.put(partition, records);
            } else if (!lane.isParked()) {
                lane.mirror = Group.mirrorOf(records.get(records.size() - 1));
                if (lane.mirror != null && Group.hasNumbers(input.unwrap(partition, records))) {
                    onChanges.accept(partition.topic());
                }
                if (lane.runs.isEmpty() && records.get(records.size() - 1).offset() < lane.endIn(ends)) {
                    batch.put(partition, records);
                } else {
                    records.forEach(record -> lane.add(record, corrections));
                }
            }
        }
        return new ConsumerRecords<>(others, Map.of());
    }

    /** Returns whether all records before the ends are held or released. */
    boolean areRead(Map<TopicPartition, Long> ends) {
        return lanes.values().stream().allMatch(lane -> Math.max(0, lane.position(input)) >= lane.endIn(ends));
    }

    /** Returns the ends with 0 for each that its partition does not have, as when a topic was created again while its writer is stopped. */
    Map<TopicPartition, Long> reachable(Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> watermarks = Objects.requireNonNullElse(input.highWatermarks(lanes.keySet()), ends);
        Map<TopicPartition, Long> kept = new HashMap<>(ends);
        kept.replaceAll((partition, end) -> watermarks.getOrDefault(partition, end) < end ? 0 : end);
        return kept;
    }

    boolean areReleased(Map<TopicPartition, Long> ends) {
        return bytesBefore(ends) == 0 && areRead(ends);
    }

    /** Returns the size of the lanes that hold a record before their end. */
    long bytesBefore(Map<TopicPartition, Long> ends) {
        return lanes.values().stream()
                .filter(lane -> lane.hasRecordBefore(lane.endIn(ends)))
                .mapToLong(lane -> lane.bytes)
                .sum();
    }

    /** Returns whether a partition with records before its end is still at its beginning. */
    boolean lacksFirstRecord(Map<TopicPartition, Long> ends) {
        return lanes.values().stream().anyMatch(lane -> lane.endIn(ends) > 0 && lane.position(input) <= 0);
    }

    /** @param isFirst whether the batch gets a record of each lane, even if it is full */
    void release(
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch,
            boolean isFirst) {
        long roomBytes = WholeTransactions.BATCH_BYTES;
        for (Lane lane : lanes.values()) {
            long end = lane.endIn(ends);
            roomBytes = isFirst ? Math.max(1, roomBytes) : roomBytes;
            while (roomBytes > 0 && lane.hasRecordBefore(end)) {
                roomBytes -= lane.release(
                        batch.computeIfAbsent(lane.partition, absent -> new ArrayList<>()), roomBytes, end);
            }
        }
    }

    /** Reads on in the lanes that the ends need, and parks those that are far beyond them. */
    void steer(Map<TopicPartition, Long> ends) {
        long share = memory.shareOf(lanes.values());
        for (Lane lane : lanes.values()) {
            if (lane.runs.isEmpty() || lane.hasRecordBefore(lane.endIn(ends))) {
                lane.resume(input);
            } else if (lane.bytes > share) {
                Map<TopicPartition, Long> watermarks =
                        lane.isParked() ? null : input.highWatermarks(Set.of(lane.partition));
                lane.park(share / 2);
                if (watermarks != null) {
                    watermarks.forEach(input::seek);
                }
            }
        }
    }
}
