package dev.millrace.connector.jdbc.sink.waiting;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Holds the rows that wait for a foreign key, for all tasks of a connector in this worker. The tasks share one room because rows that refer to each other must
 * be written in one transaction, even if different tasks have read them. The room's lock guards all its rows, and is held while they are written.
 */
final class WaitingRoom {

    private static final Map<Object, WaitingRoom> ROOMS = new HashMap<>();

    final Map<TopicPartition, WaitingPartition> partitions = new LinkedHashMap<>();

    /** When a task last got or wrote records. Any thread. */
    volatile long activeMs;

    private final Object connector;
    private int tasks;

    private WaitingRoom(Object connector) {
        this.connector = connector;
    }

    static WaitingRoom join(Object connector) {
        synchronized (ROOMS) {
            WaitingRoom room = ROOMS.computeIfAbsent(connector, WaitingRoom::new);
            room.tasks++;
            return room;
        }
    }

    void leave() {
        synchronized (ROOMS) {
            if (--tasks == 0) {
                ROOMS.remove(connector);
            }
        }
    }

    /** Returns all rows in the order of their arrival. */
    List<WaitingRow> rows() {
        return partitions.values().stream()
                .flatMap(partition -> partition.rows.values().stream())
                .sorted(Comparator.comparingLong(row -> row.sinceMs))
                .toList();
    }

    /**
     * Returns whether a partition's waiting rows take more than the partition's share of the memory. A partition keeps its share even when other partitions
     * have used up the total limit, because its records may be the parent rows that the other partitions wait for.
     */
    boolean exceeds(WaitingPartition partition, long bytesMax) {
        return partition.bytes > partOf(bytesMax);
    }

    /**
     * Returns one partition's share of the memory for waiting rows, in bytes. The share is unlimited while all partitions together stay within
     * {@code bytesMax}. Beyond that, the partitions divide half of {@code bytesMax} equally.
     */
    long partOf(long bytesMax) {
        long bytes = partitions.values().stream().mapToLong(each -> each.bytes).sum();
        return bytes > bytesMax ? bytesMax / (2L * partitions.size()) : Long.MAX_VALUE;
    }
}
