package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.task.source.TopicCreationRules;
import dev.millrace.connect.task.source.TopicEnsurer;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.client.ClientFactory;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicCreator;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.factory.DeadLetterParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Replays or discards dead letters in one transaction, with the marks that keep them from a second replay. The transactional id belongs
 * to the connector: a later replay fences this one before it reads the marks.
 */
final class ReplayRun {

    private static final int TIMEOUT_MS = 100_000;
    private static final int ERRORS_MAX = 100;

    /** Bounds the memory: a replay keeps a few digests of each of its letters, and nothing of other records. */
    static final int LETTERS_MAX = 100_000;

    private final ConnectWorker worker;
    private final ConnectorQueue queue;
    private final Set<String> ids;
    private final int limit;
    private final Consumer<String> requireWrite;
    private final TaskClock clock = RequestClock.lasting(Duration.ofMillis(TIMEOUT_MS));

    private final Map<String, ReplayTarget.Candidate> candidates = new HashMap<>();
    private final Set<UUID> delivered = new HashSet<>();
    private final Map<String, String> errors = new LinkedHashMap<>();
    private long replayed;
    private long outdated;
    private long duplicates;
    private long remaining;
    private long failed;

    ReplayRun(ConnectWorker worker, ConnectorQueue queue, Set<String> ids, int limit, Consumer<String> requireWrite) {
        this.requireWrite = requireWrite;
        this.worker = worker;
        this.queue = queue;
        this.ids = ids;
        this.limit = limit;
    }

    DeadLetter.Replay run() {
        withProducer("replay", (producer, parts) -> {
            try (ReplayTarget target = queue.owner().type() == ConnectorType.SINK
                    ? new SinkReplay(worker, queue)
                    : new SourceReplay(
                            worker, queue, parts.sourceQueue(producer, producerSettings(), topics()), clock)) {
                transact(producer, target);
            }
        });
        return new DeadLetter.Replay(replayed, duplicates, remaining, failed, errors, outdated);
    }

    /** Only marks the letters. It fences a replay as another replay does, so no letter is both delivered and discarded. */
    DeadLetter.Discard discard(boolean dryRun, Predicate<ConnectorQueue.Letter> selected) {
        List<String> keys = new ArrayList<>();
        if (dryRun) {
            findWanted(keys, selected);
        } else {
            withProducer("discard", (producer, parts) -> {
                producer.initTransactions();
                findWanted(keys, selected);
                inTransaction(
                        producer,
                        () -> keys.forEach(key -> producer.send(ReplayRecords.discarded(queue.replayTopic(), key))));
            });
        }
        return new DeadLetter.Discard(keys.size(), remaining);
    }

    private void findWanted(List<String> keys, Predicate<ConnectorQueue.Letter> selected) {
        queue.read(ConnectorQueue.Start.at(ids), letter -> {
            boolean isChosen = isWanted(letter) && selected.test(letter);
            if (isChosen && keys.size() < limit) {
                keys.add(letter.key());
            } else if (isChosen) {
                remaining++;
            }
            return true;
        });
    }

    private void withProducer(String action, BiConsumer<Producer<byte[], byte[]>, DeadLetterParts> work) {
        if (!hasWork()) {
            return;
        }
        Producer<byte[], byte[]> producer =
                ClientFactory.producer(RecordClients.withRoomForLetters(producerSettings()));
        try {
            var parts = new DeadLetterParts(
                    worker.settings().groupId(), queue.owner(), queue.cluster().client(), clock);
            parts.ensureReplayTopic();
            work.accept(producer, parts);
        } catch (RequestRefusedException e) {
            throw e;
        } catch (KafkaException e) {
            throw new ConnectException(
                    "The " + action + " has not finished, and can be repeated safely: "
                            + worker.worker().secrets().hide(RecordStages.reason(e)),
                    e);
        } finally {
            producer.close(Duration.ZERO);
        }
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
                : !letter.state().isSettled() && ids.contains(letter.id());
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
                ? new TopicCreator(queue.cluster().client(), TopicCreationRules.of(config)::topic, clock)
                : topic -> {};
    }

    private void transact(Producer<byte[], byte[]> producer, ReplayTarget target) {
        producer.initTransactions();
        queue.read(ConnectorQueue.Start.at(ids), letter -> {
            consider(letter, target);
            return true;
        });
        target.readLaterRecords();
        inTransaction(producer, () -> {
            queue.read(ConnectorQueue.Start.at(ids), letter -> {
                ReplayTarget.Candidate candidate = candidates.remove(letter.id());
                if (candidate != null) {
                    settle(letter, candidate, target.origin(letter), producer);
                }
                return !candidates.isEmpty();
            });
            target.finish(producer);
        });
    }

    private static void inTransaction(Producer<byte[], byte[]> producer, Runnable writes) {
        producer.beginTransaction();
        try {
            writes.run();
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

    private void consider(ConnectorQueue.Letter letter, ReplayTarget target) {
        if (!isWanted(letter) || candidates.size() == LETTERS_MAX) {
            remaining += isWanted(letter) ? 1 : 0;
            target.pass(letter);
            return;
        }
        try {
            ReplayTarget.Candidate candidate = target.add(letter);
            Optional.ofNullable(candidate.topic()).ifPresent(requireWrite);
            candidates.put(letter.id(), candidate);
        } catch (DataException e) {
            fail(letter, String.valueOf(e.getMessage()));
        }
    }

    private void settle(
            ConnectorQueue.Letter letter,
            ReplayTarget.Candidate candidate,
            @Nullable UUID origin,
            Producer<byte[], byte[]> producer) {
        Age age = candidate.age();
        String doubt = age.doubt();
        if (origin != null && delivered.contains(origin)) {
            duplicates++;
            producer.send(ReplayRecords.receipt(queue.replayTopic(), letter.key()));
        } else if (replayed == limit) {
            remaining++;
        } else if (age == Age.OUTDATED) {
            outdated++;
            producer.send(ReplayRecords.outdated(queue.replayTopic(), letter.key()));
        } else if (doubt != null && ids.isEmpty()) {
            fail(letter, doubt);
        } else {
            try {
                candidate.send(letter, producer);
                replayed++;
                Optional.ofNullable(origin).ifPresent(delivered::add);
            } catch (DataException e) {
                fail(letter, String.valueOf(e.getMessage()));
            }
        }
    }

    private void fail(ConnectorQueue.Letter letter, String reason) {
        if (++failed <= ERRORS_MAX) {
            errors.put(letter.id(), worker.worker().secrets().hide(reason));
        }
    }
}
