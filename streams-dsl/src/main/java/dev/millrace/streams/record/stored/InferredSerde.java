package dev.millrace.streams.record.stored;

import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * The serde of stores and repartition topics that have no other. It writes each value with its type, so it needs neither a
 * class nor a registry. docs/streams/records.md describes the form. Any thread.
 */
public final class InferredSerde implements Serde<Object> {

    private static final InferredSerde PLACEHOLDER = new InferredSerde(new StoredClasses(List.of()), false);

    private final StoredWriter writer;
    private final StoredReader reader;
    private final @Nullable Consumer<Object> check;

    public InferredSerde(StoredClasses classes, boolean isKey) {
        this(new StoredWriter(classes, isKey), new StoredReader(classes, isKey), null);
    }

    private InferredSerde(StoredWriter writer, StoredReader reader, @Nullable Consumer<Object> check) {
        this.writer = writer;
        this.reader = reader;
        this.check = check;
    }

    /** Returns a serde that passes each key to the check before it writes the key. It is as thread-safe as the check. */
    public InferredSerde checking(Consumer<Object> keyCheck) {
        return new InferredSerde(writer, reader, keyCheck);
    }

    /** Runs the check on a key that is used without its bytes. */
    public void check(@Nullable Object key) {
        if (check != null && key != null) {
            check.accept(key);
        }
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
        return check == null
                ? writer
                : (topic, key) -> {
                    check(key);
                    return writer.serialize(topic, key);
                };
    }

    @Override
    public Deserializer<Object> deserializer() {
        return reader;
    }
}
