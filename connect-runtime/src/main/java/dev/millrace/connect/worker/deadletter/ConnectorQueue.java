package dev.millrace.connect.worker.deadletter;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.error.ErrorHeaders;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.task.error.SourceLetters;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.connect.worker.factory.DeadLetterParts;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Reads the dead letters of one connector or job with their replay state, for one request. */
final class ConnectorQueue implements AutoCloseable {

    private final RunningWorker worker;
    private final Clients.Owner owner;
    private final DeadLetterSettings settings;
    private final String replayTopic;
    private final Admin admin;

    /** A letter. Its {@code key} includes the topic's id, since a recreated queue uses the same offsets again. */
    record Letter(
            ConsumerRecord<byte[], byte[]> record, String id, String key, DeadLetter.State state, boolean isOfJob) {

        @Nullable
        String header(String name) {
            return isOfJob ? JobLetters.header(record.headers(), name) : ErrorHeaders.text(record.headers(), name);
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
            config = JobLetters.asConnector(config);
            if (!DeadLetterParts.areWanted(config)) {
                throw RequestRefusedException.badRequest(
                        connector
                                + " is a job without a dead letter queue: set errors: {tolerance: all} in its pipeline, or errors.dead.letter.queue.topic.name in its config");
            }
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

    ClusterAdmin cluster() {
        return new ClusterAdmin(admin);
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
            List<TopicPartition> partitions = ClusterAdmin.partitionsOf(List.of(queue));
            Map<TopicPartition, Long> ends = reader.ends(partitions);
            Map<TopicPartition, Long> firsts = new HashMap<>();
            Map<String, SettledLetters> settled = new HashMap<>();
            long skipped = 0;
            for (var beginning : reader.starts(partitions).entrySet()) {
                TopicPartition partition = beginning.getKey();
                long first = Math.max(
                        beginning.getValue(), start.of(partition.partition(), requireNonNull(ends.get(partition))));
                firsts.put(partition, first);
                settled.put(queue.topicId() + ":" + partition.partition(), new SettledLetters(first));
                skipped += first - beginning.getValue();
            }
            readMarks(settled);
            DeadLetter.State nameless = ownsNameless() ? DeadLetter.State.PENDING : DeadLetter.State.UNCLAIMED;
            Set<String> otherJobs = otherJobs();
            boolean isJob = owner.type() == ConnectorType.JOB;
            reader.read(partitions, firsts, record -> {
                DeadLetter.State open = isJob
                        ? claimOfJob(record.headers(), otherJobs)
                        : claimOfConnector(record.headers(), otherJobs, nameless);
                if (open == null) {
                    return true;
                }
                String id = record.partition() + ":" + record.offset();
                String key = queue.topicId() + ":" + id;
                DeadLetter.State state = requireNonNull(settled.get(queue.topicId() + ":" + record.partition()))
                        .state(record.offset(), open);
                return wantsMore.test(new Letter(record, id, key, state, isJob));
            });
            return skipped;
        }
    }

    /** Returns the state of an unsettled letter; null for that of another writer. */
    private DeadLetter.@Nullable State claimOfConnector(Headers headers, Set<String> jobs, DeadLetter.State nameless) {
        if (JobLetters.isOfJob(headers) && (!jobs.isEmpty() || settings.withContext())) {
            return null;
        }
        String writer = ErrorHeaders.text(headers, ErrorHeaders.CONNECTOR);
        if (writer == null) {
            return nameless;
        }
        return writer.equals(owner.task().connector()) ? DeadLetter.State.PENDING : null;
    }

    /** A letter without a present application id is this job's if no other job has the queue. */
    private DeadLetter.@Nullable State claimOfJob(Headers headers, Set<String> otherJobs) {
        String writer = Objects.requireNonNullElse(ErrorHeaders.text(headers, JobLetters.APPLICATION), "");
        if (!JobLetters.isOfJob(headers) || otherJobs.contains(writer)) {
            return null;
        }
        return otherJobs.isEmpty() || writer.equals(owner.config().get(AbstractJobConnector.APPLICATION_ID))
                ? DeadLetter.State.PENDING
                : DeadLetter.State.UNCLAIMED;
    }

    /** Returns the application ids of the other jobs with this queue. */
    private Set<String> otherJobs() {
        return worker.storage().plan().image().connectors().values().stream()
                .filter(other -> !other.name().equals(owner.task().connector())
                        && topic().equals(DeadLetterSettings.topicOf(other.config())))
                .flatMap(other -> Stream.ofNullable(other.config().get(AbstractJobConnector.APPLICATION_ID)))
                .collect(Collectors.toSet());
    }

    /**
     * Reads with a sink's own isolation level: a sink that sees the records of an aborted replay has received them.
     *
     * @param settled receives the marks, by the part of a key before its offset
     */
    private void readMarks(Map<String, SettledLetters> settled) {
        describe(replayTopic).ifPresent(topic -> {
            try (var reader = reader(owner.type() != ConnectorType.SINK)) {
                SettledLetters.read(reader, ClusterAdmin.partitionsOf(List.of(topic)), settled);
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
        return cluster().describe(topic, UnknownTopicOrPartitionException.class);
    }

    private BoundedReader reader(boolean committedOnly) {
        Map<String, Object> consumer = worker.clients().deadLetterConsumerSettings(owner);
        return committedOnly ? BoundedReader.committed(consumer) : BoundedReader.of(consumer);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
