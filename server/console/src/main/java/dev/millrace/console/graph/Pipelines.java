package dev.millrace.console.graph;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.connectors.Owners;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.pipeline.plan.Outline;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.Verdicts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads all pipelines of a worker's group. It waits for the brokers, so a snapshot calls it. */
public final class Pipelines {

    private static final Logger LOG = LoggerFactory.getLogger(Pipelines.class);

    private static final Duration TOPICS_WAIT = Duration.ofSeconds(2);
    private static final Duration GROUPS_WAIT = Duration.ofMillis(300);

    private final ConnectWorker worker;
    private final SharedCluster cluster;
    private final Owners owners;

    public Pipelines(ConnectWorker worker, SharedCluster cluster, Owners owners) {
        this.owners = owners;
        this.worker = worker;
        this.cluster = cluster;
    }

    /** Returns the pipelines that have parts. */
    public List<LivePipeline> read() {
        List<Deployment> present = owners.deployments();
        Map<String, ShortFormWords> wordings = owners.wordings();
        Set<String> topics = cluster.topics()
                .listing(Deadline.after(TOPICS_WAIT))
                .map(Map::keySet)
                .orElse(Set.of());
        Deadline groups = Deadline.after(GROUPS_WAIT);
        Map<@Nullable String, List<TableVerdict>> tables = new HashMap<>();
        Verdicts.of(worker.worker(), present, System.currentTimeMillis())
                .forEach(verdict -> tables.put(verdict.name(), verdict.tables()));
        List<LivePipeline> pipelines = new ArrayList<>();
        for (Deployment deployment : present) {
            Outline outline = outline(deployment);
            List<Part> parts = parts(new PartReader(worker.worker(), deployment, outline, topics, wordings), groups);
            if (!parts.isEmpty()) {
                pipelines.add(new LivePipeline(
                        deployment.name(),
                        deployment.local(),
                        parts,
                        outline.views(),
                        tables.getOrDefault(deployment.name(), List.of())));
            }
        }
        return pipelines;
    }

    private static Outline outline(Deployment deployment) {
        try {
            return Outline.of(deployment.annotations());
        } catch (PipelineException e) {
            LOG.warn("A graph lacks its outline: deployment={} error={}", deployment.name(), e.getMessage());
            return Outline.EMPTY;
        }
    }

    private List<Part> parts(PartReader reader, Deadline deadline) {
        PlanImage image = image();
        Map<String, Part> parts = new HashMap<>();
        Map<String, String> neededGroups = new HashMap<>();
        for (String name : reader.deployment().claims().keySet()) {
            ConnectorPlan plan = image.connector(name);
            if (plan != null) {
                Part part = reader.read(plan, null);
                parts.put(name, part);
                if (reader.needsGroup(part, plan)) {
                    neededGroups.put(name, requireNonNull(part.group()));
                }
            }
        }
        Map<String, GroupSummary> groups =
                neededGroups.isEmpty() ? Map.of() : cluster.groups().rows(neededGroups.values(), deadline);
        neededGroups.forEach((name, group) ->
                parts.put(name, reader.read(requireNonNull(image.connector(name)), groups.get(group))));
        return parts.values().stream().sorted(Part.ORDER).toList();
    }

    private PlanImage image() {
        return worker.worker().storage().plan().image();
    }
}
