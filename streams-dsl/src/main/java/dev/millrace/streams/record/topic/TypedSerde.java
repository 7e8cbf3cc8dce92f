package dev.millrace.streams.record.topic;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.mapping.JavaTypes;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/** Stands in a plan for the serde of a typed topic, which a task creates from the application's {@link TopicFormat}. */
public record TypedSerde<T>(Class<T> type) implements Serde<T> {

    /** The header in which a source names the column of its key. */
    public static final String KEY_COLUMN = "__key.column";

    public TypedSerde {
        if (!type.isRecord() && !JavaTypes.isScalar(DeclaredType.of(type))) {
            throw new TopologyException("A topic can't be read as " + type.getTypeName()
                    + ": use a record, an enum or a basic type such as String or Long, or pass a serde with Consumed.");
        }
    }

    @Override
    public Serializer<T> serializer() {
        throw unresolved();
    }

    @Override
    public Deserializer<T> deserializer() {
        throw unresolved();
    }

    private IllegalStateException unresolved() {
        return new IllegalStateException(this + " has no format yet.");
    }
}
