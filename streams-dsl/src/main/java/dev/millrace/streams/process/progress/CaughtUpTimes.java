package dev.millrace.streams.process.progress;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.plan.TopicFlow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Decides as of which time each input partition of an application is caught up: all input that existed then has been processed and committed
 * on its whole way to the partition, and in the partition itself. It needs no quiet moment, since it compares committed offsets with ends that
 * were taken earlier.
 *
 * <pre>
 *   upstream is caught up as of T ──▶ the partition's end is taken ──▶ that end is committed ──▶ the partition is caught up as of T
 * </pre>
 *
 * <p>An operator that holds results back limits the time downstream to its {@link HeldResults mark}.
 */
public final class CaughtUpTimes {

    public static final long UNKNOWN = -1;

    /** The time of a finite input that has ended. */
    public static final long END = Long.MAX_VALUE;

    private final TopicFlow flow;
    private final Map<TopicPartition, Long> caughtUpMs = new HashMap<>();
    private final Map<TopicPartition, Target> targets = new HashMap<>();
    private long overallMs = UNKNOWN;

    /** The offset at which a partition will be caught up as of a time. */
    private record Target(long asOfMs, long offset) {}

    public CaughtUpTimes(TopicFlow flow) {
        this.flow = flow;
    }

    /**
     * Takes new offsets. The three arguments must have been obtained in their order.
     *
     * @param nowMs the wall clock, or {@link #END}
     * @param ends those of all partitions of the flow, including open transactions
     */
    public void onOffsets(
            long nowMs, Map<TopicPartition, OffsetAndMetadata> committed, Map<TopicPartition, Long> ends) {
        Map<String, List<TopicPartition>> partitions =
                ends.keySet().stream().collect(Collectors.groupingBy(TopicPartition::topic));
        var marksMs = new HashMap<TopicFlow.Holder, Long>();
        for (TopicFlow.Holder holder : flow.holders()) {
            marksMs.put(
                    holder,
                    earliest(
                            holder.topics(),
                            partitions,
                            each -> HeldResults.markMs(holder.name(), committed.get(each))));
        }
        flow.feeds().forEach((topic, feed) -> {
            long fedMs = feed.holders().stream()
                    .mapToLong(holder -> requireNonNull(marksMs.get(holder)))
                    .reduce(Math.min(nowMs, earliest(feed.topics(), partitions, this::asOfMs)), Math::min);
            for (TopicPartition partition : partitions.getOrDefault(topic, List.of())) {
                OffsetAndMetadata offset = committed.get(partition);
                if (!hasDeferredWork(offset)) {
                    advance(
                            partition,
                            offset == null ? 0 : offset.offset(),
                            new Target(fedMs, requireNonNull(ends.get(partition))));
                }
            }
        });
        overallMs =
                marksMs.values().stream().reduce(earliest(flow.feeds().keySet(), partitions, this::asOfMs), Math::min);
    }

    /** Returns whether the task has yet to send some results of the records before its offsets. */
    static boolean hasDeferredWork(@Nullable OffsetAndMetadata committed) {
        return OffsetMetadata.numbers(committed).entrySet().stream()
                .anyMatch(number -> number.getKey().indexOf(CommittedLong.DEFERRED_TAG) >= 0 && number.getValue() > 0);
    }

    private void advance(TopicPartition partition, long committed, Target latest) {
        Target pending = targets.getOrDefault(partition, latest);
        Target reached = committed >= latest.offset() ? latest : committed >= pending.offset() ? pending : null;
        if (reached != null) {
            caughtUpMs.merge(partition, reached.asOfMs(), Math::max);
        }
        targets.put(partition, reached == null && pending.asOfMs() > asOfMs(partition) ? pending : latest);
    }

    private static long earliest(
            Set<String> topics, Map<String, List<TopicPartition>> partitions, ToLongFunction<TopicPartition> timeMs) {
        return topics.stream()
                .flatMap(topic -> partitions.getOrDefault(topic, List.of()).stream())
                .mapToLong(timeMs)
                .min()
                .orElse(END);
    }

    private long asOfMs(TopicPartition partition) {
        return caughtUpMs.getOrDefault(partition, UNKNOWN);
    }

    /** Returns the time of each partition that has one. */
    public Map<TopicPartition, Long> byPartition() {
        return Map.copyOf(caughtUpMs);
    }

    /** Returns the time as of which all partitions are caught up and all held results are committed. */
    public long overallMs() {
        return overallMs;
    }
}
