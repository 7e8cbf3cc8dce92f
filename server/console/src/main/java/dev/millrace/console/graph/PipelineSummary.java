package dev.millrace.console.graph;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.operations.connectors.Health;
import dev.millrace.pipeline.verdict.TableVerdict;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sums over a pipeline's parts.
 *
 * @param name null for the connectors that belong to no pipeline
 * @param state that of its worst part
 * @param states the number of parts in each state
 * @param types the number of sources, sinks and jobs
 * @param troubles the first of the parts whose records don't get through
 * @param worstTable null if it has no table, and all its parts are current
 * @param readPerSecond of its sources
 * @param writtenPerSecond of its sinks
 * @param lag of the parts whose lag is known; null without any
 */
public record PipelineSummary(
        @Nullable String name,
        Health.State state,
        Map<Health.State, Long> states,
        Map<String, Long> types,
        List<Part> troubles,
        @Nullable TableVerdict worstTable,
        double readPerSecond,
        double writtenPerSecond,
        @Nullable Long lag,
        long failedRecords) {

    public static final Comparator<PipelineSummary> WORST_FIRST = Comparator.comparing(PipelineSummary::state)
            .thenComparing(summary -> summary.worstTable == null || !summary.worstTable.trouble())
            .thenComparing(PipelineSummary::name, Comparator.nullsLast(Comparator.naturalOrder()));

    private static final int TROUBLES_MAX = 3;

    /** Sums a pipeline that has parts. */
    public static PipelineSummary of(LivePipeline pipeline) {
        List<Part> parts = pipeline.parts();
        TreeMap<Health.State, Long> states = parts.stream()
                .collect(Collectors.groupingBy(part -> part.health().state(), TreeMap::new, Collectors.counting()));
        return new PipelineSummary(
                pipeline.name(),
                states.firstKey(),
                states,
                parts.stream().collect(Collectors.groupingBy(part -> part.type().toString(), Collectors.counting())),
                parts.stream()
                        .filter(part -> part.health().state().isTrouble())
                        .limit(TROUBLES_MAX)
                        .toList(),
                pipeline.tables().stream().findFirst().orElse(null),
                rate(parts, ConnectorType.SOURCE),
                rate(parts, ConnectorType.SINK),
                parts.stream()
                        .map(part -> part.throughput().lag())
                        .filter(Objects::nonNull)
                        .reduce(Long::sum)
                        .orElse(null),
                parts.stream()
                        .mapToLong(part -> part.throughput().failedRecords())
                        .sum());
    }

    private static double rate(List<Part> parts, ConnectorType type) {
        return parts.stream()
                .filter(part -> part.type() == type)
                .mapToDouble(part -> part.throughput().recordsPerSecond())
                .sum();
    }
}
