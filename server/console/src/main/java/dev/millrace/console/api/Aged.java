package dev.millrace.console.api;

import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.shared.SharedCluster;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The value of a snapshot with its age. Routes answer null, which is status 204, while the first value is awaited. */
public record Aged<T>(T value, long ageMs) {
    static <T> @Nullable Aged<T> of(Optional<Snapshot.Taken<T>> snapshot) {
        return snapshot.map(taken -> new Aged<>(taken.value(), SharedCluster.nowMs() - taken.atMs()))
                .orElse(null);
    }
}
