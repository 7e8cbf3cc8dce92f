package dev.millrace.streams.process.progress;

import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.plan.WatermarkPlan;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link Watermarks} of all partitions of an application from its committed offsets and the ends of its topics.
 *
 * <pre>
 *   repartition topic:  each sender has committed a watermark of W or later ──▶ the end is taken ──▶ W holds from that end
 *   input topic:        a peer has committed event time W ──▶ no record comes for {@link #QUIET_MS} ──▶ W holds from the end
 * </pre>
 *
 * <p>So a task that is slow, restoring or dead holds the watermarks back, and a quiet partition follows its peers. The quiet time counts from the
 * commit of the peer: a producer that writes in time order has then had that long to write the earlier records of all other partitions.
 */
public final class WatermarkTracker {

    /** How far one partition of a producer may lag behind another one without the loss of records. */
    public static final long QUIET_MS = 5_000;

    private static final long ALWAYS = Long.MAX_VALUE;

    private final WatermarkPlan plan;
    private final Map<TopicPartition, Watermarks> watermarks = new HashMap<>();

    /** Those of the quiet time, oldest first. */
    private final ArrayDeque<Check> checks = new ArrayDeque<>();

    private @Nullable Check beforeQuietTime;

    /** @param reachedMs see {@link #reachedMs} */
    private record Check(long atMs, Map<String, Long> reachedMs, Map<TopicPartition, Long> ends) {}

    public WatermarkTracker(WatermarkPlan plan) {
        this.plan = plan;
    }

    /**
     * Takes new offsets. The first three arguments must have been obtained in their order.
     *
     * @param nowMs a clock that never goes back
     * @param ends those of all partitions of the plan's topics, including open transactions
     * @param ended whether the input has ended, so that no producer is waited for
     */
    public void onOffsets(
            Map<TopicPartition, OffsetAndMetadata> committed,
            long nowMs,
            Map<TopicPartition, Long> ends,
            boolean ended) {
        var latest = new Check(nowMs, reachedMs(plan, committed, ends.keySet()), ends);
        checks.add(latest);
        while (!checks.isEmpty() && (ended || nowMs - checks.element().atMs() >= QUIET_MS)) {
            beforeQuietTime = checks.remove();
        }
        ends.forEach((partition, end) -> {
            boolean isInput = plan.sendersTo(partition.topic()).isEmpty();
            Check check = isInput ? beforeQuietTime : latest;
            Long timeMs = check == null ? null : check.reachedMs().get(partition.topic());
            if (check != null && timeMs != null) {
                long quietFrom = isInput ? check.ends().getOrDefault(partition, 0L) : ALWAYS;
                OffsetAndMetadata offset = committed.get(partition);
                watermarks.put(
                        partition,
                        watermarks
                                .getOrDefault(partition, Watermarks.NONE)
                                .with(
                                        new Watermarks.Watermark(end, timeMs, quietFrom),
                                        offset == null ? 0 : offset.offset()));
            }
        });
    }

    public Map<TopicPartition, Watermarks> byPartition() {
        return Map.copyOf(watermarks);
    }

    /** Returns whether the tasks of all partitions have committed the watermarks that they reach without further input. */
    public static boolean areSettled(
            WatermarkPlan plan, Map<TopicPartition, OffsetAndMetadata> committed, Set<TopicPartition> partitions) {
        Map<String, Long> reachedMs = reachedMs(plan, committed, partitions);
        return partitions.stream()
                .allMatch(partition -> TaskWatermarks.hasPassed(
                        reachedMs.getOrDefault(partition.topic(), EventClock.UNKNOWN),
                        partition.topic(),
                        committed.get(partition)));
    }

    /** Returns the lowest watermark of the senders for each repartition topic, and the highest event time of the peers for each input topic. */
    private static Map<String, Long> reachedMs(
            WatermarkPlan plan, Map<TopicPartition, OffsetAndMetadata> committed, Set<TopicPartition> partitions) {
        var reachedMs = new HashMap<String, Long>();
        for (String topic : plan.topics()) {
            List<WatermarkPlan.Sender> senders = plan.sendersTo(topic);
            OptionalLong timeMs = senders.isEmpty()
                    ? of(plan.peersOf(topic), partitions)
                            .mapToLong(peer -> OffsetMetadata.partitionTimeMs(committed.get(peer)))
                            .max()
                    : senders.stream()
                            .flatMapToLong(sender -> of(sender.topics(), partitions)
                                    .mapToLong(read -> TaskWatermarks.sentMs(sender.name(), committed.get(read))))
                            .min();
            reachedMs.put(topic, timeMs.orElse(EventClock.UNKNOWN));
        }
        return reachedMs;
    }

    private static Stream<TopicPartition> of(Set<String> topics, Set<TopicPartition> partitions) {
        return partitions.stream().filter(partition -> topics.contains(partition.topic()));
    }
}
