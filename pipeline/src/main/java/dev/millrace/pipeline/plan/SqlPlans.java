package dev.millrace.pipeline.plan;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Durations;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Sql;
import dev.millrace.pipeline.sql.ChecksQuery;
import dev.millrace.pipeline.sql.JavaFunctions;
import dev.millrace.pipeline.sql.QueryPlanners;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlFile;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.plan.UserFunction;
import dev.millrace.sql.translate.QueryPlans;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Plans the jobs in SQL. A query reads the input tables, the views of the jobs above it, and any job's result by that job's name.
 * A deployed job keeps its plan while its query and its input stay, even if this release would make another.
 */
final class SqlPlans {
    private final Pipeline pipeline;
    private final InputTables inputs;
    private final Outputs outputs;
    private final Map<String, String> plans = new LinkedHashMap<>();
    private final Map<String, QueryCode> codes = new HashMap<>();
    private final Map<String, List<String>> wholeTopics = new HashMap<>();
    private final Map<String, Table> results = new LinkedHashMap<>();
    private final Set<String> readTopics = new HashSet<>();

    /** The relation of each view of dbt, and the view of each relation. */
    private final Map<String, String> relations = new HashMap<>();

    private final Map<String, String> models = new HashMap<>();

    /** The reason for each data test of dbt that can't be planned. */
    private final Map<String, String> skippedTests = new TreeMap<>();

    /** Whether a skipped test makes the run fail. It does if it has the severity error, is compiled, and reads no model outside {@code outputs}. */
    private boolean hasSkippedErrorTest;

    /** By the name of a refused job, and by those of its views. A reader fails with the same lines, which are shown once. */
    private final Map<String, PipelineException> refusals = new LinkedHashMap<>();

    /** The jobs whose planning has begun. Some may wait for that of another. */
    private final Set<String> begun = new HashSet<>();

    /** The names that a query can read, until a further job begins or ends. */
    private @Nullable List<String> names;

    private SqlPlans(Pipeline pipeline, InputTables inputs, Outputs outputs) {
        this.pipeline = pipeline;
        this.inputs = inputs;
        this.outputs = outputs;
    }

    /**
     * Plans all jobs in SQL. Only their plans show which models of dbt need a topic, so they are planned again if that is not all.
     *
     * @throws PipelineException with the line of the first mistake of each view and check
     */
    static SqlPlans of(Pipeline pipeline, InputTables inputs, Collection<PlannedJob> javaJobs) {
        var plans = new SqlPlans(pipeline, inputs, new Outputs(pipeline, javaJobs));
        plans.planAll();
        Pipeline settled = DbtDemand.withOutputs(
                DbtDemand.withoutTests(pipeline, plans.skippedTests, plans.hasSkippedErrorTest),
                plans.outputs,
                plans.readTopics);
        return settled.jobs().equals(pipeline.jobs()) ? plans : of(settled, inputs, javaJobs);
    }

    /** Returns the pipeline that the plans are for. */
    Pipeline pipeline() {
        return DbtDemand.withoutUnreadSeeds(pipeline, readTopics);
    }

    /** Returns a job's plan in its stored form. */
    String json(String job) {
        return requireNonNull(plans.get(job));
    }

    private void planAll() {
        pipeline.jobs().forEach((name, job) -> {
            if (job.sql() != null && !begun.contains(name)) {
                plan(name);
            }
        });
        if (!refusals.isEmpty()) {
            throw PipelineException.all(refusals.values());
        }
        Set<String> known = new HashSet<>(inputs.topicsByName().keySet());
        known.addAll(pipeline.jobs().keySet());
        pipeline.shortForm().sources().forEach(source -> known.add(source.name()));
        known.addAll(results.keySet());
        outputs.requireTopicsOfReaders(known);
    }

    private void plan(String name) {
        Pipeline.Job job = requireNonNull(pipeline.jobs().get(name));
        Sql sql = requireNonNull(job.sql());
        begun.add(name);
        names = null;
        try {
            plan(name, job).ifPresent(json -> {
                plans.put(name, json);
                QueryPlan plan = PlanJson.read(json);
                plan.views().forEach(view -> results.put(view.result().topic(), view.result()));
                plan.tables().forEach(table -> readTopics.add(table.topic()));
            });
        } catch (PipelineException e) {
            refusals.put(name, e);
            if (!sql.hasPrivateResults()) {
                viewsOfRefused(name, sql).forEach(view -> refusals.putIfAbsent(view, e));
            }
        }
        SqlFile.relationsIn(sql.text()).forEach((view, relation) -> {
            relations.put(view, relation);
            models.put(relation, view);
        });
        names = null;
    }

    private static List<String> viewsOfRefused(String job, Sql sql) {
        try {
            return QueryPlanners.get().names(sql.text(), job);
        } catch (SqlException causeOfRefusal) {
            return List.of();
        }
    }

    /** See {@link SqlJob#wholeTopics}. */
    List<String> wholeTopics(String job) {
        return wholeTopics.getOrDefault(job, List.of());
    }

    QueryCode code(String job) {
        return codes.computeIfAbsent(job, name -> QueryCode.of(pipeline, name));
    }

    /** Returns nothing for checks that are all skipped. */
    private Optional<String> plan(String name, Pipeline.Job job) {
        Sql sql = requireNonNull(job.sql());
        boolean isOfChecks = !sql.checks().isEmpty();
        Place place =
                isOfChecks ? pipeline.places().place(name) : pipeline.places().place("jobs", name);
        Sql.Options options = sql.options();
        Long graceMs = options.grace() == null
                ? null
                : Durations.parseMs(options.grace(), "length of time", place.child("grace"));
        if (ConnectorCheck.hasReference(sql.text())) {
            throw place.child("sql")
                    .error(
                            "a query takes no reference to a config provider: use a variable, or divide the text with ||");
        }
        StoredQuery stored = inputs.storedQuery(name).orElse(null);
        QueryPlan former = stored == null ? null : PlanJson.read(stored.json());
        var catalog = new JobCatalog(code(name), job.config(), former == null ? List.of() : former.tablesAsWritten());
        try {
            List<Query> queries = isOfChecks ? checks(sql, catalog) : views(name, sql, catalog);
            if (queries.isEmpty()) {
                return Optional.empty();
            }
            queries.forEach(this::requireOwnTopic);
            QueryPlan plan = QueryPlans.of(queries, topic -> topic, graceMs, options.partitions());
            String json = SqlJob.json(plan);
            if (!sql.hasPrivateResults()) {
                wholeTopics.put(name, SqlJob.wholeTopics(sql.text(), plan, catalog.described.values()));
            }
            if (stored == null
                    || former == null
                    || inputs.recomputes()
                    || !JavaFunctions.versionIn(json).equals(JavaFunctions.versionIn(stored.json()))
                    || stored.json().equals(json)) {
                return Optional.of(json);
            }
            return Optional.of(standsFor(stored.text(), former, plan, name, sql, catalog) ? stored.json() : json);
        } catch (SqlException e) {
            throw refusal(e, sql, place, catalog);
        }
    }

    private static PipelineException refusal(SqlException mistakes, Sql sql, Place place, JobCatalog catalog) {
        List<Text> lines = mistakes.all().stream()
                .map(each -> Text.of(
                        sql.at(each.line()),
                        ": " + sql.nodeAt(each.line()).orElse(place.toString()) + ": ",
                        each,
                        catalog.advice(each)))
                .toList();
        return lines.size() == 1 ? new PipelineException(lines.get(0), mistakes) : new PipelineException(lines);
    }

    /** Returns the views that get a topic. The mistakes of others count only if they keep one of these from being planned. */
    private List<Query> views(String job, Sql sql, JobCatalog catalog) {
        List<String> patterns = sql.options().outputs();
        Predicate<String> isOutput = patterns.isEmpty()
                ? view -> true
                : outputs.select(job, patterns, QueryPlanners.get().names(sql.text(), job))::contains;
        return queries(job, sql.text(), catalog, isOutput);
    }

    /** Returns one query for all checks. A data test of dbt is skipped where a check in the file is refused. */
    private List<Query> checks(Sql section, JobCatalog catalog) {
        List<Query> checks = new ArrayList<>();
        List<PipelineException> refused = new ArrayList<>();
        section.checks().forEach((name, sql) -> {
            Place place = pipeline.places().place(Pipeline.CHECKS, name);
            try {
                catalog.lastName = "";
                if (sql.text().isBlank() && !place.exists()) {
                    throw new SqlException("they are not compiled: run dbt compile without --select");
                }
                // The planner keeps a result's name from the tables, and a check may be named after its table.
                List<Query> statements = queries(ChecksQuery.title(name), sql.text(), catalog, view -> true);
                if (statements.size() > 1) {
                    throw new SqlException("a check is one query: use WITH in place of views");
                }
                checks.add(new Query(name, 1, statements.get(0).root()));
            } catch (SqlException e) {
                if (place.exists()) {
                    refused.add(refusal(e, sql, place, catalog));
                } else {
                    skippedTests.put(name, String.valueOf(e.getMessage()));
                    hasSkippedErrorTest |= !sql.options().onlyWarns()
                            && !sql.text().isBlank()
                            && !outputs.hidden().containsKey(catalog.lastName);
                }
            } catch (PipelineException ofInput) {
                refused.add(ofInput);
            }
        });
        if (!refused.isEmpty()) {
            throw PipelineException.all(refused);
        }
        return checks.isEmpty() ? checks : List.of(ChecksQuery.of(pipeline.name() + "-" + Pipeline.CHECKS, checks));
    }

    /** The former types hold if the query takes them. It may be new, and made for a column that has lost its text. */
    private List<Query> queries(String job, String text, JobCatalog catalog, Predicate<String> wanted) {
        try {
            return QueryPlanners.get().plan(text, job, catalog, wanted);
        } catch (SqlException withFormerTypes) {
            if (catalog.before.isEmpty()) {
                throw withFormerTypes;
            }
            try {
                var present = new JobCatalog(catalog.code, catalog.config, List.of());
                return QueryPlanners.get().plan(text, job, present, wanted);
            } catch (SqlException withPresentTypes) {
                throw withFormerTypes;
            }
        }
    }

    /** Two texts count as one query if this release plans them alike, so comments and blanks may change. */
    private boolean standsFor(String text, QueryPlan former, QueryPlan plan, String job, Sql sql, JobCatalog catalog) {
        // The new plan may read more, as with a new column behind a star.
        if (!plan.reads(former.tables()) || !former.reads(catalog.described.values())) {
            return false;
        }
        if (!sql.checks().isEmpty()) {
            return text.equals(sql.text().strip());
        }
        try {
            List<Query> queries = QueryPlanners.get().plan(text, job, catalog, StoredQuery.outputsOf(former)::contains);
            return SqlJob.json(QueryPlans.of(queries, topic -> topic, former.graceMs(), former.partitions()))
                    .equals(SqlJob.json(plan));
        } catch (SqlException ofOtherQuery) {
            return false;
        }
    }

    private void requireOwnTopic(Query query) {
        String topic = query.name();
        if (!Topic.isValid(topic) || Topic.isInternal(topic)) {
            throw new SqlException("no topic can be called '" + topic
                            + "': name the view with letters from a to z, digits, '.', '_' and '-'")
                    .at(query.line());
        }
        Place writer = inputs.writers().get(topic);
        if (writer != null || results.containsKey(topic)) {
            throw new SqlException((writer == null ? "another query" : writer) + " writes the topic " + topic
                            + " too: rename one of them")
                    .at(query.line());
        }
    }

    private final class JobCatalog implements Catalog {
        private final QueryCode code;
        private final Map<String, String> config;
        private final List<Table> before;
        private final Map<String, Table> described = new LinkedHashMap<>();
        private final Map<String, String> topics = inputs.topicsByName();

        private @Nullable Map<String, String> origins;

        /** The table that the planner has asked for last. After a refusal, it tells whether a view without a topic was the cause. */
        private String lastName = "";

        JobCatalog(QueryCode code, Map<String, String> config, List<Table> before) {
            this.code = code;
            this.config = config;
            this.before = before;
        }

        @Override
        public List<String> names() {
            if (names == null) {
                // A step of the job itself must not hide a source's table with its name.
                Map<String, String> steps = new LinkedHashMap<>(outputs.hidden());
                steps.values().removeIf(job -> !plans.containsKey(job) && !refusals.containsKey(job));
                names = Stream.of(topics.keySet(), results.keySet(), laterJobs(), steps.keySet(), refusals.keySet())
                        .flatMap(Collection::stream)
                        .distinct()
                        .toList();
            }
            return names;
        }

        @Override
        public Optional<String> model(String relation) {
            return Optional.ofNullable(models.get(relation));
        }

        @Override
        public String origin(String name) {
            if (origins == null) {
                origins = inputs.origins();
            }
            String ofView = topics.containsKey(name) ? null : relations.get(name);
            return origins.getOrDefault(name, requireNonNullElse(ofView, name.substring(name.lastIndexOf('.') + 1)));
        }

        @Override
        public List<String> defaultCollations() {
            return inputs.defaultCollations();
        }

        @Override
        public List<UserFunction> functions(String name) {
            return code.functions().apply(name);
        }

        private List<String> laterJobs() {
            return pipeline.jobs().entrySet().stream()
                    .filter(job -> job.getValue().sql() != null
                            && !job.getValue().sql().hasPrivateResults())
                    .map(Map.Entry::getKey)
                    .filter(job -> !begun.contains(job))
                    .toList();
        }

        @Override
        public Table table(String name) {
            lastName = name;
            return described.computeIfAbsent(name, this::describe);
        }

        /** Returns the end of an error's line: a column without values may be its cause. */
        String advice(SqlException error) {
            List<String> untyped = described.values().stream()
                    .flatMap(table -> table.untyped().stream())
                    .toList();
            return untyped.isEmpty() || !error.isOfTypes()
                    ? ""
                    : "; the files have no value in " + String.join(", ", untyped) + " yet: give them a row"
                            + inputs.typeSetting()
                                    .map(setting -> ", or declare a type in their source, as with config: {" + setting
                                            + ": decimal}")
                                    .orElse("");
        }

        private Table describe(String name) {
            if (laterJobs().contains(name) && !inputs.writers().containsKey(name)) {
                plan(name);
            }
            String topic = topics.get(name);
            if (results.containsKey(name)) {
                return results.get(name);
            } else if (topic != null) {
                return inputs.table(topic, config, before);
            } else if (refusals.containsKey(name)) {
                throw refusals.get(name);
            }
            throw new SqlException(
                    outputs.hidden().containsKey(name)
                            ? outputs.refusal(name)
                            : "job " + name + " has no view of that name: read one of its views, in a job below it");
        }
    }
}
