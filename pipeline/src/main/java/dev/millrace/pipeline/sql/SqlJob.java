package dev.millrace.pipeline.sql;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.code.Digests;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.topic.TopicRows;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsConfig;
import dev.millrace.streams.Topology;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Runs the plan in its setting {@value #PLAN}. A plan is data, so the worker needs no planner, and a permission to run code only for the user's functions. */
public final class SqlJob implements Job {
    public static final String PLAN = "plan";

    /** The name of that setting in the config of the job's connector. */
    public static final String PLAN_SETTING = AbstractJobConnector.SETTINGS_PREFIX + PLAN;

    /** The setting with the pause of the input after which the wall clock closes windows. */
    public static final String IDLE_MS = "idle.ms";

    /** The setting with the time between two values of {@code now()}, where that is not part of a filter. */
    public static final String TICK_MS = "tick.ms";

    /** The setting with the result of {@link #wholeTopics}. */
    public static final String WHOLE_TOPICS = "whole.topics";

    /** The setting of the connector with the query's text, for people. */
    public static final String TEXT_SETTING = "job.sql";

    /** The name is text, so that looking at a config loads no classes of SQL. */
    public static final String CLASS = "dev.millrace.pipeline.sql.SqlJob";

    private static final Duration DEFAULT_TICK = Duration.ofHours(1);
    private static final Pattern STAR = Pattern.compile("(?i)(?:\\b(?:select|distinct|all)|[,.])\\s*\\*");

    private final AtomicLong schemaChanges = new AtomicLong();

    /** Returns the topics of which a query with a star reads all columns. The plan has only the names that the star stood for. */
    public static List<String> wholeTopics(String text, QueryPlan plan, Collection<Table> described) {
        if (!STAR.matcher(text).find()) {
            return List.of();
        }
        return plan.tables().stream()
                .filter(read -> described.stream()
                        .anyMatch(table -> table.topic().equals(read.topic())
                                && table.columns().size() == read.columns().size()))
                .map(Table::topic)
                .sorted()
                .toList();
    }

    /** Returns the value of {@value #PLAN}. A worker would take a text such as <code>${env:HOME}</code> for a reference. */
    public static String json(QueryPlan plan) {
        return PlanJson.write(plan).replace("${", "\\u0024{");
    }

    /** Returns the tables that a value of {@link #PLAN_SETTING} reads. A job in Java may have any text there, which reads none. */
    public static List<Table> tablesIn(@Nullable String plan) {
        try {
            return plan == null || !PlanJson.isPlan(plan)
                    ? List.of()
                    : PlanJson.read(plan).tables();
        } catch (SqlException ofLaterRelease) {
            return List.of();
        }
    }

    /** Describes the results of a plan as a source does its tables. Each has the number of the job's last partition. */
    public static List<SinkRecord> describe(String plan) {
        QueryPlan read = PlanJson.read(plan);
        return read.views().stream()
                .map(view -> descriptionOf(view.result(), read.partitions() - 1))
                .toList();
    }

    private static SinkRecord descriptionOf(Table result, int partition) {
        var record =
                new SinkRecord(result.topic(), partition, SqlTypes.keys(result), null, SqlTypes.rows(result), null, 0);
        if (result.changing() && result.key().isEmpty()) {
            record.headers().addString(Mirror.ROW_ID, result.topic());
        }
        return record;
    }

    @Override
    public Topology build(JobContext context) {
        Map<String, Object> config = context.serdeSettings();
        if (!StreamsConfig.EXACTLY_ONCE_V2.equals(config.get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG))) {
            throw new PipelineException("job " + context.name() + ": a query would count a repeated record twice: set "
                    + StreamsConfig.PROCESSING_GUARANTEE_CONFIG + " to " + StreamsConfig.EXACTLY_ONCE_V2);
        }
        String plan = context.setting(PLAN, "");
        String idleMs = context.setting(IDLE_MS, "");
        Duration idle = idleMs.isEmpty() ? null : Duration.ofMillis(Long.parseLong(idleMs));
        var rows = new TopicRows(
                new TopicFormat(formatIn(config), config, schemaChanges::incrementAndGet),
                SqlTypes::description,
                List.of(context.setting(WHOLE_TOPICS, "").split(",")));
        try {
            var functions = new JavaFunctions(Thread.currentThread().getContextClassLoader());
            QueryPlan read = PlanJson.read(plan);
            Topology topology = QueryTopology.of(read, rows, idle, functions);
            String digest = Digests.of(List.of(plan));
            return read.nodes().stream().anyMatch(node -> node instanceof Timed timed && timed.ticks())
                    ? topology.ofQuery(digest, tickOf(context))
                    : topology.ofQuery(digest);
        } catch (SqlException e) {
            throw new PipelineException("job " + context.name() + ": " + e.getMessage(), e);
        }
    }

    private static Duration tickOf(JobContext context) {
        String tickMs = context.setting(TICK_MS, "");
        if (!tickMs.matches("|[1-9]\\d{0,14}")) {
            throw new PipelineException("job " + context.name() + ": " + TICK_MS + " is '" + tickMs
                    + "': set it to 1 or more milliseconds");
        }
        return tickMs.isEmpty() ? DEFAULT_TICK : Duration.ofMillis(Long.parseLong(tickMs));
    }

    /** Returns how often the records of an input have changed their schema. Any thread. */
    public long schemaChanges() {
        return schemaChanges.get();
    }

    /** Returns the format in which a worker reads the topics of a query with these settings of the streams library. */
    public static TopicRows rowsOn(ConnectWorker worker, Map<String, String> config) {
        var descriptions = new WorkerDescriptions(
                worker.settings(), worker.tableCheck(), worker.worker().secrets());
        Map<String, Object> serdes = descriptions.serdeSettings(config);
        return new TopicRows(new TopicFormat(formatIn(serdes), serdes));
    }

    /** The application refuses an unknown name. */
    public static Format formatIn(Map<String, Object> config) {
        Object name = config.get(StreamsConfig.FORMAT_CONFIG);
        return name instanceof String text && List.of(Format.names()).contains(text.strip())
                ? Format.named(text.strip())
                : Format.CONNECT_JSON;
    }
}
