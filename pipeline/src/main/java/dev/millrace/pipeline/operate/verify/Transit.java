package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.Suspended;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.LogStatus.Phase;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import dev.millrace.streams.process.progress.OffsetMetadata;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Waits for the rows that are on their way, while their parts work. It never stands in for a reading. */
final class Transit {

    /** A sink of files finishes them once a minute. */
    private static final long COMMIT_MS_MAX = 130_000;

    /** A source with longer pauses is not waited for. */
    private static final long PAUSE_MS_MAX = 120_000;

    /** The age of published figures, and the time from a source's poll to its commit. */
    private static final long SLACK_MS = 4_000;

    private static final long SLACK_MS_PER_TABLE = 50;
    private static final long COMMIT_REQUEST_MS = 2_000;
    private static final long USUAL_POLL_MS = 5_000;

    /** A mirror may pause for ten comparisons, between two of them. */
    private static final int READINGS_PER_COMPARISON = 12;

    private final ConnectWorker connect;
    private final RunningWorker worker;
    private final boolean isLive;
    private final Pulse pulse;
    private final InstantSource clock;

    Transit(OperationContext context, Pulse pulse) {
        this.connect = context.worker();
        this.worker = connect.worker();
        this.isLive = context.isLive();
        this.pulse = pulse;
        this.clock = context.clock();
    }

    long nowMs() {
        return clock.millis();
    }

    /** Returns why a part passes no rows, such as {@code paused}; null if it works. */
    @Nullable
    String standstill(DeployedPart part) {
        ConnectorPlan plan = worker.storage().plan().image().connector(part.connector());
        if (plan == null || plan.target() != TargetState.RUNNING) {
            return plan == null ? "deleted" : plan.target().name().toLowerCase(Locale.ROOT);
        }
        Trouble trouble = isLive ? worker.statuses().trouble(plan) : null;
        return trouble == null || trouble.state() == Trouble.State.STALLED ? null : trouble.stateAndTime();
    }

    /** Returns whether a source looks for some changes only now and then, or at its start. */
    boolean pauses(DeployedPart source) {
        MirrorFigures mirror = worker.statuses().mirror(source.connector());
        return mirror == null || !mirror.allAre(Phase.FOLLOWING);
    }

    /** Waits until sources have once reached the end of their input. */
    void awaitFirstRows(List<DeployedPart> sources) throws InterruptedException {
        for (DeployedPart source : isLive ? sources : List.<DeployedPart>of()) {
            while (standstill(source) == null
                    && !worker.startOrder().behind(List.of(source.connector())).isEmpty()) {
                pulse.pause(source.connector() + " to read its input");
            }
        }
    }

    /** Waits until a sink has written all records before the mark of its topics. */
    void awaitSink(SinkCheck sink) throws InterruptedException {
        Map<TopicPartition, Long> last = Map.of();
        long askAtMs = 0;
        for (long movedMs = nowMs();
                !sink.findings.hasFailed();
                pulse.pause(sink.part.connector() + " to write its records")) {
            var committed = committed(sink.part);
            if (sink.topics().isPassed(committed)) {
                return;
            }
            movedMs = committed.equals(last) ? movedMs : nowMs();
            last = committed;
            String standstill = standstill(sink.part);
            if (!isLive || standstill != null || nowMs() - movedMs > COMMIT_MS_MAX) {
                sink.findings.onBacklog(sink.part.connector()
                        + (standstill == null ? "" : " is " + standstill + ", and") + " has records yet to write");
                return;
            }
            if (nowMs() >= askAtMs) {
                askAtMs = nowMs() + COMMIT_REQUEST_MS;
                connect.writable().broadcast(new Broadcast.Commit(sink.part.connector()));
            }
        }
    }

    private Map<TopicPartition, Long> committed(DeployedPart reader) {
        return worker.cluster().committed(Objects.requireNonNull(reader.group()));
    }

    /** Returns why a job's result lacks input that is not on its way; null if it lacks none. */
    @Nullable
    String gapOf(DeployedPart job) {
        Suspended mark = worker.storage().plan().image().suspended().get(job.connector());
        if (mark != null) {
            return job.connector() + " is " + mark.reason();
        }
        String standstill = isLive ? standstill(job) : "not running";
        if (standstill == null) {
            return null;
        }
        try (var input = new SinkTopics(worker.committedReader(), job::reads)) {
            var committed = committed(job);
            // A group has no offsets for a global table.
            input.mark(partition -> committed.isEmpty() || committed.containsKey(partition));
            return input.isPassed(committed) && !holdsResults(job)
                    ? null
                    : job.connector() + " is " + standstill
                            + ", and has records yet to read: let it catch up, then verify again";
        }
    }

    private boolean holdsResults(DeployedPart job) {
        return worker.cluster().commits(Objects.requireNonNull(job.group())).values().stream()
                .anyMatch(OffsetMetadata::awaitsPosition);
    }

    /** Returns offsets at which a job's topics have the whole result of its input: their ends at rest, or else a position. Null if it reaches neither. */
    @Nullable
    Map<TopicPartition, Long> awaitState(DeployedPart job, Set<String> repartitionTopics, DeployedPipeline pipeline)
            throws InterruptedException {
        Predicate<String> isRead = topic -> job.reads(topic) || repartitionTopics.contains(topic);
        var partitions = worker.cluster().partitions(isRead.or(job::writes));
        BoundedReader reader = worker.committedReader();
        try (var input = new SinkTopics(reader, isRead)) {
            for (long limitMs = nowMs() + SLACK_MS; ; pulse.pause(job.connector() + " to process its input")) {
                var ends = reader.ends(partitions);
                input.mark(partition -> true);
                var committed = committed(job);
                // The cluster's ends include open transactions.
                if (!committed.isEmpty()
                        && input.isPassed(committed)
                        && !holdsResults(job)
                        && ends.equals(worker.cluster().ends(partitions))) {
                    return ends;
                }
                Position position = positionOf(job, pipeline);
                if (position != null || !isLive || nowMs() > limitMs) {
                    return position == null ? null : position.ends();
                }
            }
        }
    }

    /** Plain input and the timers of a job in Java can change a result while its position stays. A halted job's position may be compacted away. */
    private @Nullable Position positionOf(DeployedPart job, DeployedPipeline pipeline) {
        Positions positions = worker.storage().positionsOf("", worker.admin());
        if (positions == null) {
            return null;
        }
        positions.sync();
        Set<String> topics = new HashSet<>(job.wiring().outputs());
        for (DeployedPart part :
                Stream.concat(Stream.of(job), pipeline.upstream(job).stream()).toList()) {
            if (part.type() == ConnectorType.JOB && (!JobConfig.isQuery(part.config()) || standstill(part) != null)) {
                return null;
            }
            topics.addAll(part.wiring().inputs());
        }
        boolean areStepped = topics.stream().allMatch(topic -> positions.kindOf(topic) == Positions.Kind.STEPPED);
        return areStepped ? positions.nextStep(topics, null) : null;
    }

    /**
     * Waits until no difference is left, or the sources have sent all changes up to the end of the reading.
     *
     * @param stillDiffers reads the new records
     */
    void awaitChanges(
            Findings findings, BooleanSupplier stillDiffers, List<DeployedPart> sources, long startMs, long endMs)
            throws InterruptedException {
        // A new record is no excuse where the sink does not write it.
        if (findings.hasBacklog() || !stillDiffers.getAsBoolean()) {
            return;
        }
        long limitMs = endMs + PAUSE_MS_MAX + READINGS_PER_COMPARISON * (endMs - startMs) + SLACK_MS;
        for (DeployedPart source : isLive ? sources : List.<DeployedPart>of()) {
            for (boolean hasSent = false; stillDiffers.getAsBoolean() && !hasSent; ) {
                String standstill = standstill(source);
                if (standstill != null || nowMs() > limitMs) {
                    findings.onBacklog(
                            source.connector() + " is " + Objects.requireNonNullElse(standstill, "behind its source"));
                    break;
                }
                hasSent = hasSent(source, endMs, findings);
                if (!hasSent) {
                    pulse.pause("the changes of " + source.connector() + " that may be on their way");
                }
            }
        }
    }

    private boolean hasSent(DeployedPart source, long untilMs, Findings findings) {
        Map<String, String> config = worker.secrets().resolve(source.config());
        boolean isMirror = Mirror.isEnabled(config);
        List<String> settings = isMirror
                ? List.of(Mirror.INTERVAL_MS)
                : worker.plugins().source(config).settings(SettingRole.POLL_INTERVAL);
        long pauseMs = settings.stream()
                .flatMap(setting -> Stream.ofNullable(config.get(setting)))
                .mapToLong(value -> Long.parseLong(value.strip()))
                .findFirst()
                .orElse(USUAL_POLL_MS);
        if (pauses(source) && (pauseMs < 0 || pauseMs > PAUSE_MS_MAX)) {
            findings.note(source.connector()
                    + (pauseMs < 0 ? " does not follow its source" : " reads its source every " + pauseMs / 1000 + " s")
                    + ", so newer changes count as differences");
            return pauseMs < 0 || nowMs() >= untilMs + SLACK_MS;
        }
        if (!isMirror) {
            return nowMs() >= untilMs + 2 * pauseMs + SLACK_MS;
        }
        MirrorFigures mirror = worker.statuses().mirror(source.connector());
        return mirror != null
                && mirror.delayMs() != null
                && mirror.allAre(Phase.FOLLOWING, Phase.COMPARED)
                && nowMs() - mirror.delayMs()
                        >= untilMs
                                + SLACK_MS
                                + SLACK_MS_PER_TABLE * mirror.phases().size();
    }
}
