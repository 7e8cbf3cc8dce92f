package dev.millrace.connect.task.source;

import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.rows.producer.RecordBlock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records of a source's open transaction by topic, and explains a refused send. One callback serves all sends and
 * only the largest record of each topic is kept, since a transaction may have millions. Task's thread only, except the
 * callback.
 */
public final class TransactionRecords implements Callback {

    private final Map<String, Sent> byTopic = new HashMap<>();
    private volatile @Nullable Refusal refusal;

    /** The offsets after the written records, and the last record. The producer's thread writes them, and the task reads them after a flush. */
    private final Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();

    private @Nullable RecordMetadata lastWritten;

    private record Refusal(String topic, Exception error) {}

    private static final class Sent {
        private int records;
        private SourceRecord largest;
        private int largestBytes;

        private Sent(SourceRecord first) {
            largest = first;
        }
    }

    /** Returns the size of a record's key and value. */
    public static int bytes(ProducerRecord<byte[], byte[]> record) {
        return (record.key() == null ? 0 : record.key().length) + (record.value() == null ? 0 : record.value().length);
    }

    void add(SourceRecord original, ProducerRecord<byte[], byte[]> record) {
        Sent sent = byTopic.get(record.topic());
        if (sent == null) {
            sent = new Sent(original);
            byTopic.put(record.topic(), sent);
        }
        sent.records++;
        int bytes = bytes(record);
        if (bytes > sent.largestBytes) {
            sent.largest = original;
            sent.largestBytes = bytes;
        }
    }

    void add(List<SourceRecord> originals, RecordBlock block) {
        Sent sent = byTopic.computeIfAbsent(block.topic(), first -> new Sent(originals.get(0)));
        sent.records += block.size();
        if (block.bytes(block.largest()) > sent.largestBytes) {
            sent.largest = originals.get(block.largest());
            sent.largestBytes = block.bytes(block.largest());
        }
    }

    /** Keeps the first refusal; later ones follow from it. */
    @Override
    public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception error) {
        if (metadata != null && error != null && refusal == null) {
            refusal = new Refusal(metadata.topic(), error);
        } else if (metadata != null && error == null) {
            if (lastWritten != null
                    && (lastWritten.partition() != metadata.partition()
                            || !lastWritten.topic().equals(metadata.topic()))) {
                noteLastWritten();
            }
            lastWritten = metadata;
        }
    }

    private void noteLastWritten() {
        if (lastWritten != null) {
            ends.put(new TopicPartition(lastWritten.topic(), lastWritten.partition()), lastWritten.offset() + 1);
            lastWritten = null;
        }
    }

    /** Returns the ends of the partitions that got records since the last call. No record may be under way. */
    Map<TopicPartition, Long> takeEnds() {
        noteLastWritten();
        Map<TopicPartition, Long> taken = Map.copyOf(ends);
        ends.clear();
        return taken;
    }

    /** Returns the reason why the transaction can't go on. The producer itself only says that it is in an error state. */
    Optional<ConnectException> failure() {
        Refusal first = refusal;
        if (first == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(byTopic.get(first.topic()))
                .map(sent -> Failures.ofSend(first.topic(), sent.largest, sent.largestBytes, first.error()));
    }

    void onCommit(TaskCounters counters) {
        byTopic.forEach((topic, sent) -> counters.produced(topic, sent.records));
        byTopic.clear();
    }

    /** Counts the records as dropped: the connector has asked for the abort. */
    void onAbort(TaskCounters counters) {
        byTopic.values().forEach(sent -> counters.dropped(sent.records));
        byTopic.clear();
        refusal = null;
    }
}
