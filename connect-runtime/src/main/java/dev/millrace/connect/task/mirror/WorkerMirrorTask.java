package dev.millrace.connect.task.mirror;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.mirror.Checkpoints;
import dev.millrace.connect.mirror.LogRelay;
import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.mirror.Round;
import dev.millrace.connect.position.MirrorPositions.Completeness;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.TaskStoppingException;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.task.source.SourceTaskSettings;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.MirrorSchedule;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.SourceTime;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@linkplain Round rounds} of a mirror step by step, or {@linkplain LogRelay relays} the log that its source follows. */
public final class WorkerMirrorTask implements WorkerTask {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerMirrorTask.class);

    private static final long SEND_RETRY_MS = 100;
    private static final long READ_RETRY_MS = 1_000;
    private static final long LOG_RETRY_MS = 5_000;
    private static final long WAIT_MS_MAX = 1_000;

    /** @param runId a text that no other run of the task has, and that sorts after theirs */
    public record Ports(MirrorSource source, MirrorOutbox outbox, LogRelay.Ports work, String runId) {}

    private final SourceTaskSettings settings;
    private final MirrorSchedule schedule;
    private final MirrorConversion conversion;
    private final Ports ports;
    private final MirrorRecords records;
    private final TaskCounters counters;

    private @Nullable Round round;
    private @Nullable LogRelay relay;
    /** How the last reading has left the topics, until the next one begins. */
    private Completeness completenessAtEnd = Completeness.UNFINISHED;

    private boolean allowsLog = true;
    private long roundStartMs;
    private long firstAttemptMs;
    private boolean startsOver;
    private long nextStartMs = Long.MIN_VALUE;
    private boolean isEqual;
    private boolean hasBeenEqual;
    private boolean hasFollowed;
    private long keysMade;

    public WorkerMirrorTask(
            SourceTaskSettings settings, MirrorSchedule schedule, MirrorConversion conversion, Ports ports) {
        this.settings = settings;
        this.schedule = schedule;
        this.conversion = conversion;
        this.ports = ports;
        this.records = new MirrorRecords(
                settings.id().connector(), ports.outbox().offsets().wasPlainSource(), this::newKey);
        this.counters = settings.counters();
        counters.idleOnlyWhen(() -> Optional.of(true));
        counters.declareTopics(ports.source()::topics);
    }

    private ProducerRecord<byte[], byte[]> newKey(String topic) {
        return conversion.key(topic, ports.runId() + "-" + HexFormat.of().toHexDigits(keysMade++, 10));
    }

    @Override
    public long step(long nowMs, boolean pause) {
        MirrorOutbox outbox = ports.outbox();
        if (pause && relay != null) {
            end(nowMs); // PostgreSQL does not shut down while a reader of its log lags.
        }
        // However short the pause, the parts that start after this one must see it caught up.
        boolean isDue = nowMs >= nextStartMs && (!isEqual || counters.idle());
        boolean works = !pause && outbox.isEmpty() && (round != null || relay != null || isDue);
        if (works) {
            work(nowMs);
        }
        boolean rests = !works && outbox.isEmpty();
        long pauseMs = outbox.send(nowMs, completeness());
        if (relay != null && relay.hasCaughtUp()) {
            hasBeenEqual = true;
            showIdle(outbox.isCommitted());
        }
        if (!rests) {
            return outbox.isEmpty() ? pauseMs : SEND_RETRY_MS;
        }
        if (isEqual) {
            showIdle(true);
        }
        return pause ? WAIT_MS_MAX : Math.max(0, Math.min(WAIT_MS_MAX, nextStartMs - nowMs));
    }

    private Completeness completeness() {
        return relay != null
                ? relay.completeness(ports.source()::topics)
                : isEqual ? Completeness.EQUAL : completenessAtEnd;
    }

    private void showIdle(boolean isIdle) {
        counters.idle(isIdle);
        if (isIdle) {
            counters.vitals().onPassed();
            counters.vitals().onIdle(true);
        } else {
            counters.vitals().onBusy();
        }
    }

    private void work(long nowMs) {
        try {
            if (relay != null) {
                roundStartMs = nowMs;
                counters.vitals().onCall(Vitals.Call.POLL);
                relay.step(ports.source()::poll);
                counters.ledger().onCompared(relay.compared());
            } else if (round == null) {
                begin(nowMs);
            } else if (ports.source().isReading()) {
                read(round);
            } else if (!round.step()) {
                isEqual = true;
                hasBeenEqual = true;
                counters.vitals().onCompared(roundStartMs);
                ports.outbox().onReadUntil(new SourceEvent.Heartbeat(new SourceTime(roundStartMs)));
                end(schedule.nextStartMs(roundStartMs, nowMs));
            }
        } catch (TaskStoppingException e) {
            end(nowMs);
        } catch (MirrorConversion.UnfitForLogException e) {
            LOG.warn(
                    "The mirror compares instead of reading the log, because {}; move them to the sinks.",
                    e.getMessage());
            allowsLog = false;
            end(nowMs);
        } catch (KafkaException e) {
            onFailure(e, nowMs);
        }
    }

    private void onFailure(KafkaException e, long nowMs) {
        Failures.throwIfOutOfMemory(e);
        // A task passes the failure of its reading thread on as a cause.
        boolean passes = e instanceof RetriableException
                || e.getCause() instanceof RetriableException
                || e instanceof org.apache.kafka.common.errors.RetriableException;
        String badTopic = passes ? null : conversion.failedTopic();
        // The input of a mirror that has worked may be in the middle of its replacement, or its database may be away.
        boolean hasWorked = hasBeenEqual || (hasFollowed && relay == null);
        if (!passes && badTopic == null && !(schedule.follows() && hasWorked)) {
            throw e;
        }
        long nextMs = schedule.nextStartMs(roundStartMs, nowMs);
        if (passes || badTopic != null) {
            nextMs = nowMs + READ_RETRY_MS;
        } else if (hasFollowed && counters.ledger().compared() == 0) {
            nextMs = nowMs + LOG_RETRY_MS; // The database keeps its log meanwhile.
        }
        startsOver = passes && relay == null;
        counters.waitAfter(Failures.problem(e));
        LOG.info("The source will be read again: task={} error={}", settings.id(), e.toString());
        end(nextMs);
        if (badTopic != null) {
            // The log keeps a bad row after its correction, so its table is read instead.
            ports.outbox().store(new SourceEvent.Offset(Mirror.tablePartition(badTopic), Map.of()));
        }
    }

    private void begin(long nowMs) {
        isEqual = false;
        roundStartMs = nowMs;
        firstAttemptMs = startsOver ? firstAttemptMs : nowMs;
        startsOver = false;
        completenessAtEnd = Completeness.UNFINISHED;
        ports.outbox().onRestart();
        new Checkpoints(ports.work().rows(), ports.outbox().offsets(), ports.outbox()).verify();
        if (ports.source().feedsHistory()) {
            ports.outbox().setTime(TimeUnit.MILLISECONDS.toMicros(nowMs));
        }
        conversion.begin(false);
        round = new Round(
                SourceEvent.Read.Kind.WHOLE,
                ports.work().readings(),
                ports.outbox().offsets(),
                records,
                ports.outbox());
        showIdle(false);
        counters.vitals().onCall(Vitals.Call.PLUGIN);
        ports.source().start(allowsLog, conversion.takesBatches(), nowMs - firstAttemptMs);
    }

    private void read(Round reading) {
        counters.vitals().onCall(Vitals.Call.POLL);
        for (SourceEvent event : ports.source().poll()) {
            if (event instanceof SourceEvent.Rows rows) {
                conversion.addRows(rows.records(), reading);
            } else if (event instanceof SourceEvent.Offset offset) {
                ports.outbox().store(offset);
            } else if (event instanceof SourceEvent.Follow) {
                hasFollowed = true;
                conversion.begin(true);
                relay = new LogRelay(ports.work(), conversion, ports.outbox().offsets(), records, ports.outbox());
            } else {
                throw new IllegalStateException(event.getClass().getSimpleName() + " comes before Follow");
            }
        }
        counters.ledger().onCompared(reading.compared());
        if (!ports.source().isReading()) {
            reading.endReading(ports.source().topics());
        }
    }

    private void end(long nextMs) {
        nextStartMs = nextMs;
        completenessAtEnd = completeness();
        showIdle(false);
        ports.outbox().settle();
        release();
    }

    private void release() {
        round = null;
        relay = null;
        counters.ledger().onCompared(0);
        ports.work().close();
        ports.source().stop();
    }

    @Override
    public void close(boolean failed) {
        try (conversion) {
            ports.outbox().close(failed, completeness());
        } finally {
            release();
        }
    }
}
