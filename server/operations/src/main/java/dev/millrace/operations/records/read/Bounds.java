package dev.millrace.operations.records.read;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The first offsets and the ends of the partitions that a scan reads, at one moment. One thread. */
final class Bounds {

    private static final int WIDTH_MIN = 16;
    private static final Duration FIRST_TRY = Duration.ofSeconds(1);

    private final Consumer<byte[], byte[]> consumer;
    private final String topic;
    private final Duration timeout;
    private final Partitions all;
    private final List<TopicPartition> partitions;
    private final Map<TopicPartition, Long> beginnings;
    private final Map<TopicPartition, Long> ends;

    /** @param only the one partition to read; null for all */
    Bounds(Consumer<byte[], byte[]> consumer, String topic, @Nullable Integer only, Duration timeout) {
        this.consumer = consumer;
        this.topic = topic;
        this.timeout = timeout;
        all = Partitions.of(consumer, topic, timeout);
        if (only != null) {
            all.require(only);
        }
        partitions = (only == null ? IntStream.range(0, all.count()) : IntStream.of(only))
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        consumer.assign(partitions); // Or else it logs a warning for each end.
        beginnings = findBeginnings();
        // For a consumer of committed records, a partition ends before its first open transaction.
        ends = consumer.endOffsets(partitions, timeout);
    }

    /** A consumer whose metadata still has a deleted topic would ask for its offsets until the timeout. */
    private Map<TopicPartition, Long> findBeginnings() {
        try {
            return consumer.beginningOffsets(partitions, FIRST_TRY);
        } catch (TimeoutException e) {
            Partitions.of(consumer, topic, timeout);
            return consumer.beginningOffsets(partitions, timeout);
        }
    }

    int partitionsOfTopic() {
        return all.count();
    }

    String beginnings() {
        return text(beginnings);
    }

    String ends() {
        return text(ends);
    }

    private static String text(Map<TopicPartition, Long> offsets) {
        return Cursors.write(offsets.entrySet().stream()
                .map(entry -> new long[] {entry.getKey().partition(), entry.getValue()})
                .toList());
    }

    /** Returns the lanes of a scan that first asks for {@code wanted} records. */
    List<Lane> lanes(Start start, int wanted) {
        if (start instanceof Start.Resume resume) {
            return Cursors.read(resume.cursor(), Lane.COLUMNS).stream()
                    .map(this::resumed)
                    .toList();
        }
        boolean backward = start instanceof Start.Newest || (start instanceof Start.Since since && since.backward());
        long width = Math.max(WIDTH_MIN, 2L * wanted / partitions.size());
        Map<TopicPartition, Long> lows = lows(start);
        return partitions.stream()
                .map(partition -> new Lane(
                        partition.partition(),
                        backward,
                        Math.max(lows.getOrDefault(partition, 0L), beginning(partition)),
                        end(partition),
                        width))
                .toList();
    }

    private Map<TopicPartition, Long> lows(Start start) {
        Map<TopicPartition, Long> lows = new HashMap<>();
        if (start instanceof Start.AtOffset at) {
            partitions.forEach(partition -> lows.put(partition, at.offset()));
        } else if (start instanceof Start.AtTime at) {
            Map<TopicPartition, OffsetAndTimestamp> found = consumer.offsetsForTimes(
                    partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> at.timeMs())),
                    timeout);
            for (TopicPartition partition : partitions) {
                OffsetAndTimestamp first = found.get(partition);
                lows.put(partition, first == null ? end(partition) : first.offset());
            }
        } else if (start instanceof Start.Since since) {
            for (long[] row : Cursors.read(since.ends(), 2)) {
                var partition = new TopicPartition(topic, (int) row[0]);
                // A partition that has shrunk belongs to a new topic of the same name.
                lows.put(partition, row[1] > end(partition) ? 0 : row[1]);
            }
        }
        return lows;
    }

    private Lane resumed(long[] row) {
        var partition = new TopicPartition(topic, (int) row[0]);
        if (!ends.containsKey(partition) || row[3] < 0) {
            throw Cursors.damaged();
        }
        return Lane.of(row, beginning(partition), end(partition));
    }

    private long beginning(TopicPartition partition) {
        return beginnings.getOrDefault(partition, 0L);
    }

    private long end(TopicPartition partition) {
        return ends.getOrDefault(partition, 0L);
    }
}
