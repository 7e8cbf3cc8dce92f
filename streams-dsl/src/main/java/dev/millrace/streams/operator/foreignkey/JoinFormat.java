package dev.millrace.streams.operator.foreignkey;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.RowFunction;
import dev.millrace.streams.plan.ForeignKey;
import dev.millrace.streams.state.ChangelogFormat;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Converts the keys and values in the messages of one join. The returned bytes are copies, so they may be kept. */
final class JoinFormat {

    /** Gives the foreign key of a left row, or null if the row is absent or has none. */
    final RowFunction<Bytes> foreignKeys;

    private final ChangelogFormat requests;
    private final ChangelogFormat responses;

    JoinFormat(OperatorSetup setup, ForeignKey join) {
        this.foreignKeys = new RowFunction<>(setup, (key, value) -> {
            Object foreignKey = join.extractor().apply(key, value);
            return foreignKey == null ? null : rightKeyBytes(foreignKey);
        });
        this.requests = setup.format(join.requestTopic(), join.rightKeySerde(), null);
        this.responses = setup.format(join.responseTopic(), join.leftKeySerde(), join.rightValueSerde());
    }

    Bytes leftKeyBytes(Object key) {
        return Bytes.wrap(responses.keyBytes(key).clone());
    }

    Object readLeftKey(byte[] key) {
        return responses.readKey(key);
    }

    Bytes rightKeyBytes(Object key) {
        return Bytes.wrap(requests.keyBytes(key).clone());
    }

    Object readRightKey(byte[] key) {
        return requests.readKey(key);
    }

    @Nullable
    Bytes rightValueBytes(@Nullable Object value) {
        byte[] bytes = value == null ? null : responses.valueBytes(value);
        return bytes == null ? null : Bytes.wrap(bytes.clone());
    }

    @Nullable
    Object readRightValue(@Nullable Bytes value) {
        return value == null ? null : responses.readValue(value.get());
    }
}
