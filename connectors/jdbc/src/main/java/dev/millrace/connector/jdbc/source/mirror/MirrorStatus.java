package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.source.table.RemainingRows;
import dev.millrace.rows.contract.LogStatus;
import dev.millrace.rows.contract.LogStatus.Phase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The figures of a mirror that follows a log. The log's thread writes, and any thread reads. */
public final class MirrorStatus {

    public final RemainingRows remaining = new RemainingRows();
    private volatile Map<String, Phase> phases = Map.of();
    private volatile List<String> topics = List.of();
    volatile boolean isFollowing;
    volatile long retainedBytes = -1;

    /** The time up to which the source's transactions have been read; {@link Long#MAX_VALUE} if none is known to be unread. */
    volatile long readUntilMs = Long.MAX_VALUE;

    /** As {@link Readings#behindSinceMs}. */
    volatile long behindSinceMs = Long.MAX_VALUE;

    /** Whether the worker has other work, so that a poll should not wait. */
    public volatile boolean workerIsBusy;

    /** A table that can't be read is shown as waiting, since a worker takes a table without a phase for a dropped one. */
    void show(MirroredTables tables, Readings readings) {
        Map<String, Phase> shown = new LinkedHashMap<>();
        tables.all().forEach(table -> shown.put(table.topic(), phase(table, readings.includes(table))));
        topics = List.copyOf(shown.keySet());
        tables.selectedTopics().forEach(topic -> shown.putIfAbsent(topic, Phase.WAITING));
        phases = shown;
    }

    /** Returns the topics of the tables that can be read. */
    public List<String> topics() {
        return topics;
    }

    /** Returns null until the mirror follows its log. */
    public @Nullable LogStatus at(long nowMs) {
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
