package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.KeyValueMapper;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * The reference from the rows of one table to those of another, and the topics between their tasks. A null serde means the application's default.
 *
 * @param extractor returns the key of the right row, or null
 * @param left whether a left row without a partner has a result too
 */
public record ForeignKey(
        KeyValueMapper<Object, Object, Object> extractor,
        boolean left,
        String requestTopic,
        String responseTopic,
        @Nullable Serde<?> leftKeySerde,
        @Nullable Serde<?> rightKeySerde,
        @Nullable Serde<?> rightValueSerde) {}
