package dev.millrace.operations.query;

import static java.util.Objects.requireNonNull;

import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.sql.QueryPlanners;
import dev.millrace.pipeline.sql.QueryTasks;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.OrderedQuery;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.topic.TopicRows;
import dev.millrace.sql.translate.QueryPlans;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.Topology;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.process.progress.QueryClock;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import dev.millrace.streams.state.table.MemoryStorage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the plan and the operators of a job in SQL, in memory and step by step. One value or one record's fan-out can exceed any
 * estimate, so the query may fill the heap before it is refused: a server must run it in another process. One thread.
 */
public final class LiveQuery {

    private static final String RESULT_TOPIC = "__query-result";

    /** The rest of the heap is for fetched records, and for the copies that packing a store makes. */
    private static final int SHARE_OF_HEAP = 4;

    /** The state after a step. */
    public enum State {
        READING,
        /** The result equals the query over the topics as they were a moment ago. */
        CURRENT,
        /** The brokers do not answer a query that follows. */
        WAITING
    }

    /** @param bytesMax the memory for the state and the result */
    public record Options(boolean follows, int shownRowsMax, long bytesMax) {
        public Options(boolean follows, int shownRowsMax) {
            this(follows, shownRowsMax, Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP);
        }
    }

    private final Options options;
    private final QueryResult result;
    private final TopicReader reader;
    private final long sufficientRows;
    private final List<MemoryStorage> storages = new ArrayList<>();

    /** Null once it has filled the heap. */
    private @Nullable QueryTasks tasks;

    /**
     * Plans a query.
     *
     * @param consumer has no group, and reads committed records; the caller closes it
     * @param registry the settings of a registry's client; empty without a registry
     * @throws dev.millrace.sql.plan.SqlException with the line of a mistake
     */
    public static LiveQuery open(
            String sql,
            QueryTopics topics,
            Consumer<byte[], byte[]> consumer,
            Map<String, ?> registry,
            Options options) {
        try {
            var catalog = new TopicCatalog(sql, topics, consumer, registry, new ArrayList<>());
            return new LiveQuery(QueryPlanners.get().planOrdered(sql, catalog), catalog, options);
        } catch (OutOfMemoryError e) {
            throw tooLarge(options);
        }
    }

    private LiveQuery(OrderedQuery query, TopicCatalog catalog, Options options) {
        QueryPlan plan = planOf(query.query());
        // The columns are those of the newest record, and so of no message that the user could choose.
        Map<String, Object> settings = new HashMap<>(catalog.registry());
        settings.put(TopicFormat.MESSAGES, "*");
        var topics = new TopicRows(
                new TopicFormat(Format.JSON, settings),
                any -> null,
                SqlJob.wholeTopics(catalog.sql(), plan, catalog.described()));
        Topology topology = QueryTopology.of(plan, new QueryRows(topics));
        var rows = new QueryResult(query, isChanging(plan), options);
        this.options = options;
        this.result = rows;
        this.sufficientRows = options.follows()
                ? Long.MAX_VALUE
                : sufficientRows(query.query().root());
        this.reader = new TopicReader(catalog.consumer(), topology.sourceTopics(), topology.tableTopics());
        this.tasks = new QueryTasks(
                topology.plan(),
                reader.partitions(),
                FailureResponse.FAIL,
                this::newStorage,
                used -> options.bytesMax() / 2,
                (topic, partition, key, value, time, headers) -> {
                    if (topic.equals(RESULT_TOPIC)) {
                        rows.accept(key, value);
                    }
                });
        long nowMs = System.currentTimeMillis();
        tasks.setTimes(new QueryClock.Times(nowMs, nowMs));
    }

    private MemoryStorage newStorage() {
        var storage = new MemoryStorage();
        storages.add(storage);
        return storage;
    }

    private static QueryPlan planOf(Query query) {
        return QueryPlans.of(List.of(query), name -> RESULT_TOPIC, null, 1);
    }

    private static boolean isChanging(QueryPlan plan) {
        return plan.views().get(0).result().changing();
    }

    /** Any rows answer a LIMIT without an order, unless a later record can take them back. */
    private static long sufficientRows(Node root) {
        if (root instanceof Node.Project project) {
            return sufficientRows(project.input());
        }
        return root instanceof Rank limit
                        && limit.kind() == Rank.Kind.ROW_NUMBER
                        && limit.groups().isEmpty()
                        && limit.order().isEmpty()
                        && !isChanging(planOf(new Query("input", 1, limit.input())))
                ? limit.last() - limit.first() + 1L
                : Long.MAX_VALUE;
    }

    /**
     * Reads and computes for a moment.
     *
     * @throws ClusterException for a bad record, and beyond the limit of memory
     */
    public State step() {
        try {
            return compute(requireNonNull(tasks));
        } catch (PipelineException e) {
            throw ClusterException.refused(e.getMessage());
        } catch (TimeoutException e) {
            if (!options.follows()) {
                throw e;
            }
            return State.WAITING;
        } catch (OutOfMemoryError e) {
            tasks = null;
            storages.clear();
            result.clear();
            throw tooLarge(options);
        }
    }

    private State compute(QueryTasks running) {
        boolean complete = reader.read(running::process);
        running.flush(complete);
        running.limitMemory();
        long stateBytes =
                storages.stream().mapToLong(each -> each.packedRows().length).sum();
        if (stateBytes + result.heapBytes() > options.bytesMax()) {
            throw tooLarge(options);
        }
        return complete || result.count() >= sufficientRows ? State.CURRENT : State.READING;
    }

    private static ClusterException tooLarge(Options options) {
        return ClusterException.refused(Code.OUT_OF_MEMORY.of(
                "the query needs more than {} MB of memory: ask for fewer rows or groups, or make it a job with sql, whose state is on disk",
                options.bytesMax() >> 20));
    }

    public QueryResult result() {
        return result;
    }

    /** Returns the offsets between the last current result, or the beginning, and the next. */
    public long offsets() {
        return reader.size();
    }

    /** Returns the part of {@link #offsets} that has been read. */
    public long passedOffsets() {
        return reader.passed();
    }
}
