package dev.millrace.streams.state.table;

import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The present extent of a changelog partition. Decides whether its tail brings a stored table up to date.
 *
 * @param end exclusive
 * @param transactional whether a marker follows the last record of each commit
 */
public record ChangelogExtent(Uuid topicId, long start, long end, long tombstoneRetentionMs, boolean transactional) {

    /** Returns the reason why the table has to be rebuilt, or null if it can continue from the checkpoint. */
    public @Nullable String conflictWith(Checkpoint checkpoint, String layout, long nowMs) {
        long firstNeeded = checkpoint.offset() + (transactional ? 1 : 0);
        if (checkpoint.isSpill()) {
            return "the store may have uncommitted changes";
        }
        if (!checkpoint.layout().equals(layout)) {
            return "the type of the store has changed";
        }
        if (!checkpoint.topicId().equals(topicId)) {
            return "the changelog was deleted and created again";
        }
        if (checkpoint.offset() > end) {
            return "the changelog ends before the checkpoint";
        }
        if (firstNeeded < start) {
            return "the changelog starts after the checkpoint";
        }
        if (firstNeeded < end && nowMs - checkpoint.timeMs() >= tombstoneRetentionMs) {
            return "the checkpoint is older than the changelog's delete.retention.ms";
        }
        return null;
    }
}
