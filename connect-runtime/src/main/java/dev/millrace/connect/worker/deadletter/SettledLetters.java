package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.client.BoundedReader;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** The settled letters of one partition of a queue, in a bit for each offset and state. */
public final class SettledLetters {

    private final long first;
    private final Map<DeadLetter.State, BitSet> byState = new EnumMap<>(DeadLetter.State.class);

    /** Creates the set for the letters from this offset on. */
    SettledLetters(long first) {
        this.first = first;
    }

    /** Returns the number of a queue's present letters that have a mark in one of these replay topics. */
    public static long count(BoundedReader reader, TopicDescription queue, Collection<String> replayTopics) {
        Map<String, SettledLetters> settled = new HashMap<>();
        reader.starts(reader.partitions(queue.name()))
                .forEach((partition, first) ->
                        settled.put(queue.topicId() + ":" + partition.partition(), new SettledLetters(first)));
        read(
                reader,
                replayTopics.stream().map(topic -> new TopicPartition(topic, 0)).toList(),
                settled);
        return settled.values().stream()
                .mapToLong(letters -> letters.byState.values().stream()
                        .collect(BitSet::new, BitSet::or, BitSet::or)
                        .cardinality())
                .sum();
    }

    /** @param settled receives the marks, by the part of a letter's key before its offset */
    static void read(BoundedReader reader, List<TopicPartition> marks, Map<String, SettledLetters> settled) {
        reader.read(marks, Map.of(), record -> {
            String key = String.valueOf(ReplayRecords.letterId(record));
            int colon = key.lastIndexOf(':');
            SettledLetters letters = settled.get(key.substring(0, Math.max(0, colon)));
            if (letters != null) {
                letters.add(Long.parseLong(key.substring(colon + 1)), stateOf(record));
            }
            return true;
        });
    }

    private static DeadLetter.State stateOf(ConsumerRecord<byte[], byte[]> mark) {
        if (ReplayRecords.isDiscarded(mark)) {
            return DeadLetter.State.DISCARDED;
        }
        return ReplayRecords.isOutdated(mark) ? DeadLetter.State.OUTDATED : DeadLetter.State.REPLAYED;
    }

    void add(long offset, DeadLetter.State state) {
        if (offset >= first) {
            byState.computeIfAbsent(state, none -> new BitSet()).set(Math.toIntExact(offset - first));
        }
    }

    DeadLetter.State state(long offset, DeadLetter.State otherwise) {
        int index = (int) Math.min(offset - first, Integer.MAX_VALUE);
        for (Map.Entry<DeadLetter.State, BitSet> letters : byState.entrySet()) {
            if (letters.getValue().get(index)) {
                return letters.getKey();
            }
        }
        return otherwise;
    }
}
