package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.verify.RowComparison;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.job.JobState;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.code.JobClassLoader;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.await.PartWatch;
import dev.millrace.pipeline.sql.JavaFunctions;
import dev.millrace.pipeline.sql.QueryTasks;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.topic.TopicRows;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.disk.StateDirectory;
import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.progress.QueryClock;
import dev.millrace.streams.process.progress.QueryClock.Times;
import dev.millrace.streams.state.table.TableStorage;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Computes the query of a job from the rows of its input topics and from empty stores, and compares the job's topics with the result. */
final class QueryCheck {

    private static final int ROWS_PER_MEMORY_CHECK = 500;

    /** The longest wait for a job to come to rest or to a position. */
    private static final long STATE_WAIT_MS_MAX = 4_000;

    /** Offsets at which the job's topics have the whole result of its input, and the times that {@code now()} has in that result. */
    private record State(Map<TopicPartition, Long> ends, Times times) {
        boolean hasTimesOf(QueryPlan.View view) {
            return new QueryPlan(List.of(view), null, 1)
                    .nodes().stream()
                            .noneMatch(node -> node instanceof Timed timed
                                    && (timed.ticks() ? times.tickMs() : times.nowMs()) == QueryClock.UNKNOWN);
        }
    }

    final DeployedPart job;
    final Findings findings;
    final TopicRows format;

    /** The views that a recomputation must equal. */
    final List<QueryPlan.View> views = new ArrayList<>();

    private final OperationContext context;
    private final RunningWorker worker;
    private final PartWatch parts;
    private final QueryPlan plan;
    private final List<String> code;

    QueryCheck(OperationContext context, DeployedPart job) {
        JobConfig config = JobConfig.of(job.config());
        this.context = context;
        this.worker = context.worker().worker();
        this.parts = new PartWatch(context);
        this.format = SqlJob.rowsOn(context.worker(), config.config());
        this.findings = new Findings(job);
        this.job = job;
        this.code = config.code();
        this.plan = PlanJson.read(config.settings().getOrDefault(SqlJob.PLAN, ""));
    }

    void run(DeployedPipeline pipeline, Pulse pulse) throws InterruptedException {
        try (BoundedReader reader = worker.committedReader()) {
            var topics = new InternalTopics(
                    Objects.requireNonNull(job.group()),
                    QueryTopology.of(plan, format).plan());
            plan.views().stream()
                    .filter(view -> isComputable(view, pipeline, reader))
                    .forEach(views::add);
            State state = views.isEmpty() ? null : awaitState(topics.repartitionTopics(), pipeline, reader);
            if (state == null) {
                views.forEach(view -> skip(view, "its job is neither at rest nor at a position"));
                return;
            }
            List<QueryPlan.View> untimed =
                    views.stream().filter(view -> !state.hasTimesOf(view)).toList();
            untimed.forEach(view -> skip(view, "it changes with now(), and its job was not at rest at one time"));
            views.removeAll(untimed);
            if (!views.isEmpty()) {
                compare(
                        new TopicSnapshot(
                                reader, state.ends(), worker.jobState().directory(), pulse),
                        state.times());
            }
        } catch (KafkaException | StreamsException | PipelineException e) {
            findings.fail("its query can't be computed", e);
        }
    }

    /** Returns the job's state at rest, or else at a position; null if it reaches neither. It waits a moment for one whose times are known. */
    private @Nullable State awaitState(Set<String> repartitionTopics, DeployedPipeline pipeline, BoundedReader reader)
            throws InterruptedException {
        Predicate<String> isRead = topic -> job.reads(topic) || repartitionTopics.contains(topic);
        var partitions = worker.cluster().partitions(isRead.or(job::writes));
        State earlier = null;
        for (long limitMs = context.clock().millis() + STATE_WAIT_MS_MAX; ; parts.pauseForCommit(job)) {
            var ends = reader.ends(partitions);
            Times times = committedTimes(isRead);
            // The cluster's ends include open transactions.
            boolean isAtRest = !worker.cluster()
                            .committed(Objects.requireNonNull(job.group()))
                            .isEmpty()
                    && parts.backlog(job, isRead).isEmpty(reader)
                    && ends.equals(worker.cluster().ends(partitions));
            State state = isAtRest ? new State(ends, times) : null;
            Position position = isAtRest ? null : position(pipeline);
            if (position != null) {
                // A position has no time. It has the job's tick if that was the same before its step and after it.
                boolean hasTick = earlier != null
                        && !earlier.ends().equals(position.ends())
                        && earlier.times().tickMs() == committedTimes(isRead).tickMs();
                state = new State(
                        position.ends(), hasTick ? new Times(QueryClock.UNKNOWN, times.tickMs()) : Times.NONE);
                earlier = new State(position.ends(), times);
            }
            if ((state != null && views.stream().allMatch(state::hasTimesOf))
                    || !context.isLive()
                    || context.clock().millis() > limitMs) {
                return state;
            }
        }
    }

    private Times committedTimes(Predicate<String> isRead) {
        if (plan.nodes().stream().noneMatch(Timed.class::isInstance)) {
            return Times.NONE;
        }
        var commits = worker.cluster().stableCommits(Objects.requireNonNull(job.group()));
        commits.keySet().removeIf(partition -> !isRead.test(partition.topic()));
        return Times.of(commits.values());
    }

    /** Plain input and the timers of a job in Java can change a result while its position stays. A halted job's position may be compacted away. */
    private @Nullable Position position(DeployedPipeline pipeline) {
        Positions positions = worker.storage().positionsOf("", worker.admin());
        if (positions == null) {
            return null;
        }
        positions.sync();
        Set<String> topics = new HashSet<>(job.wiring().outputs());
        for (DeployedPart part :
                Stream.concat(Stream.of(job), pipeline.upstream(job).stream()).toList()) {
            if (part.type() == ConnectorType.JOB
                    && (!JobConfig.isQuery(part.config()) || parts.standstill(part.connector()) != null)) {
                return null;
            }
            topics.addAll(part.wiring().inputs());
        }
        boolean areStepped = topics.stream().allMatch(topic -> positions.kindOf(topic) == Positions.Kind.STEPPED);
        return areStepped ? positions.nextStep(topics, null) : null;
    }

    private boolean isComputable(QueryPlan.View view, DeployedPipeline pipeline, BoundedReader reader) {
        var alone = new QueryPlan(List.of(view), null, 1);
        String result = view.result().topic();
        if (plan.graceMs() != null
                || alone.nodes().stream().anyMatch(node -> node instanceof Join join && join.lookup())) {
            return skip(view, "it depends on the order in which its events have arrived");
        } else if (pipeline.all().stream().anyMatch(part -> !part.equals(job) && part.writes(result))) {
            return skip(view, "another part writes its topic too");
        }
        for (Table table :
                Stream.concat(alone.tables().stream(), Stream.of(view.result())).toList()) {
            if (reader.hasLostRecords(table.topic())
                    || (!table.changing() && worker.cluster().mayBeCompacted(table.topic()))) {
                return skip(view, "topic " + table.topic() + " does not keep all its records");
            }
        }
        return true;
    }

    private boolean skip(QueryPlan.View view, String reason) {
        findings.note(view.result().topic() + " is taken as it is, and not computed again: " + reason);
        return false;
    }

    /** The job's topics are read first, before compaction can replace their rows by later ones. */
    private void compare(TopicSnapshot topics, Times times) {
        Map<String, QueryTable> results = new HashMap<>();
        views.forEach(view -> results.put(view.result().topic(), new QueryTable(view.result(), format)));
        try (RowComparison comparison = topics.newComparison();
                RowComparison computed = topics.newComparison()) {
            results.values().forEach(result -> topics.addTo(comparison, result, findings));
            compute(topics, times, (topic, partition, key, value, timeMs, headers) -> {
                if (results.containsKey(topic)) {
                    computed.expected(results.get(topic).row(new RecordHeaders(headers), key, value));
                }
            });
            topics.pulse().step("comparing the rows of " + job.connector());
            // Without a found side, the differences are the rows that are left after all changes.
            computed.end(left -> {
                QueryTable result =
                        Objects.requireNonNull(results.get(left.row().layout().table()));
                comparison.expected(result.withoutId(left.row()));
                topics.pulse().onRow();
                return false;
            });
            comparison.end(difference -> true);
            comparison.differences(findings::add);
        }
    }

    /** The stores share the memory of the worker's jobs. After a kill, the worker deletes their folder as that of a job that has left. */
    private void compute(TopicSnapshot topics, Times times, RecordCollector output) {
        JobState state = worker.jobState();
        MemoryBudget memory = state.memory(
                MemoryBudget.class,
                bytes -> new MemoryBudget(bytes, Runtime.getRuntime().maxMemory()));
        String folder = "verify-" + UUID.randomUUID();
        var directory = new StateDirectory(state.directory().resolve(folder), memory);
        List<AutoCloseable> opened = new ArrayList<>(List.of(state.use(folder, "")));
        try (MemoryBudget.Share share = memory.open(0)) {
            URLClassLoader classes =
                    JobClassLoader.of(code.isEmpty() ? List.of() : worker.code().resolve(code));
            opened.add(classes);
            var topology =
                    QueryTopology.of(new QueryPlan(plan.views(), null, 1), format, null, new JavaFunctions(classes));
            var inputs = Set.copyOf(worker.cluster().partitions(topology.sourceTopics()::contains));
            Supplier<TableStorage> storages = () -> {
                var storage = directory.open("store", new TaskId(0, opened.size()));
                opened.add(storage);
                return storage;
            };
            var tasks = new QueryTasks(
                    topology.plan(), inputs, FailureResponse.CONTINUE, storages, share::allowance, output);
            tasks.setTimes(times);
            long[] rows = {0};
            for (Table table : new QueryPlan(views, null, 1).tables()) {
                topics.pulse().step("computing " + job.connector() + " from " + table.topic());
                topics.read(new QueryTable(table, format), record -> {
                    tasks.process(new TopicPartition(record.topic(), record.partition()), List.of(record));
                    if (++rows[0] % ROWS_PER_MEMORY_CHECK == 0) {
                        tasks.limitMemory();
                    }
                });
            }
            tasks.flush(true);
            if (tasks.badRows() > 0) {
                findings.note("its result leaves out " + Plural.of(tasks.badRows(), "bad row"));
            }
        } finally {
            opened.forEach(each -> Utils.closeQuietly(each, "a store of " + folder));
            state.drop(folder);
        }
    }
}
