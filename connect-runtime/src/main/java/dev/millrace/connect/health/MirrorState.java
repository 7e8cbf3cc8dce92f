package dev.millrace.connect.health;

import dev.millrace.rows.contract.LogStatus;
import dev.millrace.rows.contract.LogStatus.Phase;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides the figures of a mirror. They outlast its task, since a database keeps most log while no task reads it. One thread. */
public final class MirrorState {

    static final long NEVER = Long.MIN_VALUE;

    /** Each change of the figures is a record for all workers, so the numbers change less often. */
    private static final long SAMPLE_INTERVAL_MS = 2_000;

    private static final long SAMPLE_INTERVAL_MS_MAX = 10_000;
    private static final long MS_PER_TABLE = 50;

    /** Limits how often the phases of all tables are copied: every two seconds for 2,000 tables. */
    private static final int TABLES_PER_MS = 1;

    private @Nullable MirrorFigures last;
    private long lookedMs;
    private long nextSampleMs;
    private long logSeenMs = NEVER;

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
    public MirrorFigures ofTask(
            @Nullable LogStatus log, long comparedAtMs, Supplier<List<String>> topics, boolean halted, long nowMs) {
        if (last != null
                && last.halted() == halted
                && nowMs - lookedMs < last.phases().size() / TABLES_PER_MS) {
            return last;
        }
        lookedMs = nowMs;
        MirrorFigures sampled = sample(log, comparedAtMs, topics.get(), nowMs);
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

    private MirrorFigures sample(@Nullable LogStatus log, long comparedAtMs, List<String> topics, long nowMs) {
        if (log != null && hasReachedSource(log)) {
            logSeenMs = nowMs;
            Map<String, String> phases = new HashMap<>();
            log.phases().forEach((topic, phase) -> phases.put(topic, phase.label()));
            return new MirrorFigures(phases, log.delayMs(), log.retainedBytes(), false);
        }
        if (comparedAtMs > logSeenMs) {
            return new MirrorFigures(all(topics, Phase.COMPARED), Math.max(0, nowMs - comparedAtMs), null, false);
        }
        if (last != null && (topics.isEmpty() || last.retainedBytes() != null || logSeenMs != NEVER)) {
            return waiting(last, false);
        }
        return new MirrorFigures(all(topics, Phase.LOADING), null, null, false);
    }

    private static boolean hasReachedSource(LogStatus log) {
        return log.retainedBytes() != null || !log.phases().values().stream().allMatch(Phase.WAITING::equals);
    }

    private static MirrorFigures waiting(MirrorFigures known, boolean halted) {
        return new MirrorFigures(all(known.phases().keySet(), Phase.WAITING), null, known.retainedBytes(), halted);
    }

    private static Map<String, String> all(Collection<String> topics, Phase phase) {
        return topics.stream().distinct().collect(Collectors.toMap(topic -> topic, topic -> phase.label()));
    }
}
