package dev.millrace.connector.jdbc.source;

import java.util.Collection;
import java.util.stream.Collectors;

/** The figures of a mirror that follows a log. The log's thread writes, and any thread reads. */
final class MirrorStatus {

    final RemainingRows remaining = new RemainingRows();
    volatile String topics = "";
    volatile String phases = "";
    volatile long retainedBytes = -1;

    /** The time up to which the source's transactions have been read; {@link Long#MAX_VALUE} if none is known to be unread. */
    volatile long readUntilMs = Long.MAX_VALUE;

    /** As {@link Readings#behindSinceMs}. */
    volatile long behindSinceMs = Long.MAX_VALUE;

    /** Whether the worker has other work, so that a poll should not wait. */
    volatile boolean workerIsBusy;

    void show(Collection<MirroredTable> tables, Readings readings) {
        topics = tables.stream().map(MirroredTable::topic).collect(Collectors.joining(","));
        phases = tables.stream()
                .map(table -> table.topic() + "=" + phase(table, readings.includes(table)))
                .collect(Collectors.joining(","));
    }

    private static String phase(MirroredTable table, boolean isRead) {
        return switch (table.state) {
            case UNLOADED, MUTED ->
                table.hasBeenRead && !table.isLogged() ? "compared" : isRead ? "loading" : "waiting";
            case STALE -> "reading again";
            case EQUAL -> "following";
        };
    }
}
