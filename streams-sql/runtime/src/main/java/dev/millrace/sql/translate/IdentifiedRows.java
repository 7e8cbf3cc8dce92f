package dev.millrace.sql.translate;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.SerdeUse;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Writes the rows of a result whose keys are made-up ids, with the headers that let a sink use another key. */
record IdentifiedRows(Serde<@Nullable Object[]> rows) implements Serde<Object>, SerdeUse.Internal {

    /** Equal rows have the ids HASH-1, HASH-2 and so on. HASH-1 is removed last, so only its tombstone carries the row. */
    private static final String FIRST_COPY = "-1";

    @Override
    public Serializer<Object> serializer() {
        Serializer<@Nullable Object[]> serializer = rows.serializer();
        return new Serializer<>() {
            @Override
            public byte @Nullable [] serialize(String topic, @Nullable Object value) {
                return serializer.serialize(topic, value instanceof Object[] row ? row : null);
            }

            @Override
            public byte @Nullable [] serialize(String topic, Headers headers, @Nullable Object value) {
                headers.remove(Mirror.ROW).add(Mirror.ROW_ID, topic.getBytes(StandardCharsets.UTF_8));
                if (!(value instanceof RelationStep.Removed removed)) {
                    return serializer.serialize(topic, headers, (Object[]) value);
                }
                if (String.valueOf(removed.key()[0]).endsWith(FIRST_COPY)) {
                    headers.add(Mirror.ROW, serializer.serialize(topic, headers, removed.row()));
                }
                return null;
            }
        };
    }

    @Override
    @SuppressWarnings("unchecked") // It only returns values.
    public Deserializer<Object> deserializer() {
        return (Deserializer<Object>) (Deserializer<?>) rows.deserializer();
    }
}
