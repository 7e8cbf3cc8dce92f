package dev.millrace.connect.worker.deadletter;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.ErrorHeaders;
import dev.millrace.connect.task.ReplayRecords;
import dev.millrace.connect.task.SourceLetters;
import dev.millrace.connect.worker.Clients;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.DeadLetterParts;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.client.AdminAnswers;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicScan;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Reads the dead letters of one connector with their replay state, for one request. */
final class ConnectorQueue implements AutoCloseable {

    private final RunningWorker worker;
    private final Clients.Owner owner;
    private final DeadLetterSettings settings;
    private final String replayTopic;
    private final Admin admin;

    /** A letter. Its {@code key} includes the topic's id, since a recreated queue uses the same offsets again. */
    record Letter(ConsumerRecord<byte[], byte[]> record, String id, String key, DeadLetter.State state) {

        @Nullable
        String header(String name) {
            return ErrorHeaders.text(record.headers(), name);
        }

        @Nullable
        String origin() {
            if (header(SourceLetters.SOURCE_OFFSET) != null) {
                return header(SourceLetters.SOURCE_PARTITION) + " " + header(SourceLetters.SOURCE_OFFSET);
            }
            String topic = header(ErrorHeaders.TOPIC);
            return topic == null
                    ? null
                    : topic + "-" + header(ErrorHeaders.PARTITION) + " offset " + header(ErrorHeaders.OFFSET);
        }
    }

    /** Chooses the first offset to read in a partition of the queue. */
    interface Start {

        long of(int partition, long end);

        /** Starts at the first of these letters; without any, at the beginning. */
        static Start at(Set<String> ids) {
            return (partition, end) -> ids.isEmpty()
                    ? 0
                    : ids.stream()
                            .filter(id -> id.matches(partition + ":\\d{1,18}"))
                            .mapToLong(id -> Long.parseLong(id.substring(id.indexOf(':') + 1)))
                            .reduce(end, Math::min);
        }
    }

    ConnectorQueue(ConnectWorker connect, String connector) {
        connect.config(connector); // Refuses an unknown name.
        worker = connect.worker();
        ConnectorPlan plan = worker.storage().plan().image().connector(connector);
        Map<String, String> config = plan == null ? Map.of() : worker.secrets().resolve(plan.config());
        if (config.containsKey(AbstractJobConnector.APPLICATION_ID)) {
            throw RequestRefusedException.badRequest(
                    connector + " is a job, whose dead letters can't be listed or replayed: "
                            + "read the topic that errors.dead.letter.queue.topic.name names in its config");
        }
        if (!DeadLetterParts.areWanted(config)) {
            throw RequestRefusedException.badRequest("Connector " + connector
                    + " has no dead letter queue: set errors.tolerance=all and " + ConnectorDefinition.DLQ_TOPIC);
        }
        owner = worker.plugins().owner(new TaskId(connector, 0), config);
        settings = DeadLetterSettings.of(config);
        replayTopic = ReplayRecords.topic(connect.settings().groupId(), connector);
        admin = worker.clients().targetAdmin(owner);
    }

    Clients.Owner owner() {
        return owner;
    }

    Admin admin() {
        return admin;
    }

    String topic() {
        return settings.topic();
    }

    String replayTopic() {
        return replayTopic;
    }

    /**
     * Passes the letters to {@code wantsMore} until it returns false. Those of other connectors are left out.
     *
     * @return the number of offsets before the start
     */
    long read(Start start, Predicate<Letter> wantsMore) {
        TopicDescription queue = describe(topic()).orElse(null);
        if (queue == null) {
            return 0;
        }
        try (var reader = reader(true)) {
            List<TopicPartition> partitions = partitions(queue);
            reader.assign(partitions);
            Map<TopicPartition, Long> ends = reader.endOffsets(partitions);
            Map<String, SettledLetters> settled = new HashMap<>();
            long skipped = 0;
            for (var beginning : reader.beginningOffsets(partitions).entrySet()) {
                TopicPartition partition = beginning.getKey();
                long first = Math.max(
                        beginning.getValue(), start.of(partition.partition(), requireNonNull(ends.get(partition))));
                reader.seek(partition, first);
                settled.put(queue.topicId() + ":" + partition.partition(), new SettledLetters(first));
                skipped += first - beginning.getValue();
            }
            readMarks(settled);
            DeadLetter.State nameless = ownsNameless() ? DeadLetter.State.PENDING : DeadLetter.State.UNCLAIMED;
            TopicScan.read(reader, partitions, record -> {
                String writer = ErrorHeaders.text(record.headers(), ErrorHeaders.CONNECTOR);
                if (writer != null && !writer.equals(owner.task().connector())) {
                    return true;
                }
                String id = record.partition() + ":" + record.offset();
                String key = queue.topicId() + ":" + id;
                DeadLetter.State open = writer == null ? nameless : DeadLetter.State.PENDING;
                DeadLetter.State state = requireNonNull(settled.get(queue.topicId() + ":" + record.partition()))
                        .state(record.offset(), open);
                return wantsMore.test(new Letter(record, id, key, state));
            });
            return skipped;
        }
    }

    /**
     * Reads with a sink's own isolation level: a sink that sees the records of an aborted replay has received them.
     *
     * @param settled receives the marks, by the part of a key before its offset
     */
    private void readMarks(Map<String, SettledLetters> settled) {
        describe(replayTopic).ifPresent(topic -> {
            try (var reader = reader(owner.type() == ConnectorType.SOURCE)) {
                TopicScan.read(reader, partitions(topic), record -> {
                    String key = String.valueOf(ReplayRecords.letterId(record));
                    int colon = key.lastIndexOf(':');
                    SettledLetters letters = settled.get(key.substring(0, Math.max(0, colon)));
                    if (letters != null) {
                        letters.add(Long.parseLong(key.substring(colon + 1)), ReplayRecords.isOutdated(record));
                    }
                    return true;
                });
            }
        });
    }

    /** Returns whether this connector writes letters without headers, and no other connector writes to its queue. */
    private boolean ownsNameless() {
        return owner.type() == ConnectorType.SINK
                && !settings.withContext()
                && worker.storage().plan().image().connectors().values().stream()
                        .filter(other -> !other.name().equals(owner.task().connector()))
                        .flatMap(other -> other.config().entrySet().stream())
                        .noneMatch(setting -> !setting.getKey().equals(ConnectorDefinition.TOPICS)
                                && topic().equals(String.valueOf(setting.getValue())
                                        .trim()));
    }

    private Optional<TopicDescription> describe(String topic) {
        return AdminAnswers.topic(admin, topic, UnknownTopicOrPartitionException.class);
    }

    private Consumer<byte[], byte[]> reader(boolean committedOnly) {
        Map<String, Object> consumer = worker.clients().deadLetterConsumerSettings(owner);
        if (committedOnly) {
            consumer.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        }
        return RecordClients.reader(consumer);
    }

    private static List<TopicPartition> partitions(TopicDescription topic) {
        return topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
