package dev.millrace.connector.datagen.source;

import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A source partition: the records whose number, modulo the shard count, is its index. Offsets belong to shards instead of
 * tasks, so the number of tasks can change. Not thread-safe.
 */
public final class Shard {

    private static final String SHARD = "shard";
    private static final String NEXT = "next";
    private static final String COUNT = "shards";

    private final int index;
    private final int count;
    private final Map<String, String> partition;
    private long next;

    Shard(int index, int count) {
        this.index = index;
        this.count = count;
        this.partition = Map.of(SHARD, Integer.toString(index));
        this.next = index;
    }

    /** Returns the shard of a source partition that an operator has named. */
    public static Shard of(Map<String, ?> partition, int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new Shard(index, count))
                .filter(shard -> shard.partition.equals(partition))
                .findFirst()
                .orElseThrow(() -> new ConnectException(
                        "partition " + partition + " is not a shard: write {\"shard\": \"N\"} with N below " + count));
    }

    /** Moves to this shard's first record at or after the offset. */
    public void seek(Map<String, ?> offset) {
        if (!(offset.get(NEXT) instanceof Number number)
                || number.longValue() < 0
                || number.longValue() > Long.MAX_VALUE - count) {
            throw new ConnectException("offset " + offset + " has no record number: write {\"next\": 0}");
        }
        if (offset.get(COUNT) instanceof Number stored && stored.longValue() != count) {
            throw new ConnectException("shards is " + count + " and the offsets are for " + stored
                    + ": set it back, or reset the offsets");
        }
        next = number.longValue() + Math.floorMod(index - number.longValue(), count);
    }

    /** Moves past the next record, and returns that record's offset. */
    Map<String, Long> advance() {
        next += count;
        return Map.of(NEXT, next, COUNT, (long) count);
    }

    long next() {
        return next;
    }

    public Map<String, String> partition() {
        return partition;
    }
}
