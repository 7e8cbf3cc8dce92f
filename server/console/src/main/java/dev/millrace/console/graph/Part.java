package dev.millrace.console.graph;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.WithoutMessages;
import dev.millrace.operations.connectors.Health;
import dev.millrace.pipeline.deployed.Wiring;
import dev.millrace.rows.contract.problem.Code;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connector or job in a graph.
 *
 * @param name its name on the workers
 * @param label its name in the pipeline's file
 * @param plugin the simple name of the connector's or the job's class
 * @param group its consumer group; null for a source
 * @param workers the worker of each task
 * @param codes of its present problems
 * @param mirror null unless it is one
 */
public record Part(
        String name,
        String label,
        ConnectorType type,
        String plugin,
        @Nullable String group,
        Health health,
        Throughput throughput,
        List<String> workers,
        List<String> warnings,
        List<Code> codes,
        @Nullable MirrorFigures mirror,
        @JsonIgnore Wiring wiring) {

    /** Parts in trouble come first. Other states keep the order, so that a graph stays in place. */
    static final Comparator<Part> ORDER = Comparator.comparing(
                    (Part part) -> part.health().state() != Health.State.FAILED)
            .thenComparing(part -> !part.health().state().isTrouble())
            .thenComparing(Part::type)
            .thenComparing(Part::name);

    Part withoutMessages() {
        return new Part(
                name,
                label,
                type,
                plugin,
                group,
                health.withoutMessage(),
                throughput.withoutMessage(),
                workers,
                WithoutMessages.texts(warnings).stream().distinct().toList(),
                codes,
                mirror,
                wiring);
    }
}
