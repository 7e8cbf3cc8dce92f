package dev.millrace.pipeline.operate;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.plan.Outline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts that the name of an operation stands for, among all parts of the workers. A snapshot; its lists are in the order of names.
 *
 * @param name of the pipeline, or of a connector outside any pipeline
 * @param deployment null for a connector outside any pipeline
 * @param selected all parts if the name is the pipeline's, or else the named one
 * @param others the parts of other pipelines, and of none
 * @param topics all topics of the cluster, but the brokers' own
 */
public record DeployedPipeline(
        String name,
        @Nullable Deployment deployment,
        List<DeployedPart> parts,
        List<DeployedPart> selected,
        List<DeployedPart> others,
        Set<String> topics) {

    /**
     * Resolves the name of a pipeline or, if no pipeline has it, of a connector. Waits for the brokers.
     *
     * @throws PipelineException when the name is unknown
     */
    public static DeployedPipeline of(ConnectWorker worker, String name) {
        return find(worker, name).orElseThrow(() -> unknown(worker, name));
    }

    public static Optional<DeployedPipeline> find(ConnectWorker worker, String name) {
        List<Deployment> deployments = new Annotations(worker).deployments();
        Set<String> topics = worker.worker().cluster().topics();
        return among(name, deployments, parts(worker.worker(), deployments, topics), topics);
    }

    static Optional<DeployedPipeline> among(
            String name, List<Deployment> deployments, List<DeployedPart> all, Set<String> topics) {
        return ownerOf(name, deployments).map(owner -> {
            String pipeline = owner.name();
            Predicate<DeployedPart> isNamed = part -> part.connector().equals(name);
            Predicate<DeployedPart> isOwn =
                    pipeline == null ? isNamed : part -> owner.claims().containsKey(part.connector());
            return new DeployedPipeline(
                    pipeline == null ? name : pipeline,
                    pipeline == null ? null : owner,
                    all.stream().filter(isOwn).toList(),
                    all.stream().filter(name.equals(pipeline) ? isOwn : isNamed).toList(),
                    all.stream().filter(isOwn.negate()).toList(),
                    topics);
        });
    }

    /** Returns the {@link #name} that a name resolves to, without a look at parts and topics. */
    public static Optional<String> nameOf(ConnectWorker worker, String name) {
        return ownerOf(name, new Annotations(worker).deployments())
                .map(owner -> Objects.requireNonNullElse(owner.name(), name));
    }

    /** Returns the deployment with this name, or else with this connector. */
    public static Optional<Deployment> ownerOf(String name, List<Deployment> deployments) {
        return Stream.concat(
                        deployments.stream().filter(deployment -> name.equals(deployment.name())),
                        deployments.stream()
                                .filter(deployment -> deployment.claims().containsKey(name)))
                .findFirst();
    }

    /** Returns the error for a name that no pipeline or connector has. */
    public static PipelineException unknown(ConnectWorker worker, String name) {
        Set<String> known = new TreeSet<>(worker.connectors());
        new Annotations(worker)
                .deployments().stream()
                        .map(Deployment::name)
                        .filter(Objects::nonNull)
                        .forEach(known::add);
        return new PipelineException("no pipeline or connector '" + name + "'" + Hints.didYouMean(name, known)
                + ": millrace get lists them");
    }

    /** Returns the parts of all pipelines, and of none. */
    public static List<DeployedPart> allParts(ConnectWorker worker) {
        return parts(
                worker.worker(),
                new Annotations(worker).deployments(),
                worker.worker().cluster().topics());
    }

    private static List<DeployedPart> parts(RunningWorker worker, List<Deployment> deployments, Set<String> topics) {
        PlanImage image = worker.storage().plan().image();
        List<DeployedPart> parts = new ArrayList<>();
        for (Deployment deployment : deployments) {
            Outline outline = Outline.of(deployment.annotations());
            for (String connector : deployment.claims().keySet()) {
                ConnectorPlan plan = image.connector(connector);
                if (plan != null) {
                    parts.add(DeployedPart.of(
                            worker, plan, deployment, outline, topics, worker.cluster()::committedTopics));
                }
            }
        }
        parts.sort(Comparator.comparing(DeployedPart::connector));
        return parts;
    }

    public List<DeployedPart> selected(ConnectorType type) {
        return selected.stream().filter(part -> part.type() == type).toList();
    }

    public DeployedPart part(String connector) {
        return all().stream()
                .filter(part -> part.connector().equals(connector))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the pipeline's parts, and then the others. */
    public List<DeployedPart> all() {
        return Stream.concat(parts.stream(), others.stream()).toList();
    }

    /** Returns the parts of any pipeline whose records reach a part, also through jobs. The nearest come first. */
    public List<DeployedPart> upstream(DeployedPart part) {
        return reached(part, (reader, writer) -> writer.feeds(reader));
    }

    /** Returns the parts of any pipeline that a part's records reach, also through jobs. The nearest come first. */
    public List<DeployedPart> downstream(DeployedPart part) {
        return reached(part, DeployedPart::feeds);
    }

    /** Returns some parts without duplicates, each after those that feed it. */
    public List<DeployedPart> inFlowOrder(Stream<DeployedPart> some) {
        return some.distinct()
                .sorted(Comparator.comparingInt(part -> upstream(part).size()))
                .toList();
    }

    private List<DeployedPart> reached(DeployedPart start, BiPredicate<DeployedPart, DeployedPart> isNext) {
        List<DeployedPart> reached = new ArrayList<>(List.of(start));
        for (int i = 0; i < reached.size(); i++) {
            for (DeployedPart other : all()) {
                if (isNext.test(reached.get(i), other) && !reached.contains(other)) {
                    reached.add(other);
                }
            }
        }
        return List.copyOf(reached.subList(1, reached.size()));
    }
}
