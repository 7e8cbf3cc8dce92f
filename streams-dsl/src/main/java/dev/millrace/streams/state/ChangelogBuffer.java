package dev.millrace.streams.state;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Combines the changes of each key until a flush. The arrays must not be changed.
 *
 * <p>Without a transaction, a crash keeps any prefix of the flushed changes. Their order lets a replay complete the store:
 *
 * <ol>
 *   <li>New keys, with their first values. A later value of a sliding window would tell of records whose own windows are missing.
 *   <li>Updates.
 *   <li>Deletions. So a session is deleted only after the session that replaces it is safe.
 * </ol>
 */
public final class ChangelogBuffer {

    private static final int KEYS_MAX = 10_000;

    private final ChangelogWriter changelog;
    private final int keysMax;
    private final Map<Bytes, Change> additions = new LinkedHashMap<>();
    private final Map<Bytes, Change> changes = new LinkedHashMap<>();

    private record Change(byte @Nullable [] value, long timestampMs) {}

    /** Creates a buffer that flushes itself when it is full. It combines nothing unless the store is cached. */
    ChangelogBuffer(StoreSetup setup) {
        this(setup, setup.spec().cached() ? KEYS_MAX : 0);
    }

    public ChangelogBuffer(StoreSetup setup, int keysMax) {
        this.changelog = setup.changelog();
        this.keysMax = setup.spec().logged() ? keysMax : 0;
    }

    /**
     * Records a change.
     *
     * @param added whether the key is known to have had no value, so that a deletion before the flush cancels the change
     */
    public void append(byte[] key, byte @Nullable [] value, long timestampMs, boolean added) {
        if (keysMax == 0) {
            changelog.append(key, value, timestampMs);
            return;
        }
        Bytes wrapped = Bytes.wrap(key);
        if (value == null && additions.remove(wrapped) != null) {
            changes.remove(wrapped);
            return;
        }
        (added && !changes.containsKey(wrapped) ? additions : changes).put(wrapped, new Change(value, timestampMs));
        if (additions.size() + changes.size() > keysMax) {
            flush();
        }
    }

    public void flush() {
        send(additions, false);
        send(changes, false);
        send(changes, true);
        additions.clear();
        changes.clear();
    }

    private void send(Map<Bytes, Change> byKey, boolean deletions) {
        byKey.forEach((key, change) -> {
            if ((change.value() == null) == deletions) {
                changelog.append(key.get(), change.value(), change.timestampMs());
            }
        });
    }
}
