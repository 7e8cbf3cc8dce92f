package dev.millrace.pipeline.plan;

import static java.util.Objects.requireNonNull;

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
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.plan.UserFunction;
import dev.millrace.sql.translate.QueryPlans;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private final List<Table> results = new ArrayList<>();

    /** The jobs whose planning waits for that of another. */
    private final Set<String> open = new HashSet<>();

    SqlPlans(Pipeline pipeline, InputTables inputs, Outputs outputs) {
        this.outputs = outputs;
        this.pipeline = pipeline;
        this.inputs = inputs;
    }

    /**
     * Returns a job's plan in its stored form.
     *
     * @throws PipelineException with the line of the first mistake of each view
     */
    String plan(String job) {
        String json = plans.get(job);
        if (json == null) {
            open.add(job);
            json = plan(job, requireNonNull(pipeline.jobs().get(job)));
            open.remove(job);
            plans.put(job, json);
            PlanJson.read(json).views().forEach(view -> results.add(view.result()));
        }
        return json;
    }

    /** Refuses a sink or a job in Java that reads a view without a topic. Call it after all jobs are planned. */
    void requireTopicsOfReaders() {
        Set<String> known = new HashSet<>(inputs.topicsByName().keySet());
        known.addAll(pipeline.jobs().keySet());
        pipeline.shortForm().sources().forEach(source -> known.add(source.name()));
        results.forEach(result -> known.add(result.topic()));
        outputs.requireTopicsOfReaders(known);
    }

    /** See {@link SqlJob#wholeTopics}. Call it after {@link #plan(String)}. */
    List<String> wholeTopics(String job) {
        return wholeTopics.getOrDefault(job, List.of());
    }

    QueryCode code(String job) {
        return codes.computeIfAbsent(job, name -> QueryCode.of(pipeline, name));
    }

    private String plan(String name, Pipeline.Job job) {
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
        var catalog = new JobCatalog(code(name), job.config(), former == null ? List.of() : former.tables());
        try {
            List<Query> queries = isOfChecks
                    ? List.of(checks(sql, catalog))
                    : outputs.select(name, options.outputs(), queries(name, sql.text(), catalog));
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
                return json;
            }
            return standsFor(stored.text(), former, plan, name, sql, catalog) ? stored.json() : json;
        } catch (SqlException e) {
            throw refusal(e, sql, place, catalog);
        }
    }

    private static PipelineException refusal(SqlException mistakes, Sql sql, Place place, JobCatalog catalog) {
        List<Text> lines = mistakes.all().stream()
                .map(each -> Text.of(sql.at(each.line()), ": " + place + ": ", each, catalog.advice(each)))
                .toList();
        return lines.size() == 1 ? new PipelineException(lines.get(0), mistakes) : new PipelineException(lines);
    }

    private Query checks(Sql section, JobCatalog catalog) {
        List<Query> checks = new ArrayList<>();
        section.checks().forEach((name, sql) -> {
            try {
                // The planner keeps a result's name from the tables, and a check may be named after its table.
                List<Query> statements = queries(ChecksQuery.title(name), sql.text(), catalog);
                if (statements.size() > 1) {
                    throw new SqlException("a check is one query: use WITH in place of views");
                }
                checks.add(new Query(name, 1, statements.get(0).root()));
            } catch (SqlException e) {
                throw refusal(e, sql, pipeline.places().place(Pipeline.CHECKS, name), catalog);
            }
        });
        return ChecksQuery.of(pipeline.name() + "-" + Pipeline.CHECKS, checks);
    }

    /** The former types hold if the query takes them. It may be new, and made for a column that has lost its text. */
    private List<Query> queries(String job, String text, JobCatalog catalog) {
        try {
            return QueryPlanners.get().plan(text, job, catalog);
        } catch (SqlException withFormerTypes) {
            if (catalog.before.isEmpty()) {
                throw withFormerTypes;
            }
            try {
                return QueryPlanners.get().plan(text, job, new JobCatalog(catalog.code, catalog.config, List.of()));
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
        if (writer != null || result(topic).isPresent()) {
            throw new SqlException((writer == null ? "another query" : writer) + " writes the topic " + topic
                            + " too: rename one of them")
                    .at(query.line());
        }
    }

    private Optional<Table> result(String topic) {
        return results.stream().filter(result -> result.topic().equals(topic)).findFirst();
    }

    private final class JobCatalog implements Catalog {
        private final QueryCode code;
        private final Map<String, String> config;
        private final List<Table> before;
        private final Map<String, Table> described = new LinkedHashMap<>();
        private final Map<String, String> topics = inputs.topicsByName();

        private @Nullable Map<String, String> origins;

        JobCatalog(QueryCode code, Map<String, String> config, List<Table> before) {
            this.code = code;
            this.config = config;
            this.before = before;
        }

        @Override
        public List<String> names() {
            return Stream.of(
                            topics.keySet().stream(),
                            results.stream().map(Table::name),
                            laterJobs(),
                            outputs.hidden().stream())
                    .flatMap(names -> names)
                    .distinct()
                    .toList();
        }

        @Override
        public String origin(String name) {
            if (origins == null) {
                origins = inputs.origins();
            }
            return origins.getOrDefault(name, name.substring(name.lastIndexOf('.') + 1));
        }

        @Override
        public List<UserFunction> functions(String name) {
            return code.functions().apply(name);
        }

        private Stream<String> laterJobs() {
            return pipeline.jobs().entrySet().stream()
                    .filter(job -> job.getValue().sql() != null
                            && !job.getValue().sql().hasPrivateResults())
                    .map(Map.Entry::getKey)
                    .filter(job -> !plans.containsKey(job) && !open.contains(job));
        }

        @Override
        public Table table(String name) {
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
            if (laterJobs().anyMatch(name::equals) && !inputs.writers().containsKey(name)) {
                plan(name);
            }
            return result(name).orElseGet(() -> {
                String topic = topics.get(name);
                if (topic == null && outputs.hidden().contains(name)) {
                    throw new SqlException(outputs.refusal(name));
                } else if (topic == null) {
                    throw new SqlException(
                            "job " + name + " has no view of that name: read one of its views, in a job below it");
                }
                return inputs.table(topic, config, before);
            });
        }
    }
}
