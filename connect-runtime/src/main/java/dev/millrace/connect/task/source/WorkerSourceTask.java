package dev.millrace.connect.task.source;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.TaskStoppingException;
import dev.millrace.connect.task.TopicsInUse;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.task.error.RecordSkippedException;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import dev.millrace.rows.producer.RecordBlock;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a source task step by step: poll the connector, transform and convert its records, send them. The task's thread
 * calls {@link #step} until the task ends.
 */
public final class WorkerSourceTask implements WorkerTask {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerSourceTask.class);

    private static final long SEND_RETRY_MS = 100;
    private static final long PAUSED_WAIT_MS = 60_000;

    private final SourceTaskSettings settings;
    private final Transformations<SourceRecord> transformations;
    private final Converters converters;
    private final SourceDelivery delivery;
    private final TopicEnsurer topics;
    private final TopicsInUse topicsInUse;
    private final LongConsumer topicCheck;
    private final Vitals vitals;
    private final boolean takesBatches;

    /** The events of the last poll that are not sent whole. */
    private final Queue<SourceEvent> batch = new ArrayDeque<>();
    /** The remaining rows of the first of these events; null before it is begun. */
    private @Nullable Iterator<SourceRecord> rows;

    private @Nullable SourceRecord unsent;

    /** The topic of the last record, which is known to exist and to be noted as used. */
    private @Nullable String lastTopic;

    private boolean paused;
    private boolean pollFailed;

    /** @param topicCheck gets the time before each step */
    public WorkerSourceTask(
            SourceTaskSettings settings,
            Transformations<SourceRecord> transformations,
            Converters converters,
            SourceDelivery delivery,
            TopicEnsurer topics,
            TopicsInUse topicsInUse,
            LongConsumer topicCheck) {
        this.settings = settings;
        this.transformations = transformations;
        this.converters = converters;
        this.delivery = delivery;
        this.topics = topics;
        this.topicsInUse = topicsInUse;
        this.topicCheck = topicCheck;
        this.vitals = settings.counters().vitals();
        this.takesBatches = transformations.onlyFilter()
                && settings.deadLetters() == null
                && converters.takeBatches()
                && delivery.takesBlocks();
        if (takesBatches && settings.task() instanceof TableSourceTask tables) {
            tables.preferBatches();
        }
    }

    @Override
    public long step(long nowMs, boolean pause) {
        delivery.throwIfFailed();
        topicCheck.accept(nowMs);
        if (pause) {
            if (!paused && batch.isEmpty()) {
                delivery.pause(nowMs);
                paused = true;
            }
            if (paused) {
                return PAUSED_WAIT_MS;
            }
        } else {
            paused = false;
        }
        if (batch.isEmpty()) {
            List<SourceEvent> polled = poll();
            if (polled == null || polled.isEmpty()) {
                if (polled != null) {
                    delivery.batchEnded(nowMs);
                }
                delivery.idle(nowMs);
                updateCounters(!pollFailed);
                if (!pollFailed) {
                    vitals.onIdle(settings.counters().isAtEnd());
                }
                return 0;
            }
            int count = polled.stream()
                    .mapToInt(event -> event instanceof SourceEvent.Rows some
                            ? some.records().size()
                            : 0)
                    .sum();
            delivery.batchBegan(nowMs, count);
            settings.counters().idle(false);
            vitals.onBusy();
            settings.counters().in(count);
            batch.addAll(polled);
        }
        if (!sendBatch()) {
            updateCounters(false);
            return SEND_RETRY_MS;
        }
        delivery.batchEnded(nowMs);
        updateCounters(false);
        return 0;
    }

    private void updateCounters(boolean nothingCame) {
        settings.counters().idle(nothingCame && delivery.uncommitted() == 0);
    }

    /** Returns null if nothing has come. An empty list is a batch too, after which a connector may have its transaction ended. */
    private @Nullable List<SourceEvent> poll() {
        pollFailed = false;
        vitals.onCall(Vitals.Call.POLL);
        try {
            if (settings.task() instanceof TableSourceTask tables) {
                List<SourceEvent> events = tables.read();
                return events.isEmpty() ? null : events;
            }
            List<SourceRecord> records = settings.task().poll();
            return records == null ? null : SourceEvent.ofRows(records);
        } catch (RetriableException | org.apache.kafka.common.errors.RetriableException e) {
            Failures.throwIfOutOfMemory(e);
            pollFailed = true;
            settings.counters().waitAfter(Failures.problem(e));
            LOG.warn("Poll will be tried again: task={} error={}", settings.id(), e.toString());
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Task " + settings.id() + " was interrupted in poll", e);
        } finally {
            vitals.onCall(Vitals.Call.BROKERS);
        }
    }

    /** Returns false if the producer can't take the rest now. */
    private boolean sendBatch() {
        for (; !batch.isEmpty(); batch.remove()) {
            if (batch.element() instanceof SourceEvent.Offset offset) {
                delivery.store(offset);
                continue;
            }
            if (rows == null) {
                List<SourceRecord> records = ((SourceEvent.Rows) batch.element()).records();
                if (records instanceof ColumnarSourceRecords columns && sendWhole(columns)) {
                    continue;
                }
                rows = records.iterator();
            }
            if (!send(rows)) {
                return false;
            }
            rows = null;
        }
        return true;
    }

    /** Returns false if the rows have to go one by one, as those that begin a topic do. */
    private boolean sendWhole(ColumnarSourceRecords columns) {
        ColumnarSourceRecords kept = takesBatches && columns.model().topic().equals(lastTopic)
                ? Transformations.filter(transformations, columns)
                : null;
        if (kept == null) {
            return false;
        }
        if (!kept.isEmpty()) {
            RecordBlock block = converters.toBlock(kept);
            if (block == null) {
                return false;
            }
            delivery.sendBlock(kept, block);
        }
        if (kept.size() < columns.size()) {
            settings.counters().dropped(columns.size() - kept.size());
            delivery.drop(columns.getLast()); // Its offset follows all rows.
        }
        return true;
    }

    private boolean send(Iterator<SourceRecord> records) {
        while (unsent != null || records.hasNext()) {
            SourceRecord record = unsent != null ? unsent : records.next();
            unsent = null;
            try {
                process(record);
            } catch (TaskStoppingException e) {
                unsent = record;
                return false;
            } catch (RetriableException | org.apache.kafka.common.errors.RetriableException e) {
                settings.counters().waitAfter(Failures.problem(e));
                LOG.warn("Sending will be tried again: task={} error={}", settings.id(), e.toString());
                unsent = record;
                return false;
            }
        }
        return true;
    }

    private void process(SourceRecord record) {
        ErrorHandler errors = settings.errors();
        SourceDeadLetters queue = settings.deadLetters();
        errors.processing(record);
        try {
            SourceRecord transformed = transformations.apply(record, errors);
            if (transformed == null) {
                settings.counters().dropped(1);
                delivery.drop(record);
                return;
            }
            ProducerRecord<byte[], byte[]> converted = converters.toBroker(transformed, errors);
            ApiException refusal = queue == null ? null : queue.check().refusal(converted);
            if (refusal != null) {
                throw errors.giveUpOrFail(Stage.KAFKA_PRODUCE, KafkaProducer.class, refusal);
            }
            boolean isNewTopic = !converted.topic().equals(lastTopic);
            if (isNewTopic) {
                topics.ensure(converted.topic());
            }
            if (queue != null && converted.key() != null) {
                queue.order().beforeSend(record);
            }
            delivery.send(record, converted);
            if (isNewTopic) {
                topicsInUse.add(converted.topic());
                lastTopic = converted.topic();
            }
            if (TableDescription.isAllOf(transformed)) {
                settings.counters().ledger().onEmptyTable(converted.topic());
            }
        } catch (RecordSkippedException e) {
            if (queue == null) {
                delivery.drop(record);
            } else {
                delivery.sendDeadLetter(record, queue.letters().write(e.failed()));
                queue.order().onLetterSent(record);
            }
        }
    }

    @Override
    public void close(boolean failed) {
        try {
            delivery.close(failed);
            updateCounters(settings.counters().idle());
        } finally {
            try {
                settings.task().stop();
            } finally {
                transformations.close();
            }
        }
    }
}
