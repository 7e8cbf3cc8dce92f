package dev.millrace.streams.kafka;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.StateRestoreListener;

/** Tracks how far the stores are restored, and informs the user's listener. Any thread. */
final class RestoreProgress implements StateRestoreListener {

    private record Progress(long offset, long endOffset) {}

    private final Map<TopicPartition, Progress> byChangelog = new ConcurrentHashMap<>();
    volatile Optional<StateRestoreListener> listener = Optional.empty();

    /** Returns the offset up to which a changelog is restored; 0 before its restoration starts. */
    long offset(TopicPartition changelog) {
        Progress progress = byChangelog.get(changelog);
        return progress == null ? 0 : progress.offset();
    }

    @Override
    public void onRestoreStart(TopicPartition changelog, String store, long startOffset, long endOffset) {
        byChangelog.put(changelog, new Progress(startOffset, endOffset));
        listener.ifPresent(user -> user.onRestoreStart(changelog, store, startOffset, endOffset));
    }

    @Override
    public void onBatchRestored(TopicPartition changelog, String store, long lastOffset, long count) {
        byChangelog.computeIfPresent(changelog, (key, before) -> new Progress(lastOffset + 1, before.endOffset()));
        listener.ifPresent(user -> user.onBatchRestored(changelog, store, lastOffset, count));
    }

    @Override
    public void onRestoreEnd(TopicPartition changelog, String store, long total) {
        byChangelog.computeIfPresent(changelog, (key, before) -> new Progress(before.endOffset(), before.endOffset()));
        listener.ifPresent(user -> user.onRestoreEnd(changelog, store, total));
    }

    @Override
    public void onRestoreSuspended(TopicPartition changelog, String store, long total) {
        byChangelog.remove(changelog);
        listener.ifPresent(user -> user.onRestoreSuspended(changelog, store, total));
    }
}
