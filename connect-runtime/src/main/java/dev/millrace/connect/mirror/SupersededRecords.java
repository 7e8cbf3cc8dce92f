package dev.millrace.connect.mirror;

import dev.millrace.rows.MessageDigests;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.OffsetSet;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Finds the records that a later one with the same key replaces. The hashes of many keys wait in a file. One thread. */
public final class SupersededRecords {
    private final MessageDigest digest = MessageDigests.sha256();

    /** Tuples of two longs of a key's hash, the topic's number, the partition and the offset. */
    private final ExternalSort keys;

    private final Map<String, Integer> topics = new LinkedHashMap<>();

    public SupersededRecords(Scratch scratch) {
        keys = new ExternalSort(scratch, 5, ExternalSort.Limits.USUAL);
    }

    /** Takes a record after its transformations. The description of an empty table has a made-up key, and replaces nothing. */
    public void add(SinkRecord record) {
        if (record.key() != null && !TableDescription.isAllOf(record)) {
            addToHash(List.of(record.topic(), record.key()));
            ByteBuffer hash = ByteBuffer.wrap(digest.digest());
            int topic = topics.computeIfAbsent(record.originalTopic(), absent -> topics.size());
            keys.add(
                    hash.getLong(),
                    hash.getLong(),
                    topic,
                    record.originalKafkaPartition(),
                    record.originalKafkaOffset());
        }
    }

    /** Each part ends in a byte that UTF-8 lacks. */
    @SuppressWarnings("JavaUtilDate") // Connect has its times in this class.
    private void addToHash(@Nullable Object part) {
        if (part instanceof Struct struct) {
            struct.schema().fields().forEach(field -> addToHash(struct.getWithoutDefault(field.name())));
        } else if (part instanceof Map<?, ?> map) {
            map.forEach((name, value) -> addToHash(Arrays.asList(name, value)));
        } else if (part instanceof List<?> list) {
            list.forEach(this::addToHash);
        } else if (part instanceof ByteBuffer buffer) {
            addToHash(StandardCharsets.ISO_8859_1.decode(buffer.duplicate()));
        } else if (part instanceof byte[] bytes) {
            addToHash(ByteBuffer.wrap(bytes));
        } else if (part != null) {
            digest.update(("=" + (part instanceof Date date ? date.getTime() : part)).getBytes(StandardCharsets.UTF_8));
        }
        digest.update(part instanceof List || part instanceof Map ? (byte) -2 : (byte) -1);
    }

    public OffsetSet find() {
        List<String> names = List.copyOf(topics.keySet());
        var superseded = new OffsetSet();
        for (ExternalSort.Cursor sorted = keys.sorted(); sorted.hasNext(); ) {
            long[] key = sorted.next();
            if (sorted.hasNext() && Arrays.equals(key, 0, 4, sorted.peek(), 0, 4)) {
                superseded.add(names.get((int) key[2]), (int) key[3], key[4]);
            }
        }
        return superseded;
    }
}
