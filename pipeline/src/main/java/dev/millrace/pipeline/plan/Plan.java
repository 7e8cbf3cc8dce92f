package dev.millrace.pipeline.plan;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.code.Artifact;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.sql.expression.InexactCollations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The topics, connectors and jobs that a rollout deploys.
 *
 * @param declaration without the short form
 * @param jobs the planned jobs, by their names in the file
 * @param connectors the connectors and jobs, with the settings of their {@link Order}
 */
public record Plan(
        Declaration declaration,
        Ends ends,
        Map<String, PlannedJob> jobs,
        Input input,
        List<DeclaredConnector> connectors) {

    Plan(Declaration declaration, Ends ends, Map<String, PlannedJob> jobs, Input input) {
        this(declaration, ends, jobs, input, ordered(declaration, ends, jobs, input));
    }

    private static List<DeclaredConnector> ordered(
            Declaration declaration, Ends ends, Map<String, PlannedJob> jobs, Input input) {
        Pipeline pipeline = declaration.pipeline();
        if (pipeline == null || jobs.isEmpty()) {
            return declaration.connectors();
        }
        Set<String> delaying = jobs.values().stream()
                .filter(job ->
                        job.inspection().holdsResults() || job.inspection().hasBackfills())
                .map(job -> job.config().connector())
                .collect(Collectors.toSet());
        Map<String, Map<String, String>> order =
                Order.of(graph(declaration, jobs).parts(), delaying, input, ends);
        return Stream.concat(
                        declaration.connectors().stream(),
                        jobs.values().stream().map(job -> job.connector(pipeline)))
                .map(connector -> connector.withDefaults(order.getOrDefault(connector.name(), Map.of())))
                .toList();
    }

    /** Returns the warnings about the file and its queries. */
    public List<Diagnostic> warnings() {
        List<Diagnostic> all = new ArrayList<>(declaration.warnings());
        for (PlannedJob job : jobs.values()) {
            job.query()
                    .map(InexactCollations::warnings)
                    .orElse(List.of())
                    .forEach(warning -> all.add(Diagnostic.warning(job.config().connector(), warning)));
        }
        return all;
    }

    /** Returns the warnings about skipped checks. A run that has any ends with status 1. */
    public List<String> doubts() {
        return declaration.warnings().stream()
                .filter(warning -> warning.problem().code() == Code.UNVERIFIED)
                .map(Diagnostic::message)
                .toList();
    }

    /** Returns the configs by name. */
    public Map<String, Map<String, String>> configs() {
        Map<String, Map<String, String>> configs = new LinkedHashMap<>();
        connectors().forEach(connector -> configs.put(connector.name(), connector.config()));
        return configs;
    }

    /** Returns the jars of the jobs, each once. */
    public List<Artifact> artifacts() {
        Map<String, Artifact> distinct = new LinkedHashMap<>();
        jobs.values()
                .forEach(job ->
                        job.code().artifacts().forEach(artifact -> distinct.putIfAbsent(artifact.digest(), artifact)));
        return List.copyOf(distinct.values());
    }

    /** Returns all parts of a pipeline, also the jobs that are not planned. */
    public Graph graph() {
        return graph(declaration, jobs);
    }

    private static Graph graph(Declaration declaration, Map<String, PlannedJob> jobs) {
        Pipeline pipeline = requireNonNull(declaration.pipeline(), "connector files have no graph");
        List<Part> parts =
                new ArrayList<>(declaration.connectors().stream().map(Part::of).toList());
        for (String name : pipeline.jobs().keySet()) {
            PlannedJob job = jobs.get(name);
            JobConfig config = job == null ? JobConfig.of(pipeline, name, "", List.of()) : job.config();
            parts.add(Part.ofJob(
                    config.connector(),
                    name,
                    config.applicationId(),
                    job == null ? null : job.inspection().topics()));
        }
        return new Graph(pipeline.name(), List.copyOf(parts), pipeline.errors());
    }

    /**
     * Returns this plan for the worker of a run.
     *
     * @param untilDone whether the run ends by itself
     */
    public Plan forRun(Input known, boolean untilDone) {
        Map<String, PlannedJob> tuned = new LinkedHashMap<>(jobs);
        tuned.replaceAll((name, job) -> job.forRun(untilDone));
        return new Plan(declaration, ends, tuned, known);
    }

    /** Returns the request that deploys this plan. */
    public ApplyRequest request(@Nullable String deployment, boolean withTopics, Set<ApplyRequest.Flag> flags) {
        return new ApplyRequest(
                deployment,
                connectors().stream()
                        .map(connector -> new ApplyRequest.Wanted(
                                connector.name(), connector.config(), connector.initialState(), claims(connector)))
                        .toList(),
                withTopics ? topics() : List.of(),
                flags);
    }

    private List<ApplyRequest.Topic> topics() {
        List<ApplyRequest.Topic> topics = new ArrayList<>(Pipeline.Topic.named(declaration.topics()));
        Pipeline pipeline = declaration.pipeline();
        int count = pipeline == null ? 1 : pipeline.parallelism().count();
        // Sources create the topics under these prefixes, with the partitions of the key parallelism.
        connectors.stream()
                .filter(source -> count > 1
                        && Integer.toString(count).equals(source.config().get(ShortForm.PARTITIONS)))
                .flatMap(source -> claims(source).stream())
                .filter(ClaimRules::isPrefix)
                .sorted()
                .forEach(prefix -> topics.add(new ApplyRequest.Topic(prefix, count, null, Map.of())));
        return topics;
    }

    /** Returns the topics of a part that no other pipeline may write. Entries of {@code connectors:} claim none: they may share topics. */
    private List<String> claims(DeclaredConnector part) {
        String origin = Part.originOf(part);
        if (origin != null && origin.startsWith("sources.")) {
            return ShortForm.topicsOf(part.config(), ends).stream()
                    .map(Topics::toString)
                    .toList();
        }
        return jobs.values().stream()
                .filter(job -> job.config().connector().equals(part.name()))
                .flatMap(job -> job.inspection().topics().outputs().stream())
                .toList();
    }
}
