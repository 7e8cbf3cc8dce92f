package dev.millrace.pipeline.verdict;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.plan.Outline;
import dev.millrace.rows.contract.end.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One look at all pipelines of a worker's group. It reads only the worker's memory, so it also works while the brokers are away. */
public final class Verdicts {
    private static final Logger LOG = LoggerFactory.getLogger(Verdicts.class);

    private final RunningWorker worker;
    private final PlanImage image;
    private final long nowMs;

    /** The topics that the parts have used or are going to write. They stand in for the cluster's topics. */
    private final Set<String> known = new HashSet<>();

    private final Map<String, DeployedPart> parts = new HashMap<>();

    /** The topics of mirrors whose tables are gone. */
    private final Set<String> lost = new HashSet<>();

    private Verdicts(RunningWorker worker, long nowMs) {
        this.worker = worker;
        this.image = worker.storage().plan().image();
        this.nowMs = nowMs;
    }

    /** @param deployments all of the group, as they were last read */
    public static List<PipelineVerdict> of(RunningWorker worker, List<Deployment> deployments, long nowMs) {
        return new Verdicts(worker, nowMs).judge(deployments);
    }

    private List<PipelineVerdict> judge(List<Deployment> deployments) {
        List<Outline> outlines = deployments.stream().map(Verdicts::outline).toList();
        outlines.forEach(outline -> outline.jobs().values().forEach(job -> known.addAll(job.outputs())));
        for (String name : image.connectors().keySet()) {
            known.addAll(worker.storage().statuses().topics(name));
            known.addAll(mirrored(name));
        }
        for (int i = 0; i < deployments.size(); i++) {
            addParts(deployments.get(i), outlines.get(i));
        }
        Map<String, Stage> stages = new HashMap<>();
        parts.forEach((name, part) -> stages.put(name, stage(part)));
        var judge = new Judge(stages.values());
        List<PipelineVerdict> verdicts = new ArrayList<>();
        for (Deployment deployment : deployments) {
            List<Stage> own = deployment.claims().keySet().stream()
                    .flatMap(name -> Stream.ofNullable(stages.get(name)))
                    .toList();
            if (!own.isEmpty()) {
                verdicts.add(PipelineVerdict.of(deployment.name(), judge.tablesOf(own)));
            }
        }
        return verdicts;
    }

    private static Outline outline(Deployment deployment) {
        try {
            return Outline.of(deployment.annotations());
        } catch (PipelineException e) {
            LOG.debug("Jobs are judged by themselves: deployment={} error={}", deployment.name(), e.getMessage());
            return Outline.EMPTY;
        }
    }

    private Set<String> mirrored(String connector) {
        MirrorFigures mirror = worker.statuses().mirror(connector);
        return mirror == null ? Set.of() : mirror.phases().keySet();
    }

    private void addParts(Deployment deployment, Outline outline) {
        for (String name : deployment.claims().keySet()) {
            ConnectorPlan plan = image.connector(name);
            if (plan != null) {
                DeployedPart part = DeployedPart.of(worker, plan, deployment, outline, known, group -> Set.of());
                parts.put(name, part);
                lost.addAll(lostBy(part));
            }
        }
    }

    private Set<String> lostBy(DeployedPart part) {
        return part.wiring().outputs().stream()
                .filter(topic -> worker.startOrder().lacksTable(part.connector(), topic))
                .collect(Collectors.toSet());
    }

    private Stage stage(DeployedPart part) {
        String name = part.connector();
        ConnectorPlan plan = requireNonNull(image.connector(name));
        Set<String> outputs = new HashSet<>(part.wiring().outputs());
        outputs.addAll(mirrored(name));
        Set<String> inputs = new HashSet<>(part.wiring().inputs());
        Subscriber reader = part.reader();
        // A pattern selects the present tables only, so it misses no dropped one.
        inputs.removeIf(topic ->
                lost.contains(topic) && (reader == null || !reader.topics().contains(topic)));
        MirrorFigures mirror = worker.statuses().mirror(name);
        boolean isLoading = part.type() == ConnectorType.SOURCE
                && mirror == null
                && worker.startOrder().isBehind(name)
                && worker.plugins().has(part.config(), Trait.STORED);
        return new StageReader(plan, worker.statuses().details(plan, part.type()), mirror, isLoading, nowMs)
                .read(inputs, outputs, wanted(lostBy(part)));
    }

    /** Returns those of the topics that a sink names. A job fails by itself for a lost input. */
    private Set<String> wanted(Set<String> topics) {
        return topics.stream()
                .filter(topic -> parts.values().stream()
                        .map(DeployedPart::reader)
                        .anyMatch(reader -> reader != null
                                && !reader.isJob()
                                && reader.topics().contains(topic)))
                .collect(Collectors.toSet());
    }
}
