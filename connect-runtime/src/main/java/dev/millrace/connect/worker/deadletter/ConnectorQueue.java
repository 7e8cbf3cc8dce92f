package dev.millrace.connect.worker.deadletter;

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
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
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

    /** Passes the letters to {@code wantsMore} until it returns false. Those of other connectors are left out. */
    void read(Predicate<Letter> wantsMore) {
        describe(topic()).ifPresent(queue -> {
            Set<String> replayed = replayed();
            DeadLetter.State nameless = ownsNameless() ? DeadLetter.State.PENDING : DeadLetter.State.UNCLAIMED;
            scan(queue, true, record -> {
                String writer = ErrorHeaders.text(record.headers(), ErrorHeaders.CONNECTOR);
                if (writer != null && !writer.equals(owner.task().connector())) {
                    return true;
                }
                String id = record.partition() + ":" + record.offset();
                String key = queue.topicId() + ":" + id;
                DeadLetter.State open = writer == null ? nameless : DeadLetter.State.PENDING;
                return wantsMore.test(
                        new Letter(record, id, key, replayed.contains(key) ? DeadLetter.State.REPLAYED : open));
            });
        });
    }

    /** Reads with a sink's own isolation level: a sink that sees the records of an aborted replay has received them. */
    private Set<String> replayed() {
        Set<String> keys = new HashSet<>();
        describe(replayTopic)
                .ifPresent(topic -> scan(topic, owner.type() == ConnectorType.SOURCE, record -> {
                    keys.add(String.valueOf(ReplayRecords.letterId(record)));
                    return true;
                }));
        return keys;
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

    private void scan(
            TopicDescription topic, boolean committedOnly, Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        Map<String, Object> consumer = worker.clients().deadLetterConsumerSettings(owner);
        if (committedOnly) {
            consumer.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        }
        try (var reader = RecordClients.reader(consumer)) {
            TopicScan.read(
                    reader,
                    topic.partitions().stream()
                            .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                            .toList(),
                    wantsMore);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
