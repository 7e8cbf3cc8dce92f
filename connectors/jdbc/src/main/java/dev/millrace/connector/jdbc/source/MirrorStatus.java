package dev.millrace.connector.jdbc.source;

import dev.millrace.rows.contract.LogStatus;
import dev.millrace.rows.contract.LogStatus.Phase;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The figures of a mirror that follows a log. The log's thread writes, and any thread reads. */
final class MirrorStatus {

    final RemainingRows remaining = new RemainingRows();
    private volatile Map<String, Phase> phases = Map.of();
    volatile boolean isFollowing;
    volatile long retainedBytes = -1;

    /** The time up to which the source's transactions have been read; {@link Long#MAX_VALUE} if none is known to be unread. */
    volatile long readUntilMs = Long.MAX_VALUE;

    /** As {@link Readings#behindSinceMs}. */
    volatile long behindSinceMs = Long.MAX_VALUE;

    /** Whether the worker has other work, so that a poll should not wait. */
    volatile boolean workerIsBusy;

    void show(Collection<MirroredTable> tables, Readings readings) {
        Map<String, Phase> shown = new LinkedHashMap<>();
        tables.forEach(table -> shown.put(table.topic(), phase(table, readings.includes(table))));
        phases = shown;
    }

    List<String> topics() {
        return List.copyOf(phases.keySet());
    }

    /** Returns null until the mirror follows its log. */
    @Nullable
    LogStatus at(long nowMs) {
        long delayMs = Math.max(0, nowMs - Math.min(readUntilMs, behindSinceMs));
        long bytes = retainedBytes;
        return isFollowing ? new LogStatus(phases, delayMs, bytes < 0 ? null : bytes) : null;
    }

    private static Phase phase(MirroredTable table, boolean isRead) {
        return switch (table.state) {
            case UNLOADED, MUTED ->
                table.hasBeenRead && !table.isLogged() ? Phase.COMPARED : isRead ? Phase.LOADING : Phase.WAITING;
            case STALE -> Phase.READING_AGAIN;
            case EQUAL -> Phase.FOLLOWING;
        };
    }
}
