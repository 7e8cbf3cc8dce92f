package dev.millrace.connect.mirror;

import dev.millrace.rows.contract.OffsetSet;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Finds the records that a later one with the same key replaces. The hashes of many keys wait in a file. One thread. */
public final class SupersededRecords {
    private final MessageDigest digest = Difference.newDigest();

    /** Tuples of two longs of a key's hash, the topic's number, the partition and the offset. */
    private final ExternalSort keys;

    private final Map<String, Integer> topics = new LinkedHashMap<>();

    public SupersededRecords(Scratch scratch) {
        keys = new ExternalSort(scratch, 5, ExternalSort.Limits.USUAL);
    }

    /** @param target the record's topic after the transformations */
    public void add(ConsumerRecord<byte[], byte[]> record, String target) {
        if (record.key() != null) {
            digest.update((target + " ").getBytes(StandardCharsets.UTF_8));
            ByteBuffer hash = ByteBuffer.wrap(digest.digest(record.key()));
            int topic = topics.computeIfAbsent(record.topic(), absent -> topics.size());
            keys.add(hash.getLong(), hash.getLong(), topic, record.partition(), record.offset());
        }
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
