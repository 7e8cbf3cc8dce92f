package dev.millrace.connect.whole;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/** Holds the records of the partitions that have positions, and releases them up to given ends. Task's thread only. */
final class SteppedLanes {
    private final WholeTransactions whole;
    private final Map<TopicPartition, Lane> lanes;
    private final WholeTransactions.Input input;

    SteppedLanes(WholeTransactions whole) {
        this.whole = whole;
        this.lanes = whole.stepped;
        this.input = whole.input;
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
                whole.noteMirror(lane, records);
                if (lane.runs.isEmpty() && records.get(records.size() - 1).offset() < lane.endIn(ends)) {
                    batch.put(partition, records);
                } else {
                    records.forEach(record -> lane.add(record, whole.corrections()));
                }
            }
        }
        return new ConsumerRecords<>(others, Map.of());
    }

    /** Returns whether all records before the ends are held or released. */
    boolean areRead(Map<TopicPartition, Long> ends) {
        return lanes.values().stream().allMatch(lane -> Math.max(0, whole.position(lane)) >= lane.endIn(ends));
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

    void release(Map<TopicPartition, Long> ends, Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch) {
        long roomBytes = WholeTransactions.BATCH_BYTES;
        for (Lane lane : lanes.values()) {
            long end = lane.endIn(ends);
            while (roomBytes > 0 && lane.hasRecordBefore(end)) {
                roomBytes -= lane.release(
                        batch.computeIfAbsent(lane.partition, absent -> new ArrayList<>()), roomBytes, end);
            }
        }
    }

    /** Reads on in the lanes that the ends need, and parks those that are far beyond them. */
    void steer(Map<TopicPartition, Long> ends) {
        long share = whole.shareOf(lanes.values());
        for (Lane lane : lanes.values()) {
            if (lane.runs.isEmpty() || lane.hasRecordBefore(lane.endIn(ends))) {
                whole.resume(lane);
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
