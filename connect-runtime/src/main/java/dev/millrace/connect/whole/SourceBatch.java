package dev.millrace.connect.whole;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.consumer.FetchedBlock;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a group of records that a target must apply together. There are two kinds of group. One is a numbered batch of a mirror's source transactions. The
 * other is one commit of a query whose result rows have generated ids as their keys. For the second kind, the component {@code mirror} holds the records' topic
 * and partition, such as {@code orders-0}, in place of a mirror's name.
 */
record SourceBatch(String mirror, long number) {

    /** Returns null if the record's headers lack a valid number, or don't say who wrote the record. */
    static @Nullable SourceBatch of(ConsumerRecord<?, ?> record) {
        String number = text(record, Mirror.TRANSACTION);
        String mirror = number == null ? null : writerOf(record);
        try {
            return mirror == null ? null : new SourceBatch(mirror, Long.parseLong(number));
        } catch (NumberFormatException e) {
            return null; // Any producer can write these headers, so ignore bad ones.
        }
    }

    private static @Nullable String writerOf(ConsumerRecord<?, ?> record) {
        return record.topic().equals(text(record, Mirror.ROW_ID))
                ? record.topic() + "-" + record.partition()
                : mirrorOf(record);
    }

    static @Nullable String mirrorOf(ConsumerRecord<?, ?> record) {
        return text(record, MirrorRecords.OWNER);
    }

    private static @Nullable String text(ConsumerRecord<?, ?> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null || header.value() == null ? null : new String(header.value(), UTF_8);
    }

    static boolean hasNumbers(List<ConsumerRecord<byte[], byte[]>> records) {
        for (int row = 0;
                row < records.size();
                row = records instanceof FetchedBlock block ? block.runEnd(row) : row + 1) {
            if (records.get(row).headers().lastHeader(Mirror.TRANSACTION) != null) {
                return true;
            }
        }
        return false;
    }
}
