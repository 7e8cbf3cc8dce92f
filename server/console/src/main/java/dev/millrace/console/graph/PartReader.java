package dev.millrace.console.graph;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.connectors.Health;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.plan.Outline;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parts of a deployment from the worker's memory, wherever they run.
 *
 * @param existing the cluster's topics
 */
record PartReader(
        RunningWorker worker,
        Deployment deployment,
        Outline outline,
        Set<String> existing,
        Map<String, ShortFormWords> wordings) {

    private static final int WARNINGS_MAX = 5;

    /** Returns whether a part lacks facts that only its consumer group has. */
    boolean needsGroup(Part part, ConnectorPlan plan) {
        return part.group() != null
                && (part.throughput().lag() == null
                        || (part.type() == ConnectorType.JOB
                                && outline.job(plan.name(), plan.config()).isEmpty()));
    }

    /** @param group the figures of the part's consumer group; null if they are not at hand */
    Part read(ConnectorPlan plan, @Nullable GroupSummary group) {
        Map<String, String> config = plan.config();
        DeployedPart deployed = DeployedPart.of(
                worker,
                plan,
                deployment,
                outline,
                existing,
                id -> group == null ? Set.of() : group.topics().keySet());
        ConnectorType type = deployed.type();
        StatusDetails plain = worker.statuses().details(plan, type);
        StatusDetails details = wordings.getOrDefault(plan.name(), ShortFormWords.UNCHANGED)
                .messages(plain.problems())
                .of(plain);
        Throughput throughput = Throughput.of(details);
        String className = config.getOrDefault(
                type == ConnectorType.JOB ? JobConfig.CLASS : ConnectorDefinition.CONNECTOR_CLASS, "");
        return new Part(
                plan.name(),
                label(plan.name()),
                type,
                JobConfig.isQuery(config)
                        ? "SQL"
                        : className.substring(className.lastIndexOf('.') + 1).strip(),
                deployed.group(),
                Health.of(plan.target(), worker.statuses().status(plan, type), details, this::label),
                throughput.lag() == null && group != null ? throughput.withLag(group.lag()) : throughput,
                details.tasks().stream().map(StatusDetails.Part::workerId).toList(),
                details.parts()
                        .flatMap(part -> part.activity().warnings().stream())
                        .distinct()
                        .limit(WARNINGS_MAX)
                        .toList(),
                details.presentProblems().map(Problem::code).distinct().toList(),
                worker.statuses().mirror(plan.name()),
                deployed.wiring());
    }

    private String label(String connector) {
        String prefix = deployment.name() + "-";
        return deployment.name() != null && connector.startsWith(prefix) && !connector.equals(prefix)
                ? connector.substring(prefix.length())
                : connector;
    }
}
