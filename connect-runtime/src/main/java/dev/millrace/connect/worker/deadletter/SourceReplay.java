package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.task.Outages;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.task.error.SourceLetters;
import dev.millrace.connect.task.source.SourceDeadLetters;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.connect.worker.factory.RecordIdentity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays the letters of a source through its current transformations and converters. The connector takes no part.
 *
 * <p>A letter has no offset in its topic, so timestamps tell whether a record of its key is later. A replayed record with a
 * key keeps the letter's time, or it would pass for newer than the letters that still wait.
 */
final class SourceReplay implements ReplayTarget {

    private static final Logger LOG = LoggerFactory.getLogger(SourceReplay.class);

    /** A record that was sent before a letter may be appended this much later. */
    private static final long APPEND_DELAY_MS_MAX = 60_000;

    private final String replayTopic;
    private final SourceDeadLetters queue;
    private final TargetTopics topics;
    private final TaskClock clock;
    private final ClassLoader loader;
    private final Converters converters;
    private final Transformations<SourceRecord> transformations;
    private final RecordIdentity identity;
    private final Map<String, Object> consumerSettings;
    private final Overtaking overtaking;

    /** The keys of the candidates. */
    private final Map<UUID, Key> keys = new HashMap<>();

    /** The earliest time of the candidates that have a key, by topic. */
    private final Map<String, Long> since = new HashMap<>();

    /** The topics that have lost records since that time, to retention or perhaps to compaction. */
    private final Set<String> cut = new HashSet<>();

    private final Set<String> withGaps = new HashSet<>();
    private long letters;

    /** The last known events of a key. Letters are numbered in the order of the queue. */
    private static final class Key {
        long lastLetter = -1;
        long lastReplayedLetter = -1;
        long recordMs = Long.MIN_VALUE;
        boolean hasAppendTime;
    }

    /**
     * A letter as a record of its topic.
     *
     * @param key null if no later record can replace it
     * @param isReplaceable false if the key may be no identity
     * @param winsTie whether a record with the same time is earlier
     */
    private record Converted(
            ProducerRecord<byte[], byte[]> record,
            @Nullable UUID key,
            boolean isReplaceable,
            long timeMs,
            boolean winsTie) {}

    SourceReplay(ConnectWorker worker, ConnectorQueue connector, SourceDeadLetters queue, TaskClock clock) {
        Map<String, String> config = connector.owner().config();
        ConfiguredPlugins plugins = worker.worker().plugins();
        this.replayTopic = connector.replayTopic();
        this.queue = queue;
        this.topics = new TargetTopics(worker, connector);
        this.clock = clock;
        this.consumerSettings = worker.worker().clients().deadLetterConsumerSettings(connector.owner());
        this.loader = plugins.connector(config).loader();
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            this.converters = plugins.converters(config);
            this.identity = RecordIdentity.of(plugins.connector(config), config);
            this.transformations = plugins.transformations(config);
        }
        this.overtaking = new Overtaking(this::keyOf);
    }

    /** Returns null if a transformation drops the letter. */
    private @Nullable Converted convert(ConnectorQueue.Letter letter) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            SourceRecord original = queue.letters().read(letter.record());
            SourceRecord transformed = transformations.apply(original);
            if (transformed == null) {
                return null;
            }
            topics.require(transformed.topic()); // Before the converters, which register schemas for the topic.
            return timed(letter, original, transformed, converters.toBroker(transformed));
        } catch (RuntimeException e) {
            throw new DataException(RecordStages.reason(e), e);
        }
    }

    private Converted timed(
            ConnectorQueue.Letter letter,
            SourceRecord original,
            SourceRecord transformed,
            ProducerRecord<byte[], byte[]> record) {
        boolean isSet = identity.basis() == RecordIdentity.Basis.SETTING;
        if (record.key() == null || (isSet && identity.of(transformed) == null)) {
            return new Converted(record, null, false, 0, false);
        }
        boolean isConnectors = identity.basis() == RecordIdentity.Basis.CONNECTOR
                && identity.of(original) != null
                && Objects.equals(original.key(), transformed.key());
        long letterMs = letter.record().timestamp();
        Long own = record.timestamp();
        // A transformation may have set the present time.
        long timeMs = own == null || (original.timestamp() == null && own > letterMs) ? letterMs : own;
        return new Converted(
                new ProducerRecord<>(
                        record.topic(),
                        record.partition(),
                        own == null ? Math.max(0, letterMs) : own,
                        record.key(),
                        record.value(),
                        record.headers()),
                keyOf(record.topic(), record.headers(), record.key()),
                isSet || isConnectors || topics.isCompacted(record.topic()),
                timeMs,
                own == null && SourceLetters.isOrdered(letter.record()));
    }

    private @Nullable UUID keyOf(ConsumerRecord<byte[], byte[]> record) {
        return record.key() == null ? null : keyOf(record.topic(), record.headers(), record.key());
    }

    /** Reads the key, since its bytes change with the id of its schema. */
    private UUID keyOf(String topic, Headers headers, byte[] key) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            return RecordIdentity.digest(
                    topic, converters.key(topic, headers, key).value());
        } catch (RuntimeException e) {
            if (Outages.isTemporary(e)) {
                throw new ConnectException(RecordStages.reason(e), e);
            }
            return RecordIdentity.digest(topic, key);
        }
    }

    @Override
    public Candidate add(ConnectorQueue.Letter letter) {
        Converted converted = convert(letter);
        if (converted == null) {
            return new Delivery(null, null);
        }
        UUID id = converted.key();
        if (id == null) {
            return new Delivery(converted.record().topic(), null);
        }
        Key key = keys.computeIfAbsent(id, any -> new Key());
        key.lastLetter = ++letters;
        since.merge(converted.record().topic(), converted.timeMs(), Math::min);
        return new Delivery(
                converted.record().topic(),
                new Place(
                        key,
                        letters,
                        converted.isReplaceable(),
                        converted.timeMs(),
                        converted.winsTie(),
                        letter.record().timestamp()));
    }

    @Override
    public void pass(ConnectorQueue.Letter letter) {
        try {
            Converted converted = keys.isEmpty() ? null : convert(letter);
            Key key = converted == null ? null : keys.get(converted.key());
            if (key != null) {
                key.lastLetter = ++letters;
                if (letter.state() == DeadLetter.State.REPLAYED) {
                    key.lastReplayedLetter = letters;
                }
            }
        } catch (DataException e) {
            LOG.debug("A later letter has no key yet, and replaces none: letter={}", letter.id());
        }
    }

    @Override
    public void readLaterRecords() {
        if (since.isEmpty()) {
            return;
        }
        try (var reader = BoundedReader.committed(consumerSettings)) {
            Map<TopicPartition, Long> positions = new HashMap<>();
            since.forEach((topic, timeMs) -> positions.putAll(reader.offsetsAt(reader.partitions(topic), timeMs)));
            reader.starts(positions.keySet()).forEach((partition, start) -> {
                if (start > 0 && start >= positions.getOrDefault(partition, 0L)) {
                    cut.add(partition.topic());
                }
            });
            Map<TopicPartition, Long> next = new HashMap<>(positions);
            reader.follow(positions, record -> {
                Long expected = next.put(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
                if (expected != null && expected != record.offset()) {
                    withGaps.add(record.topic());
                }
                Key key = keys.get(keyOf(record));
                if (key != null) {
                    key.recordMs = Math.max(key.recordMs, record.timestamp());
                    key.hasAppendTime |= record.timestampType() == TimestampType.LOG_APPEND_TIME;
                }
            });
            overtaking.watchFrom(positions);
        } catch (TopicAuthorizationException e) {
            throw RequestRefusedException.badRequest("The connector may not read " + e.unauthorizedTopics()
                    + ", which a replay searches for newer records: grant it read, or set "
                    + DeadLetterSettings.REPLAY_KEY + "=none");
        }
    }

    /** The place of a letter among the events of its key. */
    private record Place(Key key, long number, boolean isReplaceable, long timeMs, boolean winsTie, long queuedMs) {}

    private final class Delivery implements Candidate {
        private final @Nullable String topic;
        private final @Nullable Place place;

        Delivery(@Nullable String topic, @Nullable Place place) {
            this.topic = topic;
            this.place = place;
        }

        @Override
        public @Nullable String topic() {
            return topic;
        }

        @Override
        public Age age() {
            if (place == null || topic == null) {
                return Age.CURRENT;
            }
            Key key = place.key();
            long timeMs = key.hasAppendTime ? place.queuedMs() : place.timeMs();
            long lastLetter = place.isReplaceable() ? key.lastLetter : key.lastReplayedLetter;
            if (lastLetter > place.number() || key.recordMs > timeMs + (key.hasAppendTime ? APPEND_DELAY_MS_MAX : 0)) {
                return place.isReplaceable() ? Age.OUTDATED : Age.KEY_UNKNOWN;
            }
            if (key.recordMs > timeMs || (key.recordMs == timeMs && !place.winsTie())) {
                return Age.ORDER_UNKNOWN;
            }
            boolean mayLackTombstone =
                    withGaps.contains(topic) && clock.nowMs() - place.queuedMs() > topics.tombstoneLifeMs(topic);
            return cut.contains(topic) || mayLackTombstone ? Age.RECORDS_GONE : Age.CURRENT;
        }

        @Override
        public void send(ConnectorQueue.Letter letter, Producer<byte[], byte[]> producer) {
            Converted converted = convert(letter);
            if (converted != null) {
                ProducerRecord<byte[], byte[]> record = converted.record();
                requireAccepted(record, producer);
                Future<RecordMetadata> sent = producer.send(record);
                if (converted.key() != null && converted.isReplaceable()) {
                    overtaking.onSent(converted.key(), sent, converted.timeMs());
                }
            }
            producer.send(ReplayRecords.receipt(replayTopic, letter.key()));
        }

        private void requireAccepted(ProducerRecord<byte[], byte[]> record, Producer<byte[], byte[]> producer) {
            if (!record.topic().equals(topic)) {
                throw new DataException("the transformations have chosen another topic meanwhile: replay it again");
            }
            ApiException refusal = queue.check().refusal(record);
            if (refusal != null) {
                throw new DataException(refusal.getMessage(), refusal);
            }
            Integer partition = record.partition();
            if (partition != null && partition >= producer.partitionsFor(topic).size()) {
                throw new DataException("topic " + topic + " has no partition " + partition + ": add partitions");
            }
        }
    }

    @Override
    public void finish(Producer<byte[], byte[]> producer) {
        overtaking.repair(producer, consumerSettings);
    }

    @Override
    public void close() {
        identity.close();
        transformations.close();
    }
}
