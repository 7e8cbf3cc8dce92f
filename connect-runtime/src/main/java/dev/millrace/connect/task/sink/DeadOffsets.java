package dev.millrace.connect.task.sink;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the offsets of a sink's latest dead letters, also in the metadata of its commits, so that these records are skipped when read again. That happens in
 * a search for a bad record, and when a connector that stores its own offsets restarts. Otherwise they would become dead letters twice, or after a fix be both
 * written and replayed. Task's thread only.
 */
final class DeadOffsets {

    private static final int RANGES_MAX = 1_000;

    /** The limit for ranges whose offsets are not committed. It is higher, since a whole step may be read again. */
    private static final int UNCOMMITTED_RANGES_MAX = 100_000;

    /** So many ranges fit into a commit's metadata, with the broker's default for {@code offset.metadata.max.bytes}. */
    private static final int COMMITTED_RANGES_MAX = 50;

    private static final String PREFIX = "dead-letters=";
    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})-(\\d{1,18})@(-?\\d{1,18})\\b");

    /** The ranges of each partition, by their first offset. */
    private final Map<TopicPartition, NavigableMap<Long, Range>> ranges = new HashMap<>();

    /** Consecutive offsets of dead letters. The timestamp tells them from the records of a recreated topic, which are younger. */
    private record Range(long first, long last, long timestampMax) {}

    void add(ConsumerRecord<byte[], byte[]> record) {
        NavigableMap<Long, Range> known = of(new TopicPartition(record.topic(), record.partition()));
        Map.Entry<Long, Range> before = known.lowerEntry(record.offset());
        Range range = (before != null && before.getValue().last() == record.offset() - 1)
                ? new Range(
                        before.getKey(),
                        record.offset(),
                        Math.max(before.getValue().timestampMax(), record.timestamp()))
                : new Range(record.offset(), record.offset(), record.timestamp());
        known.put(range.first(), range);
        if (known.size() > UNCOMMITTED_RANGES_MAX) {
            known.pollFirstEntry();
        }
    }

    private NavigableMap<Long, Range> of(TopicPartition partition) {
        return ranges.computeIfAbsent(partition, first -> new TreeMap<>());
    }

    boolean isDeadLetter(TopicPartition partition, ConsumerRecord<byte[], byte[]> record) {
        NavigableMap<Long, Range> known = ranges.get(partition);
        Map.Entry<Long, Range> range = known == null ? null : known.floorEntry(record.offset());
        return range != null
                && record.offset() <= range.getValue().last()
                && record.timestamp() <= range.getValue().timestampMax();
    }

    /** Returns whether a record at or after an offset may be a dead letter. */
    boolean hasDeadLetterFrom(TopicPartition partition, long offset) {
        NavigableMap<Long, Range> known = ranges.get(partition);
        return known != null && !known.isEmpty() && known.lastEntry().getValue().last() >= offset;
    }

    /** Returns the offset with the latest ranges as its metadata. The broker must have acknowledged all their dead letters. */
    OffsetAndMetadata annotate(TopicPartition partition, OffsetAndMetadata offset) {
        NavigableMap<Long, Range> known = ranges.get(partition);
        if (known == null) {
            return offset;
        }
        while (known.size() > RANGES_MAX && known.firstKey() < offset.offset()) {
            known.pollFirstEntry();
        }
        return new OffsetAndMetadata(
                offset.offset(),
                offset.leaderEpoch(),
                known.descendingMap().values().stream()
                        .limit(COMMITTED_RANGES_MAX)
                        .map(range -> range.first() + "-" + range.last() + "@" + range.timestampMax())
                        .collect(Collectors.joining(",", PREFIX, "")));
    }

    void restore(TopicPartition partition, @Nullable OffsetAndMetadata committed) {
        if (committed != null && committed.metadata().startsWith(PREFIX)) {
            RANGE.matcher(committed.metadata())
                    .results()
                    .map(match -> new Range(
                            Long.parseLong(match.group(1)),
                            Long.parseLong(match.group(2)),
                            Long.parseLong(match.group(3))))
                    .forEach(range -> of(partition).put(range.first(), range));
        }
    }

    void remove(Collection<TopicPartition> partitions) {
        ranges.keySet().removeAll(partitions);
    }
}
