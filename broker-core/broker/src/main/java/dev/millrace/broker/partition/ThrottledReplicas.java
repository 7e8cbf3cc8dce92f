package dev.millrace.broker.partition;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The value of leader.replication.throttled.replicas or its twin for followers: pairs {@code partition:broker}, or {@code *} (KIP-73). */
record ThrottledReplicas(Set<String> pairs) {

    static ThrottledReplicas parse(@Nullable String value) {
        return new ThrottledReplicas(
                value == null
                        ? Set.of()
                        : Stream.of(value.split(",")).map(String::strip).collect(Collectors.toSet()));
    }

    boolean contains(Partition partition) {
        return !pairs.isEmpty()
                && (pairs.contains("*") || pairs.contains(partition.id().partition() + ":" + partition.nodeId()));
    }
}
