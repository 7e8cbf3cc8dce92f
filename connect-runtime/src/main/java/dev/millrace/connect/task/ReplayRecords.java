package dev.millrace.connect.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * The format of a connector's replay topic. Each record names a replayed dead letter. For a sink it also carries the
 * letter's content, so one write both delivers the letter and marks it as replayed.
 */
public final class ReplayRecords {

    private static final String LETTER = "__millrace.replay.letter";
    private static final String TIMESTAMP = "__millrace.replay.timestamp";

    private ReplayRecords() {}

    /** Returns the topic's name. It has no part of the connector's name, which the patterns of other readers might match. */
    public static String topic(String workerGroup, String connector) {
        return "__millrace-replay-" + UUID.nameUUIDFromBytes((workerGroup + "\n" + connector).getBytes(UTF_8));
    }

    /** Returns a record that only marks a letter as replayed. */
    public static ProducerRecord<byte[], byte[]> receipt(String replayTopic, String letterId) {
        ProducerRecord<byte[], byte[]> receipt = new ProducerRecord<>(replayTopic, 0, null, null);
        ErrorHeaders.add(receipt.headers(), LETTER, letterId);
        return receipt;
    }

    /** Returns a record that delivers a letter to a sink as a record of {@code originalTopic}. */
    public static ProducerRecord<byte[], byte[]> delivery(
            String replayTopic, String letterId, ConsumerRecord<byte[], byte[]> letter, String originalTopic) {
        Headers headers = ErrorHeaders.own(letter.headers());
        ErrorHeaders.add(headers, ErrorHeaders.TOPIC, originalTopic);
        for (String name : List.of(ErrorHeaders.PARTITION, ErrorHeaders.OFFSET)) {
            ErrorHeaders.add(headers, name, ErrorHeaders.text(letter.headers(), name));
        }
        ErrorHeaders.add(headers, TIMESTAMP, letter.timestamp());
        ErrorHeaders.add(headers, LETTER, letterId);
        return new ProducerRecord<>(replayTopic, 0, letter.key(), letter.value(), headers);
    }

    public static @Nullable String letterId(ConsumerRecord<byte[], byte[]> replayed) {
        return ErrorHeaders.text(replayed.headers(), LETTER);
    }

    /** Returns the record as the sink first read it, or null for a receipt. */
    static @Nullable ConsumerRecord<byte[], byte[]> original(ConsumerRecord<byte[], byte[]> replayed) {
        Headers headers = replayed.headers();
        String topic = ErrorHeaders.text(headers, ErrorHeaders.TOPIC);
        if (topic == null) {
            return null;
        }
        long offset = ErrorHeaders.number(headers, ErrorHeaders.OFFSET);
        return new ConsumerRecord<>(
                topic,
                // Without a known origin, partition -1 keeps ids made of coordinates apart from those of other records.
                (int) ErrorHeaders.number(headers, ErrorHeaders.PARTITION),
                offset < 0 ? replayed.offset() : offset,
                ErrorHeaders.number(headers, TIMESTAMP),
                TimestampType.CREATE_TIME,
                replayed.serializedKeySize(),
                replayed.serializedValueSize(),
                replayed.key(),
                replayed.value(),
                ErrorHeaders.own(headers),
                Optional.empty());
    }
}
