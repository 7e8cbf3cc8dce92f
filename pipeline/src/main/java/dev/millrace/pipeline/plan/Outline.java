package dev.millrace.pipeline.plan;

import static dev.millrace.connect.json.LenientJson.JSON;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.pipeline.sql.ViewInputs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a pipeline that its configs lack. Workers keep them as the annotations of its deployment, so that they restart
 * no part and need no setting that an earlier release would refuse.
 *
 * @param jobs by the names of their connectors
 * @param origins the key of each source and sink of the short form, such as {@code sinks.report}, by its connector
 * @param staleMs as in {@link Pipeline}
 */
public record Outline(
        Map<String, Job> jobs,
        List<Pipeline.View> views,
        Map<String, String> origins,
        @Nullable Long staleMs) {

    public static final Outline EMPTY = new Outline(Map.of(), List.of(), Map.of(), null);

    private static final String JOBS = "jobs";
    private static final String SHOW = "show.";
    private static final String STALE = "stale.ms";
    private static final String TITLE = "title";
    private static final String QUERY = "query";

    /** Each verdict asks for the fingerprint of a stored config, which has the whole plan of a query. An entry ends with its config. */
    private static final Map<Map<String, String>, Integer> FINGERPRINTS =
            Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * The topics of a job.
     *
     * @param fingerprint of the config with which the job has these topics
     * @param tables the inputs that it only reads into tables; null in the outline of an earlier release
     */
    public record Job(
            int fingerprint,
            List<String> inputs,
            List<String> inputPatterns,
            List<String> outputs,
            @Nullable List<String> tables) {}

    /** Returns the outline of a plan. Connector files have an empty one. */
    public static Outline of(Plan plan) {
        Map<String, Job> jobs = new TreeMap<>();
        for (PlannedJob job : plan.jobs().values()) {
            JobTopics topics = job.inspection().topics();
            jobs.put(
                    job.config().connector(),
                    new Job(
                            fingerprint(job.config().toMap()),
                            sorted(topics.inputs()),
                            topics.inputPatterns().stream()
                                    .map(Pattern::pattern)
                                    .toList(),
                            sorted(topics.outputs()),
                            sorted(topics.readAsTables())));
        }
        Pipeline pipeline = plan.declaration().pipeline();
        Map<String, String> origins = new TreeMap<>();
        plan.connectors()
                .forEach(connector -> origins.compute(connector.name(), (name, none) -> Part.originOf(connector)));
        return pipeline == null ? EMPTY : new Outline(jobs, pipeline.show(), origins, pipeline.staleMs());
    }

    private static List<String> sorted(Collection<String> topics) {
        return topics.stream().sorted().toList();
    }

    /** Returns the topics of a job, unless it may have got others without its pipeline, as in a rollback. */
    public Optional<Job> job(String connector, Map<String, String> config) {
        return Optional.ofNullable(jobs.get(connector))
                .filter(job -> job.fingerprint() == fingerprint(config) || isQueryWith(job, config));
    }

    private static boolean isQueryWith(Job topics, Map<String, String> config) {
        Map<String, List<String>> views = ViewInputs.of(config);
        List<String> inputs = views.values().stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
        boolean hasSameOutputs =
                StoredQuery.hasPrivateResults(config) || sorted(views.keySet()).equals(topics.outputs());
        return !views.isEmpty() && hasSameOutputs && inputs.equals(topics.inputs());
    }

    /** Returns this outline as that of other configs, by connector. */
    public Outline assumedFor(Function<String, Map<String, String>> configs) {
        Map<String, Job> assumed = new TreeMap<>(jobs);
        assumed.replaceAll((connector, job) -> new Job(
                fingerprint(configs.apply(connector)), job.inputs(), job.inputPatterns(), job.outputs(), job.tables()));
        return new Outline(assumed, views, origins, staleMs);
    }

    static int fingerprint(Map<String, String> config) {
        return FINGERPRINTS.computeIfAbsent(config, Outline::hash);
    }

    /** Leaves out secrets, and references, which stand for the secrets of a stored config. */
    private static int hash(Map<String, String> config) {
        Map<String, String> deciding = ConnectorDefinition.withPrefix(AbstractJobConnector.SETTINGS_PREFIX, config);
        return List.of(
                        config.getOrDefault(JobConfig.CLASS, ""),
                        config.getOrDefault(AbstractJobConnector.CODE, ""),
                        deciding.entrySet().stream()
                                .filter(setting -> !setting.getValue().contains("${")
                                        && LiteralSecrets.BY_NAME
                                                .in(setting.getKey(), setting.getValue())
                                                .isEmpty())
                                .map(Map.Entry::toString)
                                .sorted()
                                .toList())
                .hashCode();
    }

    /** Returns the stored form. Its keys end as those of a connector do, so that workers recognize the secrets. */
    public Map<String, String> toAnnotations() {
        Map<String, String> annotations = new TreeMap<>();
        if (!jobs.isEmpty()) {
            annotations.put(JOBS, JSON.valueToTree(jobs).toString());
        }
        if (staleMs != null) {
            annotations.put(STALE, staleMs.toString());
        }
        origins.forEach((connector, key) ->
                annotations.merge(Deployment.ORIGINS, key + " " + connector + "\n", String::concat));
        for (int i = 0; i < views.size(); i++) {
            Pipeline.View view = views.get(i);
            String prefix = SHOW + i + ".";
            annotations.put(prefix + TITLE, view.title());
            annotations.put(prefix + QUERY, view.query());
            view.login().forEach((key, value) -> annotations.put(prefix + key, value));
        }
        return annotations;
    }

    /**
     * Reads the stored form.
     *
     * @throws PipelineException when it is damaged
     */
    public static Outline of(Map<String, String> annotations) {
        try {
            List<Pipeline.View> views = new ArrayList<>();
            for (int i = 0; annotations.containsKey(SHOW + i + "." + QUERY); i++) {
                Map<String, String> view = ConnectorDefinition.withPrefix(SHOW + i + ".", annotations);
                views.add(Pipeline.View.of(view.getOrDefault(TITLE, ""), view, requireNonNull(view.get(QUERY))));
            }
            return new Outline(
                    JSON.readValue(annotations.getOrDefault(JOBS, "{}"), new TypeReference<>() {}),
                    views,
                    Deployment.origins(annotations),
                    JSON.readValue(annotations.getOrDefault(STALE, "null"), Long.class));
        } catch (JsonProcessingException e) {
            throw new PipelineException("the stored topics of the jobs can't be read: apply the pipeline again", e);
        }
    }

    /** Leaves out the views, which contain passwords. */
    @Override
    public String toString() {
        return jobs.toString();
    }
}
