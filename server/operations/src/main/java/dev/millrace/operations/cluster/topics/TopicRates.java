package dev.millrace.operations.cluster.topics;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Derives the rates of topics from successive sums of their end offsets. Any thread. */
final class TopicRates {
    /** A rate covers between one and two of these, once the topic has been watched for so long. */
    private static final long WINDOW_MS = 4_000;

    /** A shorter time gives a random rate. */
    private static final long SPAN_MS_MIN = 500;

    /** An older sample says nothing about the present. */
    private static final long GAP_MS_MAX = 120_000;

    private record Sample(long ends, long atMs) {}

    private record Window(Uuid topicId, Sample older, Sample newer) {}

    private final Map<String, Window> windows = new HashMap<>();
    private long prunedMs;

    /** Takes a sample, and returns the records per second; null without an earlier sample. */
    synchronized @Nullable Double update(String topic, Uuid topicId, long ends, long nowMs) {
        prune(nowMs);
        var sample = new Sample(ends, nowMs);
        Window window = windows.get(topic);
        if (window == null
                || !window.topicId().equals(topicId)
                || ends < window.older().ends()
                || nowMs - window.newer().atMs() > GAP_MS_MAX) {
            window = new Window(topicId, sample, sample);
        } else if (nowMs - window.newer().atMs() >= WINDOW_MS) {
            window = new Window(topicId, window.newer(), sample);
        }
        windows.put(topic, window);
        long spanMs = nowMs - window.older().atMs();
        return spanMs < SPAN_MS_MIN ? null : Math.max(0, ends - window.older().ends()) * 1_000.0 / spanMs;
    }

    private void prune(long nowMs) {
        if (Math.abs(nowMs - prunedMs) > GAP_MS_MAX) {
            prunedMs = nowMs;
            windows.values().removeIf(window -> nowMs - window.newer().atMs() > GAP_MS_MAX);
        }
    }
}
