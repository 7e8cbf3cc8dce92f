package dev.millrace.connect.task;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.mirror.MirrorSettings;
import dev.millrace.connect.mirror.Round;
import dev.millrace.connect.mirror.Scratch;
import dev.millrace.connect.mirror.TopicReader;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@linkplain Round rounds} of a mirror step by step. A bad row ends a round: leaving it out would delete its last version. */
public final class WorkerMirrorTask implements WorkerTask {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerMirrorTask.class);

    private static final long SEND_RETRY_MS = 100;
    private static final long READ_RETRY_MS = 1_000;
    private static final long WAIT_MS_MAX = 1_000;

    /** @param runId a text that no other run of the task has, and that sorts after theirs */
    public record Ports(MirrorSource source, MirrorOutbox outbox, TopicReader topics, Scratch scratch, String runId) {}

    private final SourceTaskSettings settings;
    private final MirrorSettings schedule;
    private final Transformations<SourceRecord> transformations;
    private final Converters converters;
    private final Ports ports;
    private final MirrorRecords records;
    private final TaskCounters counters;

    private @Nullable Round round;
    private long roundStartMs;
    private long nextStartMs = Long.MIN_VALUE;
    private boolean isEqual;
    private boolean hasBeenEqual;
    private long keysMade;

    public WorkerMirrorTask(
            SourceTaskSettings settings,
            MirrorSettings schedule,
            Transformations<SourceRecord> transformations,
            Converters converters,
            Ports ports) {
        this.settings = settings;
        this.schedule = schedule;
        this.transformations = transformations;
        this.converters = converters;
        this.ports = ports;
        this.records = new MirrorRecords(
                settings.id().connector(), ports.outbox().offsets().wasPlainSource(), this::newKey);
        this.counters = settings.counters();
        counters.idleOnlyWhen(() -> Optional.of(true));
        counters.declareTopics(ports.source()::topics);
    }

    private ProducerRecord<byte[], byte[]> newKey(String topic) {
        String key = ports.runId() + "-" + HexFormat.of().toHexDigits(keysMade++, 10);
        return converters.toBroker(new SourceRecord(null, null, topic, Schema.STRING_SCHEMA, key, null, null));
    }

    @Override
    public long step(long nowMs, boolean pause) {
        MirrorOutbox outbox = ports.outbox();
        // However short the pause, the parts that start after this one must see it caught up.
        boolean isDue = nowMs >= nextStartMs && (!isEqual || counters.idle());
        boolean works = !pause && outbox.isEmpty() && (round != null || isDue);
        if (works) {
            work(nowMs);
        }
        boolean rests = !works && outbox.isEmpty();
        outbox.send(nowMs);
        if (!rests) {
            return outbox.isEmpty() ? 0 : SEND_RETRY_MS;
        }
        if (isEqual) {
            counters.idle(true);
            counters.vitals().onPassed();
            counters.vitals().onIdle(true);
        }
        return pause ? WAIT_MS_MAX : Math.max(0, Math.min(WAIT_MS_MAX, nextStartMs - nowMs));
    }

    private void work(long nowMs) {
        try {
            if (round == null) {
                begin(nowMs);
            } else if (ports.source().isReading()) {
                read(round);
            } else if (!round.step()) {
                isEqual = true;
                hasBeenEqual = true;
                end(schedule.nextStartMs(roundStartMs, nowMs));
            }
        } catch (TaskStoppingException e) {
            end(nowMs);
        } catch (KafkaException e) {
            Failures.throwIfOutOfMemory(e);
            // A task passes the failure of its reading thread on as a cause.
            boolean passes = e instanceof RetriableException
                    || e.getCause() instanceof RetriableException
                    || e instanceof org.apache.kafka.common.errors.RetriableException;
            // The input of a mirror that has worked may be in the middle of its replacement.
            if (!passes && !(schedule.follows() && hasBeenEqual)) {
                throw e;
            }
            counters.waitAfter(Failures.reason(e));
            LOG.info("The source will be read again: task={} error={}", settings.id(), e.toString());
            end(passes ? nowMs + READ_RETRY_MS : schedule.nextStartMs(roundStartMs, nowMs));
        }
    }

    private void begin(long nowMs) {
        isEqual = false;
        roundStartMs = nowMs;
        round = new Round(ports.topics(), ports.scratch(), ports.outbox().offsets(), records, ports.outbox());
        counters.idle(false);
        counters.vitals().onBusy();
        counters.vitals().onCall(Vitals.Call.PLUGIN);
        ports.source().start();
    }

    private void read(Round reading) {
        counters.vitals().onCall(Vitals.Call.POLL);
        ErrorHandler errors = settings.errors();
        for (SourceRecord record : ports.source().poll()) {
            if (record.topic() == null) {
                ports.outbox().accept(record, null);
                continue;
            }
            errors.processing(record);
            try {
                SourceRecord transformed = transformations.apply(record, errors);
                if (transformed != null) {
                    reading.add(transformed, converters.toBroker(transformed, errors));
                }
            } catch (RecordSkippedException e) {
                throw new ConnectException(
                        "A mirror can't set a row aside; correct it: " + counters.lastRecordError(), e);
            }
        }
        counters.ledger().onCompared(reading.compared());
        if (!ports.source().isReading()) {
            reading.endReading(ports.source().topics());
        }
    }

    private void end(long nextMs) {
        round = null;
        nextStartMs = nextMs;
        counters.ledger().onCompared(0);
        ports.scratch().close();
        ports.source().stop();
    }

    @Override
    public void close(boolean failed) {
        try (transformations) {
            ports.outbox().close(failed);
        } finally {
            end(Long.MAX_VALUE);
        }
    }
}
