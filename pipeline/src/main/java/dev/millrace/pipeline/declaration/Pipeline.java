package dev.millrace.pipeline.declaration;

import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.problem.Text;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * A pipeline with all variables filled in. Immutable.
 *
 * @param name names the data folder and the Connect group
 * @param directory the file's folder, the base of relative paths
 * @param variables the values in use, including defaults
 * @param finite whether the pipeline ends when its input is processed, unless the command line says otherwise
 * @param format the format of the topics, which the connectors' configs already have
 * @param classPath jars and folders with the classes of the jobs
 * @param topics by name, in the order of the file
 * @param connectors complete configs by name, as {@code PUT /connectors/{name}/config} takes them
 * @param jobs by name
 * @param errors the handling of failed records
 * @param show the queries to show
 * @param shortForm empty in the pipeline of a plan
 * @param hook null without {@code notify:}
 * @param staleMs how far a table may be behind before that is trouble; null for no limit
 * @param parallelism topics and jobs have their numbers already in the pipeline of a plan
 * @param warnings those of dbt projects, and of the expansion of the short form
 */
public record Pipeline(
        String name,
        Path directory,
        Map<String, String> variables,
        boolean finite,
        Format format,
        List<Path> classPath,
        Map<String, Topic> topics,
        Map<String, Map<String, String>> connectors,
        Map<String, Job> jobs,
        Errors errors,
        List<View> show,
        Places places,
        ShortForm shortForm,
        @Nullable HookUrl hook,
        @Nullable Long staleMs,
        Parallelism parallelism,
        List<Diagnostic> warnings) {

    /** The key of the checks, and the name of the job that computes them. */
    public static final String CHECKS = "checks";

    /**
     * The key {@code parallelism}.
     *
     * @param limits a sentence for each part of a plan that runs with one task all the same
     */
    public record Parallelism(int count, List<Text> limits) {

        public static final int MAX = 64;
    }

    /**
     * The sections {@code sources:} and {@code sinks:}.
     *
     * @param entries those of both sections, also the ones that a condition switches off
     * @param registryUrl the pipeline's schema registry; null for the worker's
     * @param connectorPrefix begins the names of their connectors; null for the pipeline's name and a dash
     */
    public record ShortForm(
            List<Endpoint> sources,
            List<Endpoint> sinks,
            List<Entry> entries,
            @Nullable String registryUrl,
            @Nullable String connectorPrefix) {

        public static final ShortForm NONE = new ShortForm(List.of(), List.of(), List.of(), null, null);

        /** Refuses a key that neither the pipeline nor a plugin knows. Plugins are not at hand while the file is read. */
        public void requireKnownKeys(Ends ends) {
            for (Entry entry : entries) {
                boolean isSource = entry.place().path().get(0).equals("sources");
                List<String> ofPlugins = ends.all(ConnectorEnd.class)
                        .filter(end -> (end instanceof SourceEnd) == isSource)
                        .flatMap(end -> end.keys().values().stream().sorted())
                        .toList();
                entry.with(isSource ? PipelineKeys.SOURCE : PipelineKeys.SINK, ofPlugins);
            }
        }

        public boolean isEmpty() {
            return sources.isEmpty() && sinks.isEmpty();
        }
    }

    /** Returns the queries that must have no rows, by name. */
    public Map<String, Sql> checks() {
        Job job = jobs.get(CHECKS);
        return job == null || job.sql() == null ? Map.of() : job.sql().checks();
    }

    /** Returns whether a part is a job with {@linkplain Sql#hasPrivateResults private results}. */
    public boolean hasPrivateResults(String part) {
        Job job = jobs.get(part);
        return job != null && job.sql() != null && job.sql().hasPrivateResults();
    }

    /** Returns whether a topic is declared to keep only the last record of each key. */
    public boolean isCompacted(String topic) {
        Topic declared = topics.get(topic);
        return declared != null
                && declared.config()
                        .getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "")
                        .contains(TopicConfig.CLEANUP_POLICY_COMPACT);
    }

    public Pipeline with(Map<String, Topic> otherTopics, Parallelism otherParallelism) {
        return with(otherTopics, otherParallelism, jobs, shortForm, warnings);
    }

    public Pipeline with(Map<String, Job> otherJobs, List<Endpoint> sources, List<Diagnostic> otherWarnings) {
        var form = new ShortForm(
                sources, shortForm.sinks, shortForm.entries, shortForm.registryUrl, shortForm.connectorPrefix);
        return with(topics, parallelism, otherJobs, form, otherWarnings);
    }

    private Pipeline with(
            Map<String, Topic> otherTopics,
            Parallelism otherParallelism,
            Map<String, Job> otherJobs,
            ShortForm otherShortForm,
            List<Diagnostic> otherWarnings) {
        return new Pipeline(
                name,
                directory,
                variables,
                finite,
                format,
                classPath,
                otherTopics,
                connectors,
                otherJobs,
                errors,
                show,
                places,
                otherShortForm,
                hook,
                staleMs,
                otherParallelism,
                otherWarnings);
    }

    /**
     * A topic to create.
     *
     * @param partitions null for the broker's default
     * @param replicationFactor null for the broker's default
     * @param config topic settings, such as retention.ms
     */
    public record Topic(
            @Nullable Integer partitions, @Nullable Short replicationFactor, Map<String, String> config) {

        /** Returns topics as a deployment takes them. */
        public static List<ApplyRequest.Topic> named(Map<String, Topic> topics) {
            List<ApplyRequest.Topic> named = new ArrayList<>();
            topics.forEach((name, topic) -> named.add(
                    new ApplyRequest.Topic(name, topic.partitions(), topic.replicationFactor(), topic.config())));
            return named;
        }
    }

    /**
     * A streams job.
     *
     * @param className a class with a constructor without arguments; null for the only job in the source
     * @param source a Java file, a jar, or a folder of sources or classes; null for the pipeline's class path. With a query, it has the user's functions
     * @param config settings of the streams library
     * @param settings the job's own settings
     * @param sql null for a job in Java
     */
    public record Job(
            @Nullable String className,
            @Nullable Path source,
            int instances,
            Map<String, String> config,
            Map<String, String> settings,
            @Nullable Sql sql) {

        public Job withConfig(Map<String, String> other) {
            return new Job(className, source, instances, Map.copyOf(other), settings, sql);
        }

        public Job with(Sql other) {
            return new Job(className, source, instances, config, settings, other);
        }
    }

    /**
     * The handling of failed records.
     *
     * @param tolerated whether the exit status is 0 when failed records were set aside
     * @param deadLetterTopics the topics of failed records, for the counts in the summary
     */
    public record Errors(boolean tolerated, List<String> deadLetterTopics) {}

    /**
     * A query whose rows the console shows, and a run prints at its end.
     *
     * @param intervalMs how often it is also printed during the run; null for never
     * @param printed false if only the console shows it
     */
    public record View(
            String title,
            String url,
            @Nullable String user,
            @Nullable String password,
            String query,
            @Nullable Long intervalMs,
            boolean printed) {

        public static final String URL = "connection.url";
        static final String USER = "connection.user";
        static final String PASSWORD = "connection.password";

        /** Returns a view with the result of {@link #login}, in which secrets may have been resolved. */
        public static View of(String title, Map<String, String> login, String query) {
            return new View(title, login.getOrDefault(URL, ""), login.get(USER), login.get(PASSWORD), query, null);
        }

        /** Returns the URL and the login by their keys, which tell workers the secrets among them. */
        public Map<String, String> login() {
            Map<String, String> login = new HashMap<>(Map.of(URL, url));
            Optional.ofNullable(user).ifPresent(name -> login.put(USER, name));
            Optional.ofNullable(password).ifPresent(secret -> login.put(PASSWORD, secret));
            return login;
        }

        /** Creates a view that a run prints. */
        public View(
                String title,
                String url,
                @Nullable String user,
                @Nullable String password,
                String query,
                @Nullable Long intervalMs) {
            this(title, url, user, password, query, intervalMs, true);
        }

        public boolean sharesDatabaseWith(Map<String, String> connector) {
            return url.equals(connector.get(URL));
        }
    }
}
