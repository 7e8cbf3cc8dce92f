package dev.millrace.connect.json;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the schema of an envelope by its prefix: all bytes up to the colon before the payload. No prefix starts with
 * another, so a record can match only its predecessor in byte order. Thread-safe.
 */
final class ReadPrefixes {

    static final int BYTES_MAX = 4 << 20;

    private final int prefixesMax;
    private final NavigableMap<byte[], Prefix> known = new TreeMap<>(Arrays::compare);
    private long bytes;

    /** A prefix. {@code plan} is null for an envelope without a schema. */
    record Prefix(int length, @Nullable ReadPlan plan) {}

    ReadPrefixes(int prefixesMax) {
        this.prefixesMax = prefixesMax;
    }

    synchronized @Nullable Prefix of(byte[] record) {
        Map.Entry<byte[], Prefix> before = known.lowerEntry(record);
        if (before == null) {
            return null;
        }
        int length = before.getKey().length;
        return length < record.length && Arrays.equals(before.getKey(), 0, length, record, 0, length)
                ? before.getValue()
                : null;
    }

    /** Adds the prefix of a valid envelope whose payload starts at {@code payloadAt}. A full cache starts again. */
    synchronized void add(byte[] record, int payloadAt, @Nullable ReadPlan plan) {
        int length = payloadAt;
        while (record[length - 1] != ':') {
            length--;
        }
        if (known.size() >= prefixesMax || bytes + length > BYTES_MAX) {
            known.clear();
            bytes = 0;
        }
        if (known.put(Arrays.copyOf(record, length), new Prefix(length, plan)) == null) {
            bytes += length;
        }
    }
}
