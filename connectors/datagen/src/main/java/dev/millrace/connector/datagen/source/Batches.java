package dev.millrace.connector.datagen.source;

import dev.millrace.connector.datagen.source.description.Description;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.apache.kafka.connect.source.SourceRecord;

/** Produces the records of one task in the order of their numbers, at its share of the rate. Not thread-safe. */
public final class Batches {

    private final Queue<Shard> shards = new PriorityQueue<>(Comparator.comparingLong(Shard::next));
    private final Description description;
    private final String topic;
    private final long count;
    private final int batchSize;
    private final Pacer pacer;

    /** @param offsets the stored offsets by source partition */
    public Batches(DatagenSourceConfig config, Map<?, ? extends Map<String, ?>> offsets) {
        description = config.description();
        topic = config.topic();
        count = config.count();
        batchSize = config.batchSize();
        pacer = new Pacer(config.intervalsMs());
        for (Shard shard : config.shards()) {
            Map<String, ?> offset = offsets.get(shard.partition());
            if (offset != null) {
                shard.seek(offset);
            }
            shards.add(shard);
        }
    }

    public boolean hasEnded() {
        return shards.element().next() >= count;
    }

    /** Returns the time until the next record. */
    public long delayMs(long elapsedMs) {
        return hasEnded() ? Long.MAX_VALUE : pacer.delayMs(elapsedMs);
    }

    /** Returns the records that are due. */
    public List<SourceRecord> next(long elapsedMs, long nowMs) {
        List<SourceRecord> records = new ArrayList<>();
        while (records.size() < batchSize && !hasEnded() && pacer.tryAcquire(elapsedMs)) {
            Shard shard = shards.remove();
            Description.Row row = description.row(shard.next(), nowMs);
            records.add(new SourceRecord(
                    shard.partition(),
                    shard.advance(),
                    topic,
                    null,
                    row.keySchema(),
                    row.key(),
                    row.value().schema(),
                    row.value(),
                    row.timestampMs()));
            shards.add(shard);
        }
        return records;
    }
}
