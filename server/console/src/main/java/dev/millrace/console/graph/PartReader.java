package dev.millrace.console.graph;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.worker.ConfiguredPlugins;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.Messages;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.connectors.Health;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.plan.Outline;
import java.util.List;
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
        Map<String, Messages> wordings) {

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
        ConnectorType type = type(config);
        Messages wording = wordings.getOrDefault(plan.name(), Messages.UNCHANGED);
        StatusDetails details = wording.of(worker.statuses().details(plan, type));
        Throughput throughput = Throughput.of(details);
        String className = config.getOrDefault(
                type == ConnectorType.JOB ? JobConfig.CLASS : ConnectorDefinition.CONNECTOR_CLASS, "");
        return new Part(
                plan.name(),
                label(plan.name()),
                type,
                className.substring(className.lastIndexOf('.') + 1).strip(),
                groupOf(plan, type),
                Health.of(plan.target(), wording.of(worker.statuses().status(plan, type)), details, this::label),
                throughput.lag() == null && group != null ? throughput.withLag(group.lag()) : throughput,
                details.tasks().stream().map(StatusDetails.Part::workerId).toList(),
                details.parts()
                        .flatMap(part -> part.activity().warnings().stream())
                        .distinct()
                        .limit(WARNINGS_MAX)
                        .toList(),
                worker.statuses().mirror(plan.name()),
                wiring(plan, type, group));
    }

    /** A connector whose plugin this worker lacks is a sink if it has topics to read. */
    private ConnectorType type(Map<String, String> config) {
        try {
            return ConfiguredPlugins.typeOf(worker.plugins().connector(config));
        } catch (PluginNotFoundException e) {
            return dev.millrace.pipeline.graph.Part.isSink(config) ? ConnectorType.SINK : ConnectorType.SOURCE;
        }
    }

    private String label(String connector) {
        String prefix = deployment.name() + "-";
        return deployment.name() != null && connector.startsWith(prefix) && !connector.equals(prefix)
                ? connector.substring(prefix.length())
                : connector;
    }

    private static @Nullable String groupOf(ConnectorPlan plan, ConnectorType type) {
        return switch (type) {
            case JOB -> plan.config().get(AbstractJobConnector.APPLICATION_ID);
            case SINK -> Subscriber.ofSink(plan.name(), plan.config()).group();
            case SOURCE, UNKNOWN -> null;
        };
    }

    private Wiring wiring(ConnectorPlan plan, ConnectorType type, @Nullable GroupSummary group) {
        Map<String, String> config = plan.config();
        Set<String> used = worker.storage().statuses().topics(plan.name());
        List<String> claims = deployment.claims().getOrDefault(plan.name(), List.of());
        return switch (type) {
            case JOB ->
                outline.job(plan.name(), config)
                        .map(job -> Wiring.ofJob(job, config, existing))
                        .orElseGet(() -> Wiring.ofUnknownJob(
                                config,
                                group == null ? Set.of() : group.topics().keySet(),
                                claims));
            case SINK -> Wiring.ofSink(Subscriber.ofSink(plan.name(), config), config, used, existing);
            case SOURCE, UNKNOWN -> Wiring.ofSource(config, used, claims, existing);
        };
    }
}
