package dev.millrace.streams.state;

import dev.millrace.streams.record.stored.InferredSerde;
import java.util.Arrays;
import java.util.Set;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/**
 * Decides when two keys are equal: when their serialized bytes are, as in the log. Types whose {@code equals} gives the
 * same result are compared without serializing them.
 */
final class KeyIdentity {

    private static final Set<Class<?>> EQUAL_WHEN_BYTES_ARE = Set.of(
            Serdes.StringSerde.class,
            Serdes.LongSerde.class,
            Serdes.IntegerSerde.class,
            Serdes.ShortSerde.class,
            Serdes.UUIDSerde.class);

    private final boolean plain;
    private final @Nullable InferredSerde inferred;
    private final ChangelogFormat format;

    KeyIdentity(Serde<?> keySerde, ChangelogFormat format) {
        this.plain = EQUAL_WHEN_BYTES_ARE.contains(keySerde.getClass());
        this.inferred = keySerde instanceof InferredSerde serde ? serde : null;
        this.format = format;
    }

    /** Returns the key itself, or its {@link Bytes}. */
    Object of(Object key) {
        if (inferred != null && PlainKeys.include(key)) {
            inferred.check(key);
            return key;
        }
        return plain ? key : new Bytes(format.keyBytes(key));
    }

    record Bytes(byte[] bytes) {

        Bytes copy() {
            return new Bytes(bytes.clone());
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Bytes that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }
}
