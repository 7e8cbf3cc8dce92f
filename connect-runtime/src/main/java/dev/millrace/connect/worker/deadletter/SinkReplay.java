package dev.millrace.connect.worker.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.task.error.ErrorHeaders;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.factory.RecordIdentity;
import dev.millrace.connect.worker.factory.SinkRows;
import dev.millrace.connect.worker.storage.Futures;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Replays to a sink through a topic that only this sink reads. The records have offsets of their own there, so a sink that
 * stores offsets writes each exactly once.
 *
 * <p>A letter is current if it is the newest record of its row in its topic. Later letters are records of that topic too.
 */
final class SinkReplay implements ReplayTarget {

    private final ConnectWorker worker;
    private final ConnectorQueue queue;
    private final TargetTopics topics;
    private final SinkRows rows;
    private final BoundedReader reader;
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Set<String> existing;

    /** The rows of the candidates. */
    private final Map<UUID, @Nullable Version> newest = new HashMap<>();

    /** The earliest timestamp of the candidates that have a row, by topic. */
    private final Map<String, Long> since = new HashMap<>();

    private boolean subscribed;
    private long checkpoint = -1;

    /** A record of a row. A letter without error headers has the partition -1. */
    private record Version(int partition, long offset, long timestamp, UUID content) {

        static Version of(ConsumerRecord<byte[], byte[]> record) {
            UUID key = UUID.nameUUIDFromBytes(Objects.requireNonNullElse(record.key(), new byte[0]));
            UUID value = record.value() == null ? key : UUID.nameUUIDFromBytes(record.value());
            return new Version(
                    record.partition(),
                    record.offset(),
                    record.timestamp(),
                    new UUID(key.getMostSignificantBits(), value.getLeastSignificantBits()));
        }

        /** Only timestamps order the records of different partitions. */
        boolean isReplacedBy(ConsumerRecord<byte[], byte[]> readLater) {
            return readLater.partition() == partition || readLater.timestamp() > timestamp;
        }

        /** The content counts too, since a recreated topic uses the same offsets again. */
        boolean isLetterOf(Version record) {
            return content.equals(record.content)
                    && (partition < 0 || (partition == record.partition && offset == record.offset));
        }
    }

    SinkReplay(ConnectWorker worker, ConnectorQueue queue) {
        String connector = queue.owner().task().connector();
        Clients clients = worker.worker().clients();
        String servers = ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG;
        if (!Objects.equals(
                clients.sinkConsumerSettings(queue.owner()).get(servers),
                clients.deadLetterProducerSettings(queue.owner()).get(servers))) {
            throw RequestRefusedException.badRequest("The consumer and the producer of " + connector
                    + " have different bootstrap.servers: a replay needs the queue in the cluster that the sink reads");
        }
        this.worker = worker;
        this.queue = queue;
        this.topics = new TargetTopics(worker, queue);
        this.existing = queue.cluster().topics();
        this.rows = new SinkRows(worker.worker().plugins(), queue.owner().config());
        this.reader = BoundedReader.of(clients.sinkConsumerSettings(queue.owner()));
    }

    @Override
    public Candidate add(ConnectorQueue.Letter letter) {
        String named = letter.header(ErrorHeaders.TOPIC);
        String topic = topics.require(named == null ? onlyTopic() : named);
        // A pattern also matches the names of tables that no topic has.
        if (!existing.contains(topic) && !listedTopics().contains(topic)) {
            throw new DataException("the letter names the topic " + topic + ", which does not exist");
        }
        ConsumerRecord<byte[], byte[]> record = ReplayRecords.asFirstRead(letter.record(), topic);
        UUID row = rows.of(record);
        if (row != null) {
            newest.put(row, null);
            boolean hasOwnTime = letter.record().timestampType() == TimestampType.CREATE_TIME;
            since.merge(topic, hasOwnTime ? record.timestamp() : 0, Math::min);
        }
        return new Delivery(topic, row, Version.of(record));
    }

    private String onlyTopic() {
        List<String> topics = listedTopics();
        if (topics.size() != 1) {
            throw new DataException("the letter does not name its topic, and the connector reads several: set "
                    + ConnectorDefinition.DLQ_CONTEXT + "=true for future letters");
        }
        return topics.get(0);
    }

    private List<String> listedTopics() {
        return ConnectorDefinition.list(queue.owner().config().get(ConnectorDefinition.TOPICS));
    }

    @Override
    public void readLaterRecords() {
        since.forEach((topic, timeMs) -> positions.putAll(reader.offsetsAt(reader.partitions(topic), timeMs)));
        reader.follow(positions, record -> {
            UUID row = rows.of(record);
            Version known = newest.get(row);
            if (newest.containsKey(row) && (known == null || known.isReplacedBy(record))) {
                newest.put(row, Version.of(record));
            }
        });
    }

    private final class Delivery implements Candidate {
        private final String topic;
        private final @Nullable UUID row;
        private final Version version;

        Delivery(String topic, @Nullable UUID row, Version version) {
            this.topic = topic;
            this.row = row;
            this.version = version;
        }

        @Override
        public String topic() {
            return topic;
        }

        private boolean isReplaceable() {
            return row != null && (rows.basis() != RecordIdentity.Basis.GUESS || topics.isCompacted(topic));
        }

        @Override
        public Age age() {
            Version last = newest.get(row);
            if (last == null) {
                return row == null ? Age.CURRENT : Age.RECORDS_GONE;
            }
            if (version.isLetterOf(last)) {
                return Age.CURRENT;
            }
            return isReplaceable() ? Age.OUTDATED : Age.KEY_UNKNOWN;
        }

        @Override
        public void send(ConnectorQueue.Letter letter, Producer<byte[], byte[]> producer) {
            if (!subscribed) {
                subscribe();
                subscribed = true;
            }
            if (checkpoint < 0 && isReplaceable()) {
                checkpoint = Futures.get(
                                producer.send(ReplayRecords.checkpoint(queue.replayTopic(), positions)),
                                "write to topic " + queue.replayTopic())
                        .offset();
            }
            producer.send(ReplayRecords.delivery(
                    queue.replayTopic(), letter.key(), letter.record(), topic, isReplaceable() ? checkpoint : -1));
        }
    }

    /** Restarts the tasks unless they read the replay topic: they look for it when they start. */
    private void subscribe() {
        String connector = queue.owner().task().connector();
        String group = Clients.sinkGroup(connector, queue.owner().config());
        boolean assigned = queue.cluster().group(group, GroupIdNotFoundException.class).stream()
                .flatMap(described -> described.members().stream())
                .anyMatch(member ->
                        member.assignment().topicPartitions().contains(new TopicPartition(queue.replayTopic(), 0)));
        if (!assigned && !worker.tasks(connector).isEmpty()) {
            worker.restart(connector, true, false);
        }
    }

    @Override
    public @Nullable UUID origin(ConnectorQueue.Letter letter) {
        String origin = letter.origin();
        var record = letter.record();
        return origin == null
                ? null
                : UUID.nameUUIDFromBytes((origin + " " + record.timestamp() + " " + Arrays.hashCode(record.key()) + " "
                                + Arrays.hashCode(record.value()))
                        .getBytes(UTF_8));
    }

    @Override
    public void close() {
        reader.close();
        rows.close();
    }
}
