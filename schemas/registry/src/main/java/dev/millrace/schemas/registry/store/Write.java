package dev.millrace.schemas.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.schemas.registry.log.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one decision. Each of its records has a header such as {@code millrace.write: ID 2/3}, which other products
 * neither write nor read.
 */
record Write(String id, List<Entry> entries) {

    private static final String HEADER = "millrace.write";
    private static final Pattern STAMP = Pattern.compile("(\\S+) (\\d{1,9})/(\\d{1,9})");
    private static final byte[] NOOP_KEY = "{\"keytype\":\"NOOP\",\"magic\":0}".getBytes(UTF_8);

    /** The record that all registries ignore. */
    static final Write NOOP = new Write("noop", List.of(new Entry(NOOP_KEY, null)));

    /** The place of a record in its write; the first has the number 1. */
    record Stamp(String id, int number, int count) {}

    List<ProducerRecord<byte[], byte[]>> records(String topic) {
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (Entry entry : entries) {
            var record = new ProducerRecord<>(topic, 0, entry.key(), entry.value());
            record.headers().add(HEADER, (id + " " + (records.size() + 1) + "/" + entries.size()).getBytes(UTF_8));
            records.add(record);
        }
        return records;
    }

    /** Returns null for a record of another product. */
    static @Nullable Stamp stampOf(ConsumerRecord<byte[], byte[]> record) {
        Header header = record.headers().lastHeader(HEADER);
        if (header == null || header.value() == null) {
            return null;
        }
        Matcher stamp = STAMP.matcher(new String(header.value(), UTF_8));
        return stamp.matches()
                ? new Stamp(stamp.group(1), Integer.parseInt(stamp.group(2)), Integer.parseInt(stamp.group(3)))
                : null;
    }

    /** Returns whether the record has no effect on any registry. */
    static boolean isNoop(ConsumerRecord<byte[], byte[]> record) {
        return record.key() == null || Arrays.equals(record.key(), NOOP_KEY);
    }
}
