package dev.millrace.streams.state;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Combines the changes of each key until a commit, if the store is cached. The arrays must not be changed. */
final class ChangelogBuffer {

    private static final int KEYS_MAX = 10_000;

    private final ChangelogWriter changelog;
    private final boolean combines;
    private final Map<Bytes, Change> changes = new LinkedHashMap<>();

    private record Change(byte @Nullable [] value, long timestampMs, boolean added) {}

    ChangelogBuffer(StoreSetup setup) {
        this.changelog = setup.changelog();
        this.combines = setup.spec().cached() && setup.spec().logged();
    }

    /**
     * Records a change.
     *
     * @param added whether the key is known to have had no value, so that a deletion before the commit cancels the change
     */
    void append(byte[] key, byte @Nullable [] value, long timestampMs, boolean added) {
        if (!combines) {
            changelog.append(key, value, timestampMs);
            return;
        }
        Bytes wrapped = Bytes.wrap(key);
        Change earlier = changes.get(wrapped);
        boolean unlogged = earlier == null ? added : earlier.added();
        if (value == null && unlogged) {
            changes.remove(wrapped);
            return;
        }
        changes.put(wrapped, new Change(value, timestampMs, unlogged));
        if (changes.size() > KEYS_MAX) {
            flush();
        }
    }

    void flush() {
        changes.forEach((key, change) -> changelog.append(key.get(), change.value(), change.timestampMs()));
        changes.clear();
    }
}
