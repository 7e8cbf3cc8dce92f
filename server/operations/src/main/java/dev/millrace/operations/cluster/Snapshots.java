package dev.millrace.operations.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Keeps a {@link Snapshot} for each of the most recently requested names. Any thread. */
public final class Snapshots<T> {
    private static final int NAMES_MAX = 64;

    private final Function<String, Snapshot<T>> create;
    private final Map<String, Snapshot<T>> byName = new LinkedHashMap<>(16, 0.75f, true);

    public Snapshots(Function<String, Snapshot<T>> create) {
        this.create = create;
    }

    /** Returns the newest value at the deadline; empty if the first load is still under way. */
    public Optional<Snapshot.Taken<T>> get(String name, Deadline deadline) {
        return snapshot(name).get(deadline);
    }

    public synchronized void invalidate(String name) {
        byName.remove(name);
    }

    private synchronized Snapshot<T> snapshot(String name) {
        Snapshot<T> snapshot = byName.computeIfAbsent(name, create);
        if (byName.size() > NAMES_MAX) {
            byName.remove(byName.keySet().iterator().next());
        }
        return snapshot;
    }
}
