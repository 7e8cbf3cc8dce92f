package dev.millrace.streams.record.stored;

import java.util.List;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/**
 * The serde of stores and repartition topics that have no other. It writes each value with its type, so it needs neither a
 * class nor a registry. docs/streams/records.md describes the form. Any thread.
 */
public final class InferredSerde implements Serde<Object> {

    private static final InferredSerde PLACEHOLDER = new InferredSerde(new StoredClasses(List.of()), false);

    private final StoredWriter writer;
    private final StoredReader reader;

    public InferredSerde(StoredClasses classes, boolean isKey) {
        this.writer = new StoredWriter(classes, isKey);
        this.reader = new StoredReader(classes, isKey);
    }

    /**
     * Returns the serde that a plan names where the default serde must not apply. A task replaces it: by the application's
     * inferred serde, or for an output topic by the application's format.
     */
    @SuppressWarnings("unchecked") // It takes all types.
    public static <T> Serde<T> placeholder() {
        return (Serde<T>) (Serde<?>) PLACEHOLDER;
    }

    @Override
    public Serializer<Object> serializer() {
        return writer;
    }

    @Override
    public Deserializer<Object> deserializer() {
        return reader;
    }
}
