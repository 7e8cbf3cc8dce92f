package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.convert.ConsumedRecord;
import dev.millrace.rows.consumer.FetchedBlock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the last record that a sink task has accepted in each partition, also in the metadata of its commits. The committed offset can't tell this, since it
 * also passes transaction markers and filtered records. The worker needs it to see whether a connector that stores its own offsets has gone back over real
 * records, as after a restore of its database. One thread.
 */
final class AcceptedOffsets {

    private static final String PREFIX = "accepted=";
    private static final Pattern STORED = Pattern.compile("(?:^|;)" + PREFIX + "(\\d{1,18})$");

    private final Map<TopicPartition, Long> highest = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Map<TopicPartition, Long> confirmedEnds = new HashMap<>();

    /** Notes accepted records, and returns the number of those that the task has had before. */
    int add(List<ConsumedRecord> records) {
        int repeated = 0;
        for (int index = 0; index < records.size(); ) {
            TopicPartition partition = records.get(index).readFrom();
            long known = highest.getOrDefault(partition, -1L);
            for (; index < records.size() && isIn(partition, records.get(index).position()); index++) {
                long offset = records.get(index).position().offset();
                if (offset > known) {
                    known = offset;
                } else {
                    repeated++;
                }
            }
            highest.put(partition, known);
            ends.put(partition, records.get(index - 1).position().offset() + 1);
        }
        return repeated;
    }

    /** Notes an accepted block, and returns the number of its records that the task has had before. */
    int add(FetchedBlock records) {
        TopicPartition partition = records.partition();
        long known = highest.getOrDefault(partition, -1L);
        long last = records.offset(records.size() - 1);
        highest.put(partition, Math.max(known, last));
        ends.put(partition, last + 1);
        int repeated = 0;
        while (repeated < records.size() && records.offset(repeated) <= known) {
            repeated++;
        }
        return repeated;
    }

    /** Returns the offset after the last record that the connector has confirmed as written; 0 if that is not known. */
    long confirmedEnd(TopicPartition partition) {
        return confirmedEnds.getOrDefault(partition, 0L);
    }

    /** Notes an offset that the connector has confirmed. Returns it with the offset after the last accepted record in its metadata. */
    OffsetAndMetadata confirm(TopicPartition partition, OffsetAndMetadata offset) {
        Long accepted = ends.get(partition);
        if (accepted != null && accepted <= offset.offset()) {
            confirmedEnds.put(partition, accepted);
        }
        long end = confirmedEnd(partition);
        return end == 0 || end > offset.offset() ? offset : append(offset, PREFIX + end);
    }

    static OffsetAndMetadata append(OffsetAndMetadata offset, String entry) {
        return new OffsetAndMetadata(
                offset.offset(),
                offset.leaderEpoch(),
                offset.metadata() + (offset.metadata().isEmpty() ? "" : ";") + entry);
    }

    void restore(TopicPartition partition, @Nullable OffsetAndMetadata committed) {
        ends.remove(partition);
        Matcher stored = STORED.matcher(committed == null ? "" : committed.metadata());
        confirmedEnds.put(partition, stored.find() ? Long.parseLong(stored.group(1)) : 0);
    }

    private static boolean isIn(TopicPartition partition, ConsumerRecord<?, ?> record) {
        return record.partition() == partition.partition() && record.topic().equals(partition.topic());
    }
}
