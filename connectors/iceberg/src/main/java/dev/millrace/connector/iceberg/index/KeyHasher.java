package dev.millrace.connector.iceberg.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.MessageDigests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Hashes keys, whose parts are {@link dev.millrace.connector.iceberg.type.Values}. Index files outlast a process, so a change here needs another {@link #VERSION}. One thread. */
public final class KeyHasher {

    static final int VERSION = 1;

    private final MessageDigest digest = MessageDigests.sha256();
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    public KeyEntry entry(@Nullable Object[] key, long change) {
        for (Object part : key) {
            add(part);
        }
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        return new KeyEntry(hash.getLong(), hash.getLong(), change);
    }

    private void add(@Nullable Object value) {
        digest.update((byte) (value == null ? 0 : 1));
        if (value instanceof Long || value instanceof Integer) {
            addNumber(((Number) value).longValue());
        } else if (value instanceof Double || value instanceof Float) {
            addNumber(Double.doubleToLongBits(((Number) value).doubleValue()));
        } else if (value instanceof ByteBuffer bytes) {
            addBytes(bytes.duplicate());
        } else if (value instanceof Object[] struct) {
            add(Arrays.asList(struct));
        } else if (value instanceof Collection<?> list) {
            addNumber(list.size());
            list.forEach(this::add);
        } else if (value instanceof Map<?, ?> map) {
            // The order of the entries means nothing.
            var entries = new KeyHasher();
            add(map.entrySet().stream()
                    .map(each -> entries.entry(new Object[] {each.getKey(), each.getValue()}, 0))
                    .sorted(Comparator.comparingLong(KeyEntry::high))
                    .map(hash -> List.of(hash.high(), hash.low()))
                    .toList());
        } else if (value != null) {
            addBytes(ByteBuffer.wrap(value.toString().getBytes(UTF_8)));
        }
    }

    private void addBytes(ByteBuffer bytes) {
        addNumber(bytes.remaining());
        digest.update(bytes);
    }

    private void addNumber(long value) {
        digest.update(number.putLong(0, value).array());
    }
}
