package dev.millrace.connect.health;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides the figures of a mirror. They outlast its task, since a database keeps most log while no task reads it. One thread. */
public final class MirrorState {

    /** Each change of the figures is a record for all workers, so the numbers change less often. */
    private static final long SAMPLE_INTERVAL_MS = 2_000;

    private static final long SAMPLE_INTERVAL_MS_MAX = 10_000;
    private static final long MS_PER_TABLE = 50;

    private @Nullable MirrorFigures last;
    private long nextSampleMs;
    private long logSeenMs = MirrorGauges.NEVER;

    /** @param inherited the figures that the part's previous worker has published */
    public MirrorState(@Nullable MirrorFigures inherited) {
        this.last = inherited;
    }

    /** Returns the figures for the connector, which shows its task's last ones while it has no task. */
    public @Nullable MirrorFigures ofConnector(@Nullable MirrorFigures ofTask) {
        if (ofTask != null) {
            last = ofTask;
            return null;
        }
        return last == null ? null : waiting(last, true);
    }

    /** Returns the figures for the task. */
    public MirrorFigures ofTask(MirrorGauges gauges, Supplier<List<String>> topics, boolean halted, long nowMs) {
        MirrorFigures sampled = sample(gauges, topics.get(), nowMs);
        MirrorFigures next = halted ? waiting(sampled, true) : sampled;
        if (last == null || last.halted() != halted || !last.phases().equals(next.phases()) || nowMs >= nextSampleMs) {
            nextSampleMs = nowMs
                    + Math.min(
                            SAMPLE_INTERVAL_MS_MAX,
                            Math.max(
                                    SAMPLE_INTERVAL_MS,
                                    MS_PER_TABLE * next.phases().size()));
            last = next;
        }
        return last;
    }

    private MirrorFigures sample(MirrorGauges gauges, List<String> topics, long nowMs) {
        MirrorFigures ofLog = gauges.ofLog();
        if (ofLog != null) {
            logSeenMs = nowMs;
            return ofLog;
        }
        long comparedAtMs = gauges.comparedAtMs();
        if (comparedAtMs > logSeenMs) {
            return new MirrorFigures(all(topics, "compared"), Math.max(0, nowMs - comparedAtMs), null, false);
        }
        if (last != null && (topics.isEmpty() || last.retainedBytes() != null || logSeenMs != MirrorGauges.NEVER)) {
            return waiting(last, false);
        }
        return new MirrorFigures(all(topics, "loading"), null, null, false);
    }

    private static MirrorFigures waiting(MirrorFigures known, boolean halted) {
        return new MirrorFigures(
                all(known.phases().keySet(), MirrorFigures.WAITING), null, known.retainedBytes(), halted);
    }

    private static Map<String, String> all(Collection<String> topics, String phase) {
        return topics.stream().distinct().collect(Collectors.toMap(topic -> topic, topic -> phase));
    }
}
