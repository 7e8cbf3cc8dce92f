package dev.millrace.operations.records.read;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Fills the windows of several partitions at once. One thread. */
final class Fetcher {

    /** The consumer keeps a fetch for each of its partitions, also while that is paused. */
    private static final int ASSIGNED_MAX = 32;

    private static final Duration POLL = Duration.ofMillis(50);
    private static final int RECORDS_PER_LOOK_AT_CLOCK = 32;

    private final Consumer<byte[], byte[]> consumer;
    private final Predicate<ConsumerRecord<byte[], byte[]>> filter;
    private final LongSupplier clockMs;
    private final Duration timeout;

    /** The assigned partitions, each with the consumer's position. A seek would discard the records that it has fetched. */
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    Fetcher(
            Consumer<byte[], byte[]> consumer,
            Predicate<ConsumerRecord<byte[], byte[]>> filter,
            LongSupplier clockMs,
            Duration timeout) {
        this.consumer = consumer;
        this.filter = filter;
        this.clockMs = clockMs;
        this.timeout = timeout;
    }

    /**
     * Reads until each backward window is complete, and each forward window has advanced. After the deadline, or with
     * more than {@code keptBytesMax} in the windows, it is enough that one has advanced.
     */
    void fill(Map<TopicPartition, Window> windows, boolean backward, long deadlineMs, long keptBytesMax) {
        prepare(windows);
        Set<TopicPartition> open = new HashSet<>(windows.keySet());
        long startMs = clockMs.getAsLong();
        while (!open.isEmpty()) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            for (TopicPartition partition : List.copyOf(open)) {
                Window window = requireNonNull(windows.get(partition));
                long position = consumer.position(partition, timeout);
                positions.put(partition, position);
                boolean tookAll = add(records.records(partition), window, deadlineMs);
                if (tookAll) {
                    window.reach(position);
                }
                if (!tookAll || window.isComplete() || (!backward && window.hasAdvanced())) {
                    open.remove(partition);
                    consumer.pause(List.of(partition));
                }
            }
            long nowMs = clockMs.getAsLong();
            if (windows.values().stream().anyMatch(Window::hasAdvanced)) {
                if (nowMs >= deadlineMs
                        || windows.values().stream()
                                        .mapToLong(Window::keptBytes)
                                        .sum()
                                > keptBytesMax) {
                    return;
                }
            } else if (nowMs - startMs > timeout.toMillis()) {
                throw new TimeoutException("no records arrive from " + open);
            }
        }
    }

    private boolean add(List<ConsumerRecord<byte[], byte[]>> records, Window window, long deadlineMs) {
        int count = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            boolean late = ++count % RECORDS_PER_LOOK_AT_CLOCK == 0 && clockMs.getAsLong() >= deadlineMs;
            if (!window.add(record, filter) || late) {
                return false;
            }
        }
        return true;
    }

    private void prepare(Map<TopicPartition, Window> windows) {
        if (!positions.keySet().containsAll(windows.keySet())) {
            if (positions.size() + windows.size() > ASSIGNED_MAX) {
                positions.keySet().retainAll(windows.keySet());
            }
            windows.keySet().forEach(partition -> positions.putIfAbsent(partition, -1L));
            consumer.assign(Set.copyOf(positions.keySet()));
        }
        consumer.pause(positions.keySet());
        consumer.resume(windows.keySet());
        windows.forEach((partition, window) -> {
            if (positions.getOrDefault(partition, -1L) != window.from()) {
                consumer.seek(partition, window.from());
            }
        });
    }
}
