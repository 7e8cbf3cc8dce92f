package dev.millrace.connect.task.error;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * The format of a connector's replay topic. Each record names a replayed dead letter. For a sink it also carries the
 * letter's content, so one write both delivers the letter and marks it as replayed. A checkpoint before such records has the
 * offsets up to which the sink's topics had no newer record of their keys.
 */
public final class ReplayRecords {

    private static final String TOPIC_PREFIX = "__millrace-replay-";
    private static final String OUTDATED = "__millrace.replay.outdated";
    private static final String DISCARDED = "__millrace.replay.discarded";
    private static final String CHECKPOINT = "__millrace.replay.checkpoint";
    private static final String LETTER = "__millrace.replay.letter";
    private static final String TIMESTAMP = "__millrace.replay.timestamp";

    private ReplayRecords() {}

    /** Returns the topic's name. It has no part of the connector's name, which the patterns of other readers might match. */
    public static String topic(String workerGroup, String connector) {
        return TOPIC_PREFIX + UUID.nameUUIDFromBytes((workerGroup + "\n" + connector).getBytes(UTF_8));
    }

    public static boolean isTopic(String topic) {
        return topic.startsWith(TOPIC_PREFIX);
    }

    /** Returns a record that marks a letter as outdated. */
    public static ProducerRecord<byte[], byte[]> outdated(String replayTopic, String letterId) {
        ProducerRecord<byte[], byte[]> receipt = receipt(replayTopic, letterId);
        ErrorHeaders.add(receipt.headers(), OUTDATED, true);
        return receipt;
    }

    /** Returns a record that marks a letter as discarded. Earlier releases take it for outdated. */
    public static ProducerRecord<byte[], byte[]> discarded(String replayTopic, String letterId) {
        ProducerRecord<byte[], byte[]> mark = outdated(replayTopic, letterId);
        ErrorHeaders.add(mark.headers(), DISCARDED, true);
        return mark;
    }

    public static boolean isDiscarded(ConsumerRecord<byte[], byte[]> replayed) {
        return isOutdated(replayed) && ErrorHeaders.text(replayed.headers(), DISCARDED) != null;
    }

    public static boolean isOutdated(ConsumerRecord<byte[], byte[]> replayed) {
        // A delivery also has the headers of its letter, which may have any name.
        return !isDelivery(replayed) && ErrorHeaders.text(replayed.headers(), OUTDATED) != null;
    }

    private static boolean isDelivery(ConsumerRecord<byte[], byte[]> replayed) {
        return ErrorHeaders.text(replayed.headers(), ErrorHeaders.TOPIC) != null;
    }

    public static ProducerRecord<byte[], byte[]> checkpoint(String replayTopic, Map<TopicPartition, Long> offsets) {
        String lines = offsets.entrySet().stream()
                .map(end -> end.getKey().topic() + " " + end.getKey().partition() + " " + end.getValue())
                .collect(Collectors.joining("\n"));
        return new ProducerRecord<>(replayTopic, 0, null, lines.getBytes(UTF_8));
    }

    public static Map<TopicPartition, Long> offsetsIn(ConsumerRecord<byte[], byte[]> checkpoint) {
        return new String(checkpoint.value(), UTF_8)
                .lines()
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(
                        words -> new TopicPartition(words[0], Integer.parseInt(words[1])),
                        words -> Long.parseLong(words[2])));
    }

    /** Returns the offset of a delivery's checkpoint; -1 if no later record can replace it. */
    public static long checkpointOf(ConsumerRecord<byte[], byte[]> replayed) {
        Header[] headers = replayed.headers().toArray();
        return headers.length > 0 && headers[headers.length - 1].key().equals(CHECKPOINT)
                ? ErrorHeaders.number(replayed.headers(), CHECKPOINT)
                : -1;
    }

    /** Returns a record that only marks a letter as replayed. */
    public static ProducerRecord<byte[], byte[]> receipt(String replayTopic, String letterId) {
        ProducerRecord<byte[], byte[]> receipt = new ProducerRecord<>(replayTopic, 0, null, null);
        ErrorHeaders.add(receipt.headers(), LETTER, letterId);
        return receipt;
    }

    /**
     * Returns a record that delivers a letter to a sink as a record of {@code originalTopic}.
     *
     * @param checkpoint see {@link #checkpointOf}
     */
    public static ProducerRecord<byte[], byte[]> delivery(
            String replayTopic,
            String letterId,
            ConsumerRecord<byte[], byte[]> letter,
            String originalTopic,
            long checkpoint) {
        Headers headers = ErrorHeaders.own(letter.headers());
        ErrorHeaders.add(headers, ErrorHeaders.TOPIC, originalTopic);
        for (String name : List.of(ErrorHeaders.PARTITION, ErrorHeaders.OFFSET)) {
            ErrorHeaders.add(headers, name, ErrorHeaders.text(letter.headers(), name));
        }
        ErrorHeaders.add(headers, TIMESTAMP, letter.timestamp());
        ErrorHeaders.add(headers, LETTER, letterId);
        if (checkpoint >= 0) {
            ErrorHeaders.add(headers, CHECKPOINT, checkpoint);
        }
        return new ProducerRecord<>(replayTopic, 0, letter.key(), letter.value(), headers);
    }

    public static @Nullable String letterId(ConsumerRecord<byte[], byte[]> replayed) {
        return ErrorHeaders.text(replayed.headers(), LETTER);
    }

    /** Returns the record as the sink first read it, or null if it is no delivery. */
    public static @Nullable ConsumerRecord<byte[], byte[]> original(ConsumerRecord<byte[], byte[]> replayed) {
        Headers headers = replayed.headers();
        String topic = ErrorHeaders.text(headers, ErrorHeaders.TOPIC);
        if (topic == null) {
            return null;
        }
        return restore(replayed, topic, ErrorHeaders.number(headers, TIMESTAMP));
    }

    /** Returns a sink's letter as the record that its delivery will be. */
    public static ConsumerRecord<byte[], byte[]> asFirstRead(ConsumerRecord<byte[], byte[]> letter, String topic) {
        return restore(letter, topic, letter.timestamp());
    }

    private static ConsumerRecord<byte[], byte[]> restore(
            ConsumerRecord<byte[], byte[]> replayed, String topic, long timestamp) {
        Headers headers = replayed.headers();
        long offset = ErrorHeaders.number(headers, ErrorHeaders.OFFSET);
        return new ConsumerRecord<>(
                topic,
                // Without a known origin, partition -1 keeps ids made of coordinates apart from those of other records.
                (int) ErrorHeaders.number(headers, ErrorHeaders.PARTITION),
                offset < 0 ? replayed.offset() : offset,
                timestamp,
                TimestampType.CREATE_TIME,
                replayed.serializedKeySize(),
                replayed.serializedValueSize(),
                replayed.key(),
                replayed.value(),
                ErrorHeaders.own(headers),
                Optional.empty());
    }
}
