package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.task.RecordStages;
import dev.millrace.connect.task.ReplayRecords;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.TopicCreationRules;
import dev.millrace.connect.task.TopicEnsurer;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.DeadLetterParts;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicCreator;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;

/**
 * Replays dead letters in one transaction, with the marks that keep them from a second replay. The transactional id belongs
 * to the connector: a later replay fences this one before it reads the marks.
 */
final class ReplayRun {

    private static final int TIMEOUT_MS = 100_000;
    private static final int ERRORS_MAX = 100;

    private final ConnectWorker worker;
    private final ConnectorQueue queue;
    private final Set<String> ids;
    private final int limit;
    private final TaskClock clock = RequestClock.lasting(Duration.ofMillis(TIMEOUT_MS));

    private final Set<UUID> delivered = new HashSet<>();
    private final Map<String, String> errors = new LinkedHashMap<>();
    private long replayed;
    private long duplicates;
    private long remaining;
    private long failed;

    ReplayRun(ConnectWorker worker, ConnectorQueue queue, Set<String> ids, int limit) {
        this.worker = worker;
        this.queue = queue;
        this.ids = ids;
        this.limit = limit;
    }

    DeadLetter.Replay run() {
        if (hasWork()) {
            Map<String, Object> settings = producerSettings();
            Producer<byte[], byte[]> producer = RecordClients.producer(settings);
            try {
                var parts = new DeadLetterParts(worker.settings().groupId(), queue.owner(), queue.admin(), clock);
                parts.ensureReplayTopic();
                try (ReplayTarget target = queue.owner().type() == ConnectorType.SINK
                        ? SinkReplay.subscribed(worker, queue)
                        : new SourceReplay(
                                worker.worker().plugins(), queue, parts.sourceQueue(producer, settings, topics()))) {
                    transact(producer, target);
                }
            } catch (RequestRefusedException e) {
                throw e;
            } catch (KafkaException e) {
                throw new ConnectException(
                        "The replay has not finished, and can be repeated safely: "
                                + worker.worker().secrets().hide(RecordStages.reason(e)),
                        e);
            } finally {
                producer.close(Duration.ZERO);
            }
        }
        return new DeadLetter.Replay(replayed, duplicates, remaining, failed, errors);
    }

    private boolean hasWork() {
        AtomicBoolean found = new AtomicBoolean();
        queue.read(ConnectorQueue.Start.at(ids), letter -> {
            found.set(isWanted(letter));
            return !found.get();
        });
        return found.get();
    }

    private boolean isWanted(ConnectorQueue.Letter letter) {
        return ids.isEmpty()
                ? letter.state() == DeadLetter.State.PENDING
                : letter.state() != DeadLetter.State.REPLAYED && ids.contains(letter.id());
    }

    private Map<String, Object> producerSettings() {
        Map<String, Object> settings = worker.worker().clients().deadLetterProducerSettings(queue.owner());
        settings.remove(ProducerConfig.CLIENT_ID_CONFIG);
        settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, queue.replayTopic());
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TIMEOUT_MS);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS / 3);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, TIMEOUT_MS / 3);
        return settings;
    }

    private TopicEnsurer topics() {
        Map<String, String> config = queue.owner().config();
        return worker.settings().topicCreation() && TopicCreationRules.isUsedBy(config)
                ? new TopicCreator(queue.admin(), TopicCreationRules.of(config)::topic, clock)
                : topic -> {};
    }

    private void transact(Producer<byte[], byte[]> producer, ReplayTarget target) {
        producer.initTransactions();
        producer.beginTransaction();
        try {
            queue.read(ConnectorQueue.Start.at(ids), letter -> {
                if (isWanted(letter)) {
                    records(letter, target).forEach(producer::send);
                }
                return true;
            });
            producer.flush();
            producer.commitTransaction();
        } catch (RuntimeException e) {
            try {
                producer.abortTransaction(); // An open transaction holds up the readers of its topics.
            } catch (RuntimeException notAborted) {
                e.addSuppressed(notAborted);
            }
            throw e;
        }
    }

    private List<ProducerRecord<byte[], byte[]>> records(ConnectorQueue.Letter letter, ReplayTarget target) {
        UUID identity = target.identity(letter);
        if (identity != null && delivered.contains(identity)) {
            duplicates++;
            return List.of(ReplayRecords.receipt(queue.replayTopic(), letter.key()));
        }
        if (replayed == limit) {
            remaining++;
            return List.of();
        }
        try {
            List<ProducerRecord<byte[], byte[]>> records = target.records(letter);
            replayed++;
            if (identity != null) {
                delivered.add(identity);
            }
            return records;
        } catch (DataException e) {
            if (++failed <= ERRORS_MAX) {
                errors.put(letter.id(), worker.worker().secrets().hide(String.valueOf(e.getMessage())));
            }
            return List.of();
        }
    }
}
