package dev.millrace.operations.records.read;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records that a topic has at one moment, page by page. It merges the partitions by timestamp, and keeps the order of
 * offsets within each. Its whole state fits a cursor, so another consumer can go on with it. One thread.
 */
public final class Scan {

    /** A page starts no read after this time, and gives up a read after twice as much. */
    private static final long PAGE_MS = 500;

    private static final long PAGE_BYTES_MAX = 2 << 20;
    private static final long KEPT_BYTES_MAX = 8 << 20;
    private static final int PARTITIONS_PER_READ = 16;

    /**
     * The records that a scan looks for.
     *
     * @param partition null for all
     * @param filter throws a {@code DataException} for a record on which it fails
     * @param pageSize the most records of a page
     */
    public record Query(
            String topic,
            @Nullable Integer partition,
            Predicate<ConsumerRecord<byte[], byte[]>> filter,
            int pageSize) {}

    /** The matches of a page. It may have none though the scan is not finished. */
    public record Page(List<ConsumerRecord<byte[], byte[]>> records, Tally tally) {

        /** Returns an estimate of the records' memory. */
        public long bytes() {
            return records.stream().mapToLong(Step::bytes).sum();
        }
    }

    private final Query query;
    private final LongSupplier clockMs;
    private final Fetcher fetcher;
    private final Bounds bounds;
    private final long size;

    /** The lanes that have offsets left. */
    private final PriorityQueue<Lane> lanes = new PriorityQueue<>(Lane::compare);

    /** Fewer after a read of large records, which would be forgotten before their turn. */
    private long partitionsPerRead = PARTITIONS_PER_READ;

    /** @param timeout the longest wait for the brokers */
    public Scan(Consumer<byte[], byte[]> consumer, Query query, Start start, Duration timeout, LongSupplier clockMs) {
        this.query = query;
        this.clockMs = clockMs;
        this.fetcher = new Fetcher(consumer, query.filter(), clockMs, timeout);
        this.bounds = new Bounds(consumer, query.topic(), query.partition(), timeout);
        bounds.lanes(start, query.pageSize()).forEach(this::queue);
        this.size = remaining();
    }

    /** Returns up to {@code limit} further matches. */
    public Page next(int limit) {
        long startMs = clockMs.getAsLong();
        var page = new Page(new ArrayList<>(), new Tally());
        long bytes = 0;
        boolean hasRead = false;
        while (!lanes.isEmpty()
                && page.records().size() < Math.min(limit, query.pageSize())
                && bytes < PAGE_BYTES_MAX) {
            if (lanes.element().hasMatch()) {
                Lane lane = lanes.remove();
                ConsumerRecord<byte[], byte[]> record = lane.take(page.tally());
                page.records().add(record);
                bytes += Step.bytes(record);
                queue(lane);
            } else if (hasRead && clockMs.getAsLong() - startMs >= PAGE_MS) {
                break;
            } else {
                read(startMs + 2 * PAGE_MS, page.tally());
                hasRead = true;
            }
        }
        return page;
    }

    /** Returns the number of the topic's partitions. */
    public int partitions() {
        return bounds.partitionsOfTopic();
    }

    public boolean isFinished() {
        return lanes.isEmpty();
    }

    /** Returns the offsets that were left when this object was made. Transactions and compaction leave some without a record. */
    public long size() {
        return size;
    }

    public long remaining() {
        return lanes.stream().mapToLong(Lane::remaining).sum();
    }

    /** Returns the text for {@link Start.Resume}; null if the scan is finished. */
    public @Nullable String cursor() {
        return isFinished() ? null : Cursors.write(lanes.stream().map(Lane::row).toList());
    }

    /** Returns the text for {@link Start.Since}: the ends of the partitions when this object was made. */
    public String ends() {
        return bounds.ends();
    }

    /** Returns the first offsets of the partitions, as {@code PARTITION:OFFSET} with commas. */
    public String beginnings() {
        return bounds.beginnings();
    }

    private void read(long deadlineMs, Tally tally) {
        List<Lane> due = lanes.stream()
                .filter(lane -> !lane.hasMatch())
                .sorted(Lane::compare)
                .limit(partitionsPerRead)
                .toList();
        var quota = new Window.Quota(query.pageSize(), KEPT_BYTES_MAX / lanes.size());
        Map<TopicPartition, Window> windows = new LinkedHashMap<>();
        due.forEach(lane -> windows.put(partition(lane), lane.open(quota)));
        long startMs = clockMs.getAsLong();
        fetcher.fill(windows, due.get(0).isBackward(), deadlineMs, KEPT_BYTES_MAX);
        long elapsedMs = clockMs.getAsLong() - startMs;

        long largestBytes =
                windows.values().stream().mapToLong(Window::keptBytes).reduce(1, Math::max);
        partitionsPerRead = Math.max(1, Math.min(PARTITIONS_PER_READ, KEPT_BYTES_MAX / largestBytes));
        due.forEach(lane -> lane.accept(requireNonNull(windows.get(partition(lane))), elapsedMs, tally));
        List<Lane> all = lanes.stream().sorted(Lane::compare).toList();
        lanes.clear();
        // Each lane keeps at least one record, however large.
        long keptBytes = 0;
        for (Lane lane : all) {
            if (keptBytes > KEPT_BYTES_MAX) {
                lane.forget();
            }
            keptBytes += lane.keptBytes();
            queue(lane);
        }
    }

    private void queue(Lane lane) {
        if (lane.remaining() > 0) {
            lanes.add(lane);
        }
    }

    private TopicPartition partition(Lane lane) {
        return new TopicPartition(query.topic(), lane.partition());
    }
}
